package io.pacekeeper.core.status;

import static io.pacekeeper.core.status.SampleDocuments.CONSUMED;
import static io.pacekeeper.core.status.SampleDocuments.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.MemberDocument.LeftAlone;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.core.scheduler.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** The first two lines of the status: which cause they name, and with which remedy. */
class DiagnosisTest {
  private static final ResourceState STARTED = SampleDocuments.state(Phase.STARTED);
  private static final String OPEN_TIMES = "job ledger has open due times (on node1)";

  /** A cluster in which the ledger runs on node1, beside node2. */
  private final SampleDocuments documents =
      SampleDocuments.of("ledger").withNode("node1", Map.of("ledger", STARTED)).withNode("node2");

  /**
   * A rollout leaves the cluster healthy, only events have the next two kinds, and explain speaks
   * for capacity.
   */
  @ParameterizedTest
  @EnumSource(
      mode = Mode.EXCLUDE,
      names = {"ROLLOUT", "THREADS", "OTHER", "CAPACITY"})
  void eachKindOfWarningBringsItsRemedyIntoTheDiagnosis(Kind kind) {
    String remedy = cause(kind);

    ClusterStatus status = documents.view().status();
    Diagnosis diagnosis = status.diagnosis().orElseThrow();
    assertThat(diagnosis.remedy()).startsWith(remedy);
    assertThat(status.warningDetails())
        .filteredOn(warning -> warning.cause().equalsIgnoreCase(diagnosis.cause()))
        .extracting(Warning::kind)
        .containsExactly(kind);
  }

  /** Causes a warning of this kind, and returns how its remedy begins. */
  private String cause(Kind kind) {
    return switch (kind) {
      case CONFIGURATION -> {
        declare(ClusterOptions.DEFAULTS, service("ledger").after("typo"));
        yield "Start a node that declares typo, correct the name";
      }
      case NO_CODE -> {
        declare(ClusterOptions.DEFAULTS, service("ledger"), service("fax"));
        yield "If it is not needed any more, run pk resource forget fax";
      }
      case STORE -> {
        documents.withUnreadable(DocumentKey.node("node2"));
        yield "If that lasts, follow \"Damaged documents\"";
      }
      case LEASE -> {
        var late =
            new HistoryDocument.Entry(
                1,
                NOW,
                HistoryDocument.Kind.LEASE,
                "node1",
                "node2",
                null,
                0,
                "node2 is late: if it stays so, its services move");
        documents.with(DocumentKey.HISTORY, HistoryDocument.EMPTY.with(List.of(late), 9));
        yield "Check its JVM, and its connection to the store";
      }
      case MEMBERSHIP -> {
        declare(option("min-members", "3"), service("ledger"), service("cart"));
        yield "Start more nodes, or lower it";
      }
      case FENCING -> {
        declare(option("fencing", "companion"), service("ledger"));
        documents.without(DocumentKey.member("node2"));
        yield "Wait until its companion or a fencing device confirms it dead";
      }
      case FENCING_DEVICE -> {
        var ipmi =
            FencingDefinition.of(
                List.of(FencingDeviceDefinition.builder("ipmi").build()), List.of());
        configure(
            ClusterOptions.DEFAULTS, new Application(1, definitions(service("ledger")), ipmi));
        yield "Register it on every node";
      }
      case BLOCKED -> {
        documents.withNode(
            "node1", Map.of("ledger", SampleDocuments.failed(Phase.FAILED, OnFail.BLOCK)));
        yield "Correct the cause of its failure, and run pk resource cleanup ledger";
      }
      case RESOURCE -> {
        warnOfJob("job ledger waits, because the store went back (on node1): that ends within 11m");
        yield "That ends within 11m";
      }
      case DECISION -> {
        declare(ClusterOptions.DEFAULTS, service("ledger"), service("cart"));
        documents.with(
            DocumentKey.member("node1"),
            undecided("it cannot decide (java.lang.Error: x): undo the last change"));
        yield "Undo the last change";
      }
      case NO_STANDBY -> {
        declare(ClusterOptions.DEFAULTS, service("ledger").promotable(clone -> {}));
        documents
            .withNode(
                "node1",
                Map.of(
                    "ledger",
                    STARTED.with(new PromotionState(Stage.PROMOTED, CONSUMED.token(), 1))))
            .withNode("node2", Map.of("ledger", STARTED.withScore(-5)));
        yield "Repair the replication there";
      }
      case ELECTION -> {
        leave("node1");
        yield "Wait a few seconds";
      }
      case ROLLOUT, THREADS, OTHER, CAPACITY -> throw new AssertionError(kind);
    };
  }

  @Test
  void aLackOfCapacityIsAWarningAndHasTheRemedyOfExplain() {
    declare(
        option("placement-strategy", "utilization"),
        service("ledger"),
        service("cart").utilization("cpu", 1));

    assertThat(documents.view().status().warningDetails())
        .extracting(Warning::kind)
        .containsExactly(Kind.CAPACITY);
    assertThat(diagnosis().cause())
        .startsWith("cart is not active; on node1, node2: not enough capacity");
    assertThat(diagnosis().remedy())
        .isEqualToIgnoringCase(documents.view().explain("cart").remedy());
  }

  @Test
  void nothingAdvisesTheEndOfAMaintenanceWhileAHostIsUnprobedForAnyResource() {
    declare(
        ClusterOptions.DEFAULTS.withMaintenanceMode(true),
        service("ledger"),
        service("cart"),
        service("fax"));
    documents.withNode("node2", Map.of("fax", new ResourceState(Phase.UNKNOWN, 0, 0, null)));

    assertThat(diagnosis().remedy()).isEqualTo("Wait for the probes on node2");
    assertThat(documents.view().explain("ledger").remedy())
        .isEqualTo("wait for the probes on node2");

    documents.without(DocumentKey.member("node2"));

    assertThat(documents.view().explain("cart").remedy()).isEqualTo("start the node on node2");
  }

  @Test
  void aPrimaryThatHasGivenUpItsRoleIsNotCalledReleased() {
    declare(ClusterOptions.DEFAULTS, service("ledger").promotable(clone -> {}));
    Cib cib = documents.withNode("node2", Map.of("ledger", STARTED)).view().cib();
    Cib yielded =
        cib.withNodes(
            Maps.transformEntries(
                cib.nodes(),
                (name, node) ->
                    name.equals("node1")
                        ? node.withReleased(ImmutableSortedMap.of("ledger", CONSUMED.token()))
                        : node));

    assertThat(Scheduler.explain(yielded, "ledger", NOW).toText())
        .contains("has given up the role, after repeated failures")
        .doesNotContain("released");
  }

  @Test
  void theWarningThatHoldsAServiceBackExplainsItsAbsence() {
    declare(
        ClusterOptions.DEFAULTS, service("ledger").after("cart"), service("cart").after("ledger"));

    assertThat(diagnosis().remedy()).isEqualTo("Remove one of these constraints");
  }

  @Test
  void aWarningThatHoldsNothingBackComesAfterAMissingService() {
    declare(
        ClusterOptions.DEFAULTS,
        service("ledger").after("typo"),
        service("cart").avoids("node1").avoids("node2"));

    assertThat(diagnosis().cause()).startsWith("cart is not active");
  }

  @Test
  void aJobThatWaitsForALostRunComesBeforeTheOtherWarningsOfJobs() {
    warnOfJob(OPEN_TIMES + ": run them");
    declare(ClusterOptions.DEFAULTS, service("ledger"), service("cart"));
    letCartWaitForALostRun();

    assertThat(diagnosis().remedy()).isEqualTo("Confirm its end");
  }

  @Test
  void aServiceThatIsDownComesBeforeAJobThatOnlyWaits() {
    documents.withNode("node1");
    declare(
        ClusterOptions.DEFAULTS,
        service("ledger").avoids("node1").avoids("node2"),
        service("cart"));
    letCartWaitForALostRun();

    assertThat(diagnosis().cause()).startsWith("ledger is not active");
  }

  private void letCartWaitForALostRun() {
    documents.with(
        DocumentKey.report("node2"),
        SampleDocuments.report(
                "node2",
                CONSUMED,
                Map.of("cart", SampleDocuments.state(Phase.STARTING).withDelay()))
            .withJobs(
                new ReportDocument.Jobs(
                    List.of("job cart waits to start on node2, because of a run: confirm its end"),
                    false)));
  }

  @Test
  void workThatIsNotDoneComesBeforeANodeThatIsOffline() {
    leave("node2");
    assertThat(diagnosis().remedy()).endsWith("pk cluster node delete node2");

    warnOfJob(OPEN_TIMES + ": run them");
    assertThat(diagnosis()).isEqualTo(new Diagnosis(OPEN_TIMES, null, "Run them"));
  }

  @Test
  void aServiceThatIsDownComesBeforeANodeThatIsLeaving() {
    documents.with(
        DocumentKey.report("node1"),
        new ReportDocument(
            "i-node1",
            CONSUMED,
            /* leaving= */ true,
            ImmutableSortedMap.of("ledger", SampleDocuments.state(Phase.STOPPING))));
    assertThat(diagnosis().cause()).startsWith("node1 is leaving");

    declare(ClusterOptions.DEFAULTS, service("ledger"), service("cart").avoids("node2"));
    assertThat(diagnosis().cause()).startsWith("cart is not active");
  }

  @Test
  void theServiceThatHasFailedComesBeforeTheServiceThatWaitsForIt() {
    declare(ClusterOptions.DEFAULTS, service("ledger"), service("cart").after("ledger"));
    ResourceState failed = SampleDocuments.failed(Phase.STOPPED, OnFail.STOP);
    documents.withNode("node1", Map.of("ledger", failed));

    assertThat(diagnosis().cause()).startsWith("ledger is not active, and it has failed");
  }

  @Test
  void theConfirmationOfALostNodeComesBeforeItsFailingDevice() {
    declare(option("fencing", "companion"), service("ledger"));
    var request =
        new FencingDocument.Request(
            "i-node2",
            FencingDocument.Scope.HOST,
            FencingAction.OFF,
            "it is lost",
            "node1",
            NOW,
            1);
    documents
        .withNode("node1")
        .withNode("node2", Map.of("ledger", STARTED))
        .without(DocumentKey.member("node2"))
        .with(
            DocumentKey.fencing("node2"), Fixtures.fencingDocument(request, List.of(), List.of()));

    assertThat(diagnosis().remedy()).endsWith("run pk fence confirm node2");
  }

  @Test
  void theMessageOfAnExceptionIsNoRemedy() {
    documents.withUnreadable(DocumentKey.node("node2"));

    assertThat(diagnosis().cause()).isEqualTo("nodes/node2 cannot be read: no JSON");
  }

  private Diagnosis diagnosis() {
    return documents.view().status().diagnosis().orElseThrow();
  }

  private void leave(String node) {
    documents
        .without(DocumentKey.member(node))
        .with(DocumentKey.lease(node), SampleDocuments.lease(node, LeaseDocument.State.RELEASED))
        .with(DocumentKey.report(node), SampleDocuments.report(node, CONSUMED, Map.of()));
  }

  private void warnOfJob(String text) {
    documents.with(
        DocumentKey.report("node1"),
        SampleDocuments.report("node1", CONSUMED, Map.of("ledger", STARTED))
            .withJobs(new ReportDocument.Jobs(List.of(text), false)));
  }

  private void declare(ClusterOptions options, Resource.Builder... services) {
    configure(options, new Application(1, definitions(services)));
  }

  private void configure(ClusterOptions options, Application shop) {
    documents.with(
        DocumentKey.CONFIG,
        new ConfigDocument(
            options, ImmutableSortedMap.of("shop", shop), ImmutableSortedMap.of(), null));
  }

  private static SortedMap<String, ResourceDefinition> definitions(Resource.Builder... services) {
    SortedMap<String, ResourceDefinition> all = new TreeMap<>();
    for (Resource.Builder service : services) {
      ResourceDefinition definition = service.build().definition();
      all.put(definition.id(), definition);
    }
    return all;
  }

  private static Resource.Builder service(String id) {
    return Resource.of(
        id,
        () -> {
          throw new AssertionError("a status runs no service");
        });
  }

  private static ClusterOptions option(String name, String value) {
    return ClusterProperty.of(name).set(ClusterOptions.DEFAULTS, value);
  }

  private static MemberDocument undecided(String notice) {
    MemberDocument plain = SampleDocuments.member("node1");
    return new MemberDocument(
        plain.incarnation(),
        plain.host(),
        plain.pid(),
        plain.version(),
        plain.joined(),
        plain.agents(),
        plain.attributes(),
        null,
        plain.devices(),
        plain.process(),
        FeatureSet.NEWEST,
        null,
        /* uncovered= */ null,
        notice,
        plain.capacity(),
        new LeftAlone(true, ImmutableSortedSet.of()),
        plain.published(),
        null,
        null,
        null,
        plain.upSince(),
        ImmutableSortedMap.of());
  }
}
