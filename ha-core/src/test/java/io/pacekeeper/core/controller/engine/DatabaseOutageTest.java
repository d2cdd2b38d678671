package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The service {@code outbox} cannot start on the nodes that do not reach its database. */
@Tag("slow")
class DatabaseOutageTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final LeaseOptions LEASE = LeaseOptions.ofLength(Duration.ofMinutes(1));

  private record Attempt(String node, Instant at) {}

  private final TinyCluster cluster = new TinyCluster();
  private final Set<String> cutOff = new HashSet<>(NODES);
  private final List<Attempt> attempts = new ArrayList<>();

  private static Resource.Builder service(String id) {
    return Resource.whileRunning(id, () -> {});
  }

  private static Resource.Builder outbox() {
    return service("outbox");
  }

  private void start(Resource.Builder... resources) {
    start(
        Arrays.stream(resources)
            .map(one -> one.build().definition())
            .toArray(ResourceDefinition[]::new));
  }

  private void start(ResourceDefinition... resources) {
    for (String name : NODES) {
      Node node = cluster.add(name, LEASE, resources);
      node.service =
          call -> {
            if (call.operation() != Operation.START || !call.resource().startsWith("outbox")) {
              return null;
            }
            attempts.add(new Attempt(name, cluster.now().wall()));
            return cutOff.contains(name) ? "connection refused" : null;
          };
      node.connect();
    }
    cluster.settle();
  }

  /** Lets time pass in steps of a second, so that hours are cheap. */
  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      cluster.nanos += 1_000_000_000L;
      cluster.settle();
    }
  }

  private void endOutage() {
    cutOff.clear();
    pass(31);
  }

  private ClusterView view() {
    return ClusterView.of(cluster.store.values(), cluster.now().wall());
  }

  private ConfigDocument config() {
    return cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
  }

  private void setFatal(String value) {
    cluster.write(
        DocumentKey.CONFIG,
        config()
            .withOptions(
                ClusterProperty.of("start-failure-is-fatal").set(config().options(), value)));
  }

  @Test
  void theServiceComesBackStaysThereAndTheClusterBecomesHealthy() {
    start(outbox());
    pass(20);
    assertThat(view().status().health()).isEqualTo(ClusterStatus.Health.FAILED);

    endOutage();
    assertThat(cluster.activeTimes()).as("after the outage").containsKey("outbox");
    assertThat(view().status().health()).isEqualTo(ClusterStatus.Health.DEGRADED);

    attempts.clear();
    pass(300);
    assertThat(view().status().problems()).isEmpty();
    assertThat(attempts).isEmpty();
  }

  @Test
  void theClusterStaysFailedWhileAnotherAttemptIsUnderWay() {
    start(outbox().start(Duration.ofMinutes(5), OnFail.RESTART));
    pass(20);

    NODES.forEach(node -> cluster.node(node).holdsOperations = true);
    pass(40);

    assertThat(view().status().toText()).contains("Starting n");
    assertThat(view().status().health()).isEqualTo(ClusterStatus.Health.FAILED);
  }

  private List<HistoryDocument.Entry> history() {
    return cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries();
  }

  @Test
  void repeatedAttemptsAreSummedUpInTheHistoryAtGrowingIntervals() {
    start(outbox());
    pass(60);
    int before = history().size();
    NODES.forEach(node -> cluster.node(node).events.clear());

    pass(1000);

    assertThat(history().subList(before, history().size()))
        .extracting(HistoryDocument.Entry::text)
        .hasSize(2)
        .allMatch(text ->
            text.matches("start of outbox failed \\d+ more times, last on n.: connection refused"));
    assertThat(NODES.stream().flatMap(node -> cluster.node(node).events.stream()))
        .as("the events, of which the log leaves out the repeats")
        .hasOnlyElementsOfTypes(
            ClusterEvent.OperationFailed.class, ClusterEvent.ResourceStopped.class);
  }

  @Test
  void theAttemptThatSucceedsIsInTheHistoryWithAllFailuresBeforeIt() {
    start(outbox());
    pass(100);

    endOutage();

    List<String> texts = history().stream().map(HistoryDocument.Entry::text).toList();
    String reason = view().status().resources().get(0).active().get(0).reason();
    assertThat(reason).contains("start outbox on " + cluster.home("outbox").name);
    assertThat(texts).last().isEqualTo(reason);
    assertThat(texts.get(texts.size() - 2))
        .contains("failed %s more times".formatted(attempts.size() - NODES.size() - 1));
  }

  @Test
  void theNextOutageIsInTheHistoryFromItsFirstFailure() {
    start(outbox());
    pass(20);
    endOutage();
    int before = history().size();

    cutOff.addAll(NODES);
    Node home = cluster.home("outbox");
    home.tell(new Input.ServiceFailed("outbox", home.active.get("outbox"), "it broke"));
    pass(60);

    assertThat(history().subList(before, history().size()))
        .filteredOn(entry -> entry.text().startsWith("start of outbox failed on"))
        .extracting(HistoryDocument.Entry::node)
        .containsExactlyInAnyOrderElementsOf(NODES);
  }

  @Test
  void failedStartsAreNoMovesAndTheOneThatSucceedsElsewhereIsOne() {
    cutOff.clear();
    start(outbox());
    pass(5);
    Node home = cluster.home("outbox");
    cutOff.addAll(NODES);
    home.tell(new Input.ServiceFailed("outbox", home.active.get("outbox"), "it broke"));
    pass(60);
    assertThat(moves()).as("while it starts nowhere").isEmpty();
    assertThat(history()).noneMatch(entry -> entry.kind() == HistoryDocument.Kind.MOVE);

    String other = home.name.equals("n3") ? "n2" : "n3";
    cutOff.remove(other);
    pass(100);
    assertThat(moves())
        .singleElement()
        .returns(home.name, ClusterEvent.ResourcesMoved::from)
        .returns(other, ClusterEvent.ResourcesMoved::to)
        .returns(ClusterEvent.MoveCause.FAILURE, ClusterEvent.ResourcesMoved::cause);
    assertThat(moves().get(0).reason())
        .isEqualTo("outbox failed on n1, and the start of outbox failed on n1, n2, n3");
    assertThat(history())
        .filteredOn(entry -> entry.kind() == HistoryDocument.Kind.MOVE)
        .extracting(HistoryDocument.Entry::text)
        .containsExactly(view().status().resources().get(0).active().get(0).reason());
  }

  private List<ClusterEvent.ResourcesMoved> moves() {
    return NODES.stream()
        .flatMap(node -> cluster.node(node).events.stream())
        .filter(ClusterEvent.ResourcesMoved.class::isInstance)
        .map(ClusterEvent.ResourcesMoved.class::cast)
        .toList();
  }

  @Test
  void theNodesTakeTurnsAfterDelaysThatGrowToHalfAMinute() {
    start(outbox());
    pass(600);

    List<Long> pauses = new ArrayList<>();
    for (int i = 3; i < attempts.size(); i++) {
      pauses.add(Duration.between(attempts.get(i - 1).at(), attempts.get(i).at()).toSeconds());
      assertThat(attempts.get(i).node()).isEqualTo(attempts.get(i - 3).node());
    }
    assertThat(pauses).startsWith(1L, 2L, 2L, 2L, 4L).isSorted().endsWith(30L, 30L);

    int writes = cluster.writesBesidesRenewals().size();
    pass(300);
    assertThat(cluster.writesBesidesRenewals().size() - writes)
        .as("writes for ten attempts")
        .isLessThanOrEqualTo(100);
    endOutage();
    assertThat(cluster.activeTimes()).containsKey("outbox");
  }

  @Test
  void theHistoryHasTheFirstFailureOnEachNode() {
    start(outbox());
    pass(12);
    assertThat(cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .filteredOn(entry -> entry.text().contains("connection refused"))
        .hasSameSizeAs(NODES);
  }

  @Test
  void theStatusAndTheExplanationSayWhenTheNextAttemptIs() {
    start(outbox());
    pass(100);
    ClusterView view = view();
    attempts.clear();
    pass(30);

    Instant next = attempts.get(0).at().truncatedTo(ChronoUnit.SECONDS);
    assertThat(view.status().warnings())
        .contains("outbox could not be started: the next attempt is at " + next);
    assertThat(view.explain("outbox").summary())
        .contains("is tried again at " + next + ".", "connection refused");
  }

  @Test
  void theOnlyNodeThatWorksGetsItsTurnThoughOthersArePreferred() {
    start(outbox().prefers("n1", 100).prefers("n2", 50));
    pass(20);
    cutOff.remove("n3");
    pass(30);
    assertThat(cluster.home("outbox").name).isEqualTo("n3");
  }

  @Test
  void attemptsGoOnUnderAnotherDc() {
    start(outbox());
    pass(20);
    Node dc = cluster.node(cluster.term().node());
    dc.kill();
    dc.expireSession();
    pass(80);
    endOutage();
    assertThat(cluster.activeTimes()).containsKey("outbox");
  }

  @Test
  void aBrokenPreferredNodeInterruptsTheServiceOnlyOnceButIsTheLastResort() {
    cutOff.retainAll(Set.of("n1"));
    start(outbox().prefers("n1", 100).prefers("n3", -Score.INFINITY));
    pass(290);
    assertThat(attempts).extracting(Attempt::node).containsExactly("n1", "n2");
    assertThat(view().status().warnings()).isEmpty();

    pass(700);
    assertThat(attempts)
        .extracting(Attempt::node)
        .as("one failback")
        .containsExactly("n1", "n2", "n1", "n2");
    assertThat(view().status().problems()).isEmpty();

    cutOff.clear();
    cluster.node("n2").tell(new Input.LeaveRequested("test"));
    pass(1);
    assertThat(cluster.home("outbox").name).isEqualTo("n1");
    assertThat(view().status().failures()).isEmpty();
  }

  @Test
  void everyNumberedInstanceComesBack() {
    start(outbox().cloned(c -> c.max(6).nodeMax(2).globallyUnique(true)));
    pass(60);
    endOutage();
    assertThat(cluster.activeTimes()).hasSize(6);
  }

  @Test
  void aCloneComesBackOnEachNodeByItself() {
    start(outbox().cloned(c -> {}));
    pass(60);
    cutOff.remove("n2");
    pass(31);
    assertThat(cluster.activeTimes()).containsEntry("outbox", 1);
    endOutage();
    assertThat(cluster.activeTimes()).containsEntry("outbox", 3);
  }

  @Test
  void aGroupAndItsDependentsComeBackAndTheMoveLimitFreezesNothing() {
    start(
        service("address").group("shop", 1),
        outbox().group("shop", 2),
        service("mail").after("outbox"));
    cluster.write(
        DocumentKey.CONFIG,
        config().withOptions(ClusterProperty.of("move-limit").set(config().options(), "2")));
    pass(200);
    assertThat(cluster.activeTimes()).containsOnlyKeys("address");
    endOutage();
    assertThat(cluster.activeTimes()).containsOnlyKeys("address", "outbox", "mail");
  }

  @Test
  void theFailureOfARunningServiceIsForgotten() {
    cutOff.clear();
    start(outbox());
    pass(5);
    Node home = cluster.home("outbox");
    home.tell(new Input.ServiceFailed("outbox", home.active.get("outbox"), "connection reset"));
    pass(290);
    assertThat(view().status().failures()).hasSize(1);
    pass(20);
    assertThat(view().status().problems()).isEmpty();
  }

  static Stream<ResourceDefinition> settings() {
    return Stream.of(
        outbox().migrationThreshold(3).build().definition(),
        outbox().failureTimeout(Duration.ofHours(1)).build().definition(),
        outbox().failureTimeout(Duration.ZERO).build().definition(),
        outbox().start(Duration.ofSeconds(1), OnFail.STOP).build().definition(),
        Overrides.apply(outbox().build().definition(), "failure-timeout", "0"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("settings")
  void whatAUserHasSetHolds(ResourceDefinition definition) {
    start(definition);
    pass(5);
    cutOff.clear();
    pass(310);
    assertThat(cluster.activeTimes()).isEmpty();
    assertThat(view().status().failures()).isNotEmpty();
  }

  @Test
  void anExplicitlyFatalStartIsNotTriedAgainUntilThatIsUnset() {
    start(outbox());
    pass(20);
    setFatal("true");
    endOutage();
    assertThat(cluster.activeTimes()).isEmpty();

    setFatal("auto");
    pass(1);
    assertThat(cluster.activeTimes()).containsKey("outbox");
  }
}
