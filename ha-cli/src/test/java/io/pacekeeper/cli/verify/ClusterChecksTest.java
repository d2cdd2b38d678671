package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.verify.Finding.Result.MANUAL;
import static io.pacekeeper.cli.verify.Finding.Result.OK;
import static io.pacekeeper.cli.verify.Finding.Result.PROBLEM;
import static io.pacekeeper.cli.verify.Finding.Result.UNCHECKED;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.assertj.core.api.ListAssert;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

class ClusterChecksTest {
  private final SortedMap<String, ResourceDefinition> resources = new TreeMap<>();
  private final List<FencingDeviceDefinition> devices = new ArrayList<>();
  private final List<FencingTopology> topologies = new ArrayList<>();
  private final List<Node> nodes = new ArrayList<>();
  private final List<DocumentKey> damaged = new ArrayList<>();
  private ClusterOptions options = ClusterOptions.DEFAULTS;
  private boolean open;

  /** What a node stores about itself. */
  private static final class Node {
    String name = "";
    int leaseSeconds = 20;
    String unguarded = "";
    String uncovered = "";
    boolean online = true;
    final TreeSet<String> code = new TreeSet<>();
    final TreeMap<String, String> devices = new TreeMap<>();
  }

  @Test
  void aClusterThatIsOpenToEverybodyIsAProblem() {
    assertThat(only("credentials").result()).isEqualTo(OK);
    open = true;
    assertThat(only("credentials").result()).isEqualTo(PROBLEM);
    assertThat(only("credentials").remedy()).contains("pk access protect");
  }

  @Test
  void aNodeWhosePauseIsCoveredNeedsNoCompanion() {
    node("guarded");
    node("off").unguarded = "companions are turned off";
    node("old").unguarded = null;
    node("young").unguarded = NodeDetails.COMPANION_STARTING;

    assertResults("companions")
        .containsExactly(
            tuple("guarded", OK),
            tuple("off", OK),
            tuple("old", UNCHECKED),
            tuple("young", UNCHECKED));
    assertThat(findings("companions").get(1).text()).endsWith("because companions are turned off");
    assertResults("pauses").containsExactly(tuple("guarded", OK), tuple("off", OK));
  }

  @Test
  void aPlainContainerIsFineButACompanionThatFailsIsNot() {
    node("broken").unguarded = "its companion cannot report a crash: its login is refused";
    node("plain").unguarded = StoredText.PLAIN_CONTAINER;

    assertResults("companions").containsExactly(tuple("broken", PROBLEM), tuple("plain", OK));
  }

  @Test
  void aNodeNeedsACompanionIfTheEndOfItsLeaseProvesNothing() {
    options = ClusterProperty.of("fencing").set(options, "companion");
    node("guarded");
    node("off").unguarded = "companions are turned off";

    assertResults("companions").containsExactly(tuple("guarded", OK), tuple("off", PROBLEM));
  }

  @Test
  void aNodeThatLacksItsTimerIsAProblemWithItsOwnRemedy() {
    Node node = node("denied");
    node.unguarded = StoredText.PLAIN_CONTAINER;
    node.uncovered = "native access is denied: allow it";

    assertThat(only("pauses").result()).isEqualTo(PROBLEM);
    assertThat(only("pauses").remedy()).isEqualTo(node.uncovered);
    assertThat(only("companions").result()).isEqualTo(PROBLEM);
  }

  @Test
  void aNodeOfTheLastReleaseStillNeedsACompanion() {
    Node node = node("old");
    node.unguarded = StoredText.COMPANIONS_OFF;
    node.uncovered = null;

    assertThat(only("companions").result()).isEqualTo(PROBLEM);
    assertThat(findings("pauses")).isEmpty();
  }

  @Test
  void aNodeThatIsOfflineOrUnreadableIsNotChecked() {
    node("down").online = false;
    damaged.add(DocumentKey.lease(node("no-lease").name));
    damaged.add(DocumentKey.member(node("no-member").name));
    node("up");

    assertResults("nodes").containsExactly(tuple("down no-lease no-member", UNCHECKED));
    assertResults("companions").containsExactly(tuple("up", OK));
  }

  @Test
  void aClusterWithoutNodesDoesNotPass() {
    assertThat(only("nodes").result()).isEqualTo(UNCHECKED);
  }

  @Test
  void aStopMustFitIntoAQuarterOfTheLease() {
    declare(service("default"));
    declare(service("fits").stop(ofSeconds(5), OnFail.FENCE));
    declare(service("slow").stop(ofSeconds(8), OnFail.FENCE));
    declare(agent("vip").stop(ofSeconds(60), OnFail.FENCE));
    node("node1", "default", "fits", "slow", "vip");

    assertResults("stop-timeouts")
        .containsExactly(tuple("default", UNCHECKED), tuple("fits", OK), tuple("slow", PROBLEM));
    assertThat(findings("stop-timeouts").get(2).remedy()).endsWith("the lease 32s or longer");
  }

  @Test
  void moreThanAThousandStopsOfANodeTakeSeveralRounds() {
    declare(service("fits").shards(1000).stop(ofSeconds(4), OnFail.FENCE));
    declare(service("many").shards(1000).stop(ofSeconds(4), OnFail.FENCE));
    declare(service("quick").stop(ofSeconds(2), OnFail.FENCE));
    node("node1", "fits");
    node("node2", "many", "quick");

    assertResults("stop-timeouts")
        .containsExactly(tuple("fits", OK), tuple("many", PROBLEM), tuple("quick", OK));
    assertThat(findings("stop-timeouts").get(1).remedy()).endsWith("the lease 32s or longer");
  }

  @Test
  void aDemotionCountsTowardsTheStop() {
    declare(
        service("store")
            .stop(ofSeconds(3), OnFail.FENCE)
            .promotable(
                clone -> clone.demote(new OperationDefinition(ofSeconds(60), OnFail.RESTART))));
    node("node1", "store");

    assertResults("stop-timeouts").containsExactly(tuple("store", PROBLEM));
  }

  @Test
  void aLongStopIsAProblemWhateverTheDemotionTakes() {
    declare(service("store").stop(ofSeconds(60), OnFail.FENCE).promotable(clone -> {}));
    node("node1", "store");

    assertResults("stop-timeouts").containsExactly(tuple("store", PROBLEM));
  }

  @Test
  void onlyTheUserKnowsHowSoonTheWorkOfALongStopEnds() {
    declare(service("slow").longStop().stop(ofSeconds(70), OnFail.FENCE));
    node("node1", "slow");

    assertResults("stop-timeouts").containsExactly(tuple("slow", MANUAL));
    assertThat(only("stop-timeouts").toString())
        .contains("untilForcedStop()")
        .doesNotContain("interrupt");
  }

  @Test
  void theShortestLeaseOfTheNodesWithTheCodeCounts() {
    declare(service("everywhere").stop(ofSeconds(8), OnFail.FENCE));
    declare(service("nowhere").stop(ofSeconds(1), OnFail.FENCE));
    declare(service("on-long").stop(ofSeconds(8), OnFail.FENCE));
    node("long", "everywhere", "on-long").leaseSeconds = 32;
    node("short", "everywhere");

    assertResults("stop-timeouts")
        .containsExactly(
            tuple("everywhere", PROBLEM), tuple("nowhere", UNCHECKED), tuple("on-long", OK));
  }

  @Test
  void everyRoleOfAResourceNeedsAMonitor() {
    declare(service("a-none"));
    declare(service("b-one").monitor(ofSeconds(5), ofSeconds(5)));
    declare(
        service("c-replicas")
            .promotable(clone -> {})
            .monitor(ofSeconds(5), ofSeconds(5), OnFail.RESTART, Role.UNPROMOTED));
    declare(service("d-both").promotable(clone -> {}).monitor(ofSeconds(5), ofSeconds(5)));

    assertResults("monitors")
        .containsExactly(
            tuple("a-none", PROBLEM),
            tuple("b-one", OK),
            tuple("c-replicas", PROBLEM),
            tuple("d-both", OK));
  }

  @Test
  void theAdvisedCheckIsEnoughForAMonitor() {
    declare(service("a-none"));
    declare(Resource.whileOpen("b-checked", own -> () -> {}, opened -> true));

    assertResults("monitors").containsExactly(tuple("a-none", PROBLEM), tuple("b-checked", OK));
    assertThat(findings("monitors").get(0).remedy()).contains("whileOpen or whileRunning a check");
  }

  @Test
  void aJobNeedsNoMonitorButAnotherLongStopDoes() {
    declare(service("job").job());
    declare(service("slow").longStop());

    assertResults("monitors").containsExactly(tuple("job", OK), tuple("slow", PROBLEM));
  }

  @Test
  void aHostThatMayRunAnAgentNeedsADevice() {
    declare(agent("vip"));
    node("agent", "vip");
    node("down").online = false;
    node("java");

    assertResults("fencing-devices")
        .containsExactly(tuple("agent", PROBLEM), tuple("down", PROBLEM), tuple("java", OK));
  }

  @Test
  void whereALeaseProvesNothingEveryHostNeedsADevice() {
    devices.add(FencingDeviceDefinition.builder("ipmi").hosts("node1").build());
    node("node1").devices.put("ipmi", "");
    node("node2").devices.put("ipmi", "");
    assertThat(only("suspension").result()).isEqualTo(MANUAL);
    assertResults("fencing-devices").doesNotContain(tuple("node2", PROBLEM));

    options = ClusterProperty.of("fencing").set(options, "companion");

    assertThat(only("suspension").result()).isEqualTo(OK);
    assertResults("fencing-devices")
        .contains(tuple("node2", PROBLEM))
        .doesNotContain(tuple("node1", PROBLEM));
  }

  @Test
  void everyNodeMustBeAbleToUseEveryDevice() {
    devices.add(FencingDeviceDefinition.builder("ipmi").build());
    node("able").devices.put("ipmi", "");
    node("failing").devices.put("ipmi", "wrong password");
    node("lacking");

    assertThat(findings("fencing-devices"))
        .filteredOn(finding -> finding.result() != OK)
        .extracting(Finding::subjects, Finding::text)
        .containsExactly(
            tuple(List.of("failing"), "cannot use the device ipmi: wrong password"),
            tuple(List.of("lacking"), "lacks the device ipmi, and so cannot call it"));
  }

  @Test
  void aNameThatNoNodeHasGetsAReminder() {
    declare(service("ledger").prefers("node1", 10).prefers("down", 10).prefers("nod2", 10));
    declare(service("mail").prefersWhere("#uname ne nod3", 10).prefersWhere("#uname lt z", 10));
    devices.add(FencingDeviceDefinition.builder("ipmi").hosts("host1").host("host2", "2").build());
    topologies.add(FencingTopology.forNode("nod4").level("ipmi"));
    topologies.add(FencingTopology.forNodesLike("db.*").level("ipmi"));
    node("node1");
    node("down").online = false;

    assertResults("node-names")
        .containsExactly(
            tuple("host1", MANUAL),
            tuple("host2", MANUAL),
            tuple("nod2", MANUAL),
            tuple("nod3", MANUAL),
            tuple("nod4", MANUAL));
    assertThat(findings("node-names").get(0).text()).startsWith("fencing device ipmi names");
  }

  @Test
  void anIntervalThatMayBeMeantAsMillisecondsGetsAReminder() {
    declare(service("a-rare").monitor(ofSeconds(5000), ofSeconds(5)));
    declare(
        service("b-also-often")
            .monitor(ofSeconds(5000), ofSeconds(5))
            .monitor(ofSeconds(300), ofSeconds(5)));

    assertResults("monitors").containsExactly(tuple("a-rare", MANUAL), tuple("b-also-often", OK));
    assertThat(findings("monitors").get(0).remedy()).contains("5000ms");
  }

  @Test
  void nothingInAnUnreadableConfigurationPasses() {
    declare(service("ledger"));
    node("node1", "ledger");
    damaged.add(DocumentKey.CONFIG);

    assertThat(List.of("stop-timeouts", "monitors", "fencing-devices", "suspension"))
        .allMatch(check -> only(check).result() == UNCHECKED);
  }

  private static Resource.Builder service(String id) {
    return Resource.of(
        id,
        () -> {
          throw new AssertionError("nothing is started here");
        });
  }

  private static Resource.Builder agent(String id) {
    return Resource.of(id, new AgentDefinition("ocf:heartbeat:IPaddr2"));
  }

  private void declare(Resource.Builder builder) {
    Resource resource = builder.build();
    resources.put(resource.id(), resource.definition());
  }

  private Node node(String name, String... code) {
    Node node = new Node();
    node.name = name;
    node.code.addAll(List.of(code));
    nodes.add(node);
    return node;
  }

  private ListAssert<Tuple> assertResults(String check) {
    return assertThat(
        findings(check).stream()
            .map(finding -> tuple(String.join(" ", finding.subjects()), finding.result()))
            .toList());
  }

  private Finding only(String check) {
    assertThat(findings(check)).hasSize(1);
    return findings(check).get(0);
  }

  private List<Finding> findings(String check) {
    List<Stored> stored = new ArrayList<>();
    documents()
        .forEach((key, document) ->
            stored.add(
                damaged.contains(key)
                    ? new Stored(key, 1, 1, 0, 1, null, "not JSON")
                    : new Stored(key, 1, 1, 0, 1, document, null)));
    return new ClusterChecks(ClusterView.of(stored, Instant.EPOCH))
        .findings(List.of(ClusterChecks.credentials(open))).stream()
            .filter(finding -> finding.check().equals(check))
            .toList();
  }

  private Map<DocumentKey, Document> documents() {
    Map<DocumentKey, Document> documents = new HashMap<>();
    Application shop = new Application(1, resources, FencingDefinition.of(devices, topologies));
    documents.put(
        DocumentKey.CONFIG,
        ConfigDocument.EMPTY
            .withOptions(options)
            .withApplications(new TreeMap<>(Map.of("shop", shop))));
    for (Node node : nodes) {
      LeaseDocument.State state = node.online ? LeaseDocument.State.HELD : LeaseDocument.State.DEAD;
      documents.put(
          DocumentKey.lease(node.name),
          new LeaseDocument(state, "run", ofSeconds(node.leaseSeconds), ofSeconds(2)));
      documents.put(
          DocumentKey.report(node.name),
          new ReportDocument("run", OrderNumber.NONE, false, new TreeMap<>()));
      documents.put(
          DocumentKey.orders(node.name),
          new OrdersDocument("run", OrderNumber.NONE, List.of(), new TreeSet<>(), false));
      // That of a dead node stays until its session ends.
      documents.put(
          DocumentKey.member(node.name),
          new MemberDocument(
              "run",
              "host",
              4711,
              "1",
              Instant.EPOCH,
              node.code,
              new TreeMap<>(),
              /* obstacle= */ null,
              node.devices,
              "process",
              1,
              node.unguarded,
              node.uncovered,
              /* notice= */ null,
              ImmutableSortedMap.of(),
              MemberDocument.LeftAlone.NOTHING,
              ImmutableSortedMap.of(),
              /* kinds= */ null,
              /* peer= */ null,
              /* sessionTimeout= */ null,
              /* upSince= */ 0,
              ImmutableSortedMap.of()));
    }
    return documents;
  }
}
