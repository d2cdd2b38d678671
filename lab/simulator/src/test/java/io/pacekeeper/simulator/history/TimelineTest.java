package io.pacekeeper.simulator.history;

import static io.pacekeeper.simulator.cluster.SimulatedAdministrator.claim;
import static io.pacekeeper.simulator.cluster.SimulatedResources.resource;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.MoveResource;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.PlacementOptions;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.status.ClusterHistory.Event;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.ServiceTimeline;
import io.pacekeeper.core.status.ServiceTimeline.Span;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.history.ServiceRecording.Verdict;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The time line of the page and the history, in a cluster with leases of 3 s and companions. */
@Tag("slow")
class TimelineTest {
  private static final List<ResourceDefinition> SHOP =
      List.of(
          resource("db").promotable(clone -> {}).build().definition(),
          resource("ping").cloned(clone -> {}).build().definition(),
          resource("shard").cloned(clone -> clone.globallyUnique(true).max(2)).build().definition(),
          resource("ledger").prefers("node1", 100).build().definition());

  private SimulatedCluster cluster;
  private ServiceRecording recording;

  @Test
  void anOutageOfTheStoreIsAGapAndEachNodeHasAnEntryWithTheTimeOfItsStops() {
    startShop();
    Instant lost = cluster.wall();

    outage();

    assertExact();
    assertThat(Stream.of("vip", "site", "db", "ping", "shard:1", "ledger"))
        .allMatch(resource -> isGap(resource, lost.plusSeconds(5)));
    assertThat(leaseStops()).extracting(Event::node).containsOnly("node1", "node2", "node3");
    assertThat(leaseStops()).hasSize(3);
    assertThat(leaseStops())
        .allSatisfy(
            stop -> assertThat(stop.at()).isBetween(lost.plusSeconds(1), lost.plusSeconds(3)));
    assertThat(leaseStops())
        .filteredOn(stop -> stop.isAboutResource("ledger"))
        .singleElement()
        .extracting(Event::text)
        .asString()
        .startsWith("node1 stops db, ledger, ping")
        .endsWith(": its lease is about to end and could not be renewed");
    assertThat(recording.view().status().warnings()).noneMatch(text -> text.contains("stops"));
  }

  @Test
  void aGroupHasItsBarsBetweenADisableAndAnOutage() {
    startShop();
    administer(claim(Claimable.DISABLED, "vip", true));
    cluster.runFor(ofSeconds(3));
    assertThat(isGap("site", cluster.wall())).isTrue();
    administer(claim(Claimable.DISABLED, "vip", false));
    cluster.runFor(ofSeconds(4));

    outage();

    assertExact();
    assertThat(recording.timeline().of("site"))
        .extracting(span -> span.node() != null)
        .containsExactly(true, false, true, false, true);
  }

  @Test
  void commandsThatOvertakeEachOtherLeaveNoFalseGap() {
    startShop();
    for (int pause : List.of(3, 15, 60)) {
      String target = nodeOf("site").equals("node2") ? "node3" : "node2";
      administer(new MoveResource("site", target, true, null));
      cluster.runFor(ofMillis(pause));
      standby(target, true);
      cluster.runFor(ofMillis(pause));
      standby(target, false);
      cluster.runFor(ofSeconds(3));
      assertThat(nodeOf("site")).isEqualTo(target);
    }

    assertExact();
  }

  @Test
  void theHistoryHasWhatTheLeaseStopsAndDemotesInMaintenance() {
    startShop();
    configure(usual ->
        new ClusterOptions(
            /* symmetricCluster= */ true,
            /* maintenanceMode= */ true,
            /* stopAllResources= */ false,
            /* startFailureIsFatal= */ true,
            usual.maxLease(),
            usual.fencing(),
            NoQuorumPolicy.DEMOTE,
            usual.clusterDelay(),
            ClusterOptions.DEFAULT_HISTORY_LIMIT,
            TransitionOptions.DEFAULTS,
            PlacementOptions.DEFAULTS,
            /* startFailureIsFinal= */ false));
    cluster.runFor(ofSeconds(1));

    outage();

    assertExact();
    assertThat(leaseStops()).filteredOn(stop -> stop.text().contains("demotes db:")).hasSize(1);
    assertThat(leaseStops()).filteredOn(stop -> stop.isAboutResource("ledger")).hasSize(1);
    assertThat(isGap("ledger", cluster.wall())).isTrue();
    assertThat(leaseStops()).noneMatch(stop -> stop.isAboutResource("vip"));
    assertThat(recording.timeline().of("db")).hasSize(3).allMatch(span -> span.until() == null);
  }

  @Test
  void theBarOfANodeThatWasSilentForLongEndsWithItsCrashAndOutlivesItsReport() {
    start(1, SHOP.subList(3, 4));
    cluster.runFor(ofSeconds(20));
    Instant crash = cluster.wall();

    cluster.node("node1").kill();
    cluster.runFor(ofSeconds(4));
    assertExact();
    cluster.node("node1").start();
    cluster.runFor(ofSeconds(3));

    assertExact();
    assertThat(isGap("ledger", crash.plusSeconds(2))).isTrue();
    assertThat(recording.timeline().restarts().values()).containsExactly(1);
  }

  @Test
  void nothingIsDrawnForTheTimeInWhichAllHostsWereOff() {
    startShop();
    cluster.runFor(ofSeconds(10));
    Instant off = cluster.wall();

    cluster.nodes().forEach(node -> cluster.powerOff(node.name(), "a power cut"));
    cluster.runFor(ofSeconds(60));
    cluster.startAll();
    cluster.runFor(ofSeconds(8));

    assertThat(recording.compare().mistakes()).isEmpty();
    assertThat(spansAt("ledger", off.minusSeconds(2)))
        .extracting(Span::node)
        .containsExactly("node1");
    assertThat(spansAt("ledger", off.plusSeconds(30))).isEmpty();
  }

  @Test
  void aNodeThatWasForgottenKeepsItsBarsAndEntriesAlsoIfItsNameReturns() {
    startShop();
    outage();
    cluster.node("node1").leave();
    cluster.runFor(ofSeconds(3));
    List<Span> before = recording.timeline().of("ledger");

    cluster.runFor(ofSeconds(30));

    assertThat(cluster.stored(DocumentKey.report("node1"))).isNull();
    assertExact();
    assertThat(recording.timeline().of("ledger")).isEqualTo(before);

    cluster.node("node1").start();
    cluster.runFor(ofSeconds(3));

    assertExact();
    assertThat(recording.timeline().of("ledger")).contains(before.get(0), before.get(1));
    assertThat(leaseStops()).hasSize(3);
  }

  @Test
  void aNewNameThatReplacesTheOnlyNodeKeepsItsBarAndTheGapAfterIt() {
    start(1, SHOP.subList(3, 4));
    cluster.node("node1").leave();
    cluster.runFor(ofSeconds(5));
    Instant down = cluster.wall();
    cluster
        .deploy(
            "pod2",
            SHOP.subList(3, 4),
            cluster.options().controller("pod2", 0, () -> "", List.of()).settings())
        .start();
    cluster.runFor(ofSeconds(35));

    assertThat(cluster.stored(DocumentKey.report("node1"))).isNull();
    assertExact();
    assertThat(isGap("ledger", down.minusSeconds(1))).isTrue();
  }

  @Test
  void aNodeThatIsDeletedWhileThereIsNoDcLeavesNoFalseGap() {
    start(2, SHOP.subList(3, 4));
    standby("node1", true);
    cluster.runFor(ofSeconds(2));
    standby("node1", false);
    cluster.node("node2").leave();
    cluster.runFor(ofSeconds(10));
    cluster.node("node1").leave();
    cluster.runFor(ofSeconds(2));
    DocumentKey.Kind.TRACES.stream()
        .map(kind -> new DocumentKey(kind, "node1"))
        .filter(key -> cluster.stored(key) != null)
        .forEach(cluster.store()::delete);
    assertThat(recording.compare().mistakes()).isEmpty();

    cluster.node("node2").start();
    cluster.runFor(ofSeconds(8));
    Instant lost = cluster.wall();
    outage();
    assertThat(recording.compare().mistakes()).isEmpty();
    assertThat(isGap("ledger", lost.plusSeconds(5))).isTrue();
  }

  @Test
  void nothingIsDrawnForWhatACompanionHasStoppedAtAnUnknownTime() {
    create(1, List.of());
    cluster.hosts().declare("vip", address -> {});
    start();
    cluster.node("node1").kill();
    cluster.runFor(ofSeconds(8));
    Instant down = cluster.wall();
    cluster.node("node1").start();
    cluster.runFor(ofSeconds(4));

    assertThat(recording.compare().mistakes()).isEmpty();
    assertThat(spansAt("vip", down)).isEmpty();
  }

  @Test
  void theHistoryKeepsABoundedNumberOfRunsOfNodesThatHaveGone() {
    start(
        5,
        IntStream.range(0, ActivationLog.MAX_ACTIVATIONS)
            .mapToObj(i -> resource("c" + i).cloned(clone -> {}).build().definition())
            .toList());

    for (SimulatedNode node : cluster.nodes().subList(0, 4)) {
      node.kill();
      cluster.runFor(ofSeconds(2));
    }

    HistoryDocument history = recording.view().document(DocumentKey.HISTORY, HistoryDocument.class);
    assertThat(history.departed())
        .extracting(one -> one.log().activations().size())
        .containsExactly(0, 100, 100, 100);
    assertThat(history.departed().get(0).log().completeFrom())
        .isCloseTo(history.departed().get(0).at(), within(1, ChronoUnit.MILLIS));
  }

  @Test
  void theLastStopsOfANodeThatLeavesByItsPlanAreKnown() {
    start(2, SHOP.subList(3, 4));
    standby("node1", true);
    cluster.runFor(ofSeconds(1));
    standby("node1", false);
    cluster.runFor(ofSeconds(4));
    assertThat(cluster.stored(DocumentKey.plan("node1"))).isNotNull();

    cluster.node("node1").leave();
    cluster.runFor(ofSeconds(2));

    assertExact();
  }

  @Test
  void fullLogsAndAFullHistoryLeaveOutOnlyWhatIsOld() {
    int many = ActivationLog.MAX_ACTIVATIONS + 10;
    start(
        2,
        IntStream.range(0, many)
            .mapToObj(i -> resource("s" + i).prefers("node1", 100).build().definition())
            .toList());
    standby("node1", true);
    cluster.runFor(ofSeconds(5));

    assertThat(Objects.requireNonNull(report("node1").log()).activations())
        .hasSize(ActivationLog.MAX_ACTIVATIONS);
    assertThat(recording.compare().mistakes()).isEmpty();

    configure(usual -> withHistoryLimit(usual, 2));
    administer(claim(Claimable.DISABLED, "s1", true));
    cluster.runFor(ofSeconds(3));

    assertThat(recording.view().document(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .hasSize(2);
    assertThat(recording.compare().mistakes()).isEmpty();
    assertThat(isGap("s1", cluster.wall())).isTrue();
  }

  @Test
  void aResourceThatWasOnTheDroppedPartOfALogGetsNoGapThere() {
    start(2, SHOP.subList(3, 4));
    for (boolean standby : List.of(true, false, true, false)) {
      standby("node1", standby);
      cluster.runFor(ofSeconds(2));
    }
    ActivationLog log = Objects.requireNonNull(report("node2").log());
    ActivationLog.LoggedActivation dropped = log.activations().get(0);
    ActivationLog rest =
        new ActivationLog(
            log.begun(),
            dropped.over(),
            dropped.over(),
            log.activations().subList(1, 2),
            List.of(),
            log.stamp());

    ClusterView view =
        recording.view().with(DocumentKey.report("node2"), report("node2").withLog(rest));

    assertThat(new ServiceTimeline(view).of("ledger"))
        .noneMatch(span -> ServiceRecording.covers(span, dropped.from().plusSeconds(1)));
  }

  @Test
  void whileANodeReportsNoLogThereAreNoGaps() {
    startShop();
    outage();
    ReportDocument own = report("node1");
    ReportDocument older =
        new ReportDocument(own.incarnation(), own.consumed(), false, own.resources());

    ClusterView view = recording.view().with(DocumentKey.report("node1"), older);

    assertThat(new ServiceTimeline(view).of("ping"))
        .isNotEmpty()
        .allMatch(span -> span.node() != null);
  }

  private void startShop() {
    create(3, SHOP);
    cluster.hosts().declare("vip", address -> address.group("web", 0));
    cluster.hosts().declare("site", address -> address.group("web", 1));
    start();
  }

  private void start(int nodes, List<ResourceDefinition> resources) {
    create(nodes, resources);
    start();
  }

  private void create(int nodes, List<ResourceDefinition> resources) {
    SeededRandom random = new SeededRandom(1);
    SimulationOptions options =
        SimulationOptions.small(random).with(nodes, new SimulatedResources(0, resources));
    cluster = new SimulatedCluster(options, random);
  }

  private void start() {
    recording = new ServiceRecording(cluster);
    cluster.supervise(false);
    cluster.configure();
    cluster.startAll();
    cluster.runFor(ofSeconds(4));
    assertThat(cluster.unrest(ofMillis(0))).isNull();
  }

  private void outage() {
    cluster.loseQuorum();
    cluster.runFor(ofSeconds(8));
    cluster.regainQuorum();
    cluster.runFor(ofSeconds(6));
  }

  private void administer(Verb verb) {
    assertThat(cluster.administrator().attempt(verb)).as("%s", verb).isNotNull();
  }

  private void standby(String node, boolean standby) {
    administer(claim(Claimable.STANDBY, node, standby));
  }

  private void configure(UnaryOperator<ClusterOptions> change) {
    ConfigDocument config = recording.view().document(DocumentKey.CONFIG, ConfigDocument.class);
    cluster.store().write(DocumentKey.CONFIG, config.withOptions(change.apply(config.options())));
  }

  private static ClusterOptions withHistoryLimit(ClusterOptions usual, int limit) {
    return new ClusterOptions(
        /* symmetricCluster= */ true,
        /* maintenanceMode= */ false,
        /* stopAllResources= */ false,
        /* startFailureIsFatal= */ true,
        usual.maxLease(),
        usual.fencing(),
        usual.noQuorumPolicy(),
        usual.clusterDelay(),
        limit,
        usual.transition(),
        usual.placement(),
        /* startFailureIsFinal= */ false);
  }

  private ReportDocument report(String node) {
    return recording.view().document(DocumentKey.report(node), ReportDocument.class);
  }

  private String nodeOf(String address) {
    return cluster.hosts().hosts(address).get(0).node;
  }

  private List<Event> leaseStops() {
    return recording.view().history().events().stream()
        .filter(event -> event.kind().equals("lease") && event.by().equals(event.node()))
        .toList();
  }

  private List<Span> spansAt(String resource, Instant at) {
    return recording.timeline().of(resource).stream()
        .filter(span -> ServiceRecording.covers(span, at))
        .toList();
  }

  private boolean isGap(String resource, Instant at) {
    List<Span> spans = spansAt(resource, at);
    return spans.size() == 1 && spans.get(0).node() == null;
  }

  /** Nothing is drawn wrongly, and nothing is left out. */
  private void assertExact() {
    Verdict verdict = recording.compare();
    assertThat(verdict.mistakes()).isEmpty();
    assertThat(verdict.blank()).as("samples without bar or stripe").isZero();
  }
}
