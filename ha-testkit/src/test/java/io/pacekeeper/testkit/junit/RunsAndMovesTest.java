package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recovery never waits for the run of a job, and a planned move does. */
@Tag("slow")
@HaCluster(nodes = 3)
class RunsAndMovesTest {
  private static final Duration RUN = ofMinutes(3);

  private final Map<String, Activation> open = new ConcurrentHashMap<>();
  private final List<String> stops = new CopyOnWriteArrayList<>();
  private final AtomicInteger begun = new AtomicInteger();
  private final AtomicInteger finished = new AtomicInteger();
  private TestCluster cluster;

  @BeforeEach
  void take(TestCluster given) {
    cluster = given;
  }

  private Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          open.put(id, activation);
          return () -> {
            open.remove(id, activation);
            stops.add(id);
          };
        });
  }

  private static Resource.Builder on(String node, Resource.Builder resource) {
    return resource.prefers(node, 100).stickiness(200);
  }

  private static void leave(HaNode node) {
    var _ = node.leave();
  }

  private Job report() {
    return Job.fixedDelay(
        "report",
        Duration.ofDays(1),
        run -> {
          begun.incrementAndGet();
          run.activation().timer().pause(RUN);
          finished.incrementAndGet();
        });
  }

  private Resource longReport(Consumer<Resource.Builder> ties) {
    return report().stopTimeout(ofMinutes(30)).resource(ties).build();
  }

  private void start(Consumer<NodeBuilder<?>> release) {
    cluster.start(release);
    cluster.advance(ofSeconds(10));
    assertThat(begun).hasValue(1);
    stops.clear();
  }

  private List<String> running() {
    return open.keySet().stream().filter(id -> open.get(id).isValid()).toList();
  }

  private void chain(NodeBuilder<?> node) {
    node.resource(on("node1", service("ledger")).build())
        .resource(on("node3", service("api")).after("ledger").build())
        .resource(longReport(job -> on("node2", job).after("api")));
  }

  @Test
  void aLostServiceStartsAtOnceAndWhatDependsOnItRestartsEvenIfTheDcWasLostWithIt() {
    start(this::chain);

    cluster.crash("node1");
    cluster.advance(ofSeconds(30));

    assertThat(running()).containsExactlyInAnyOrder("ledger", "api");
    assertThat(open.get("api").fencingToken())
        .isGreaterThanOrEqualTo(open.get("ledger").fencingToken());
    cluster.advance(RUN);
    assertThat(finished).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedServiceRestartsBesideTheRun(boolean inGroup) {
    start(
        inGroup
            ? node ->
                node.resource(service("ledger").group("books", 1).build())
                    .resource(service("api").group("books", 2).build())
                    .resource(longReport(job -> job.group("books", 3)))
            : this::chain);

    open.get("ledger").failed("it hangs");
    cluster.advance(ofSeconds(5));

    assertThat(stops).containsExactly("api", "ledger");
    assertThat(running()).containsExactlyInAnyOrder("ledger", "api");
    assertThat(finished).hasValue(0);
  }

  private void neighbours(NodeBuilder<?> node) {
    node.resource(on("node1", service("ledger")).build())
        .resource(on("node1", service("api")).after("ledger").build())
        .resource(service("mail").colocate("ledger", Score.INFINITY).build())
        .resource(on("node1", service("archive")).after("report").build())
        .resource(on("node1", service("unrelated")).build())
        .resource(longReport(job -> on("node1", job).after("ledger")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRequestOrALeaveStopsNothingThatIsTiedToTheRunBeforeItHasEnded(boolean leaves) {
    start(this::neighbours);

    if (leaves) {
      HaNode node = cluster.node("node1");
      var _ = open.get("unrelated").timer().schedule(Duration.ZERO, () -> leave(node));
    } else {
      cluster.admin().standby("node1").apply();
    }
    cluster.advance(ofMinutes(2));
    assertThat(stops).containsExactly("unrelated");

    cluster.advance(ofMinutes(1));
    assertThat(finished).hasValue(1);
    assertThat(running()).hasSize(5).allMatch(id -> !cluster.activeOn(id).contains("node1"));
  }

  private Resource.Builder slow(String id) {
    return Resource.whileOpen(
        id,
        activation ->
            () -> {
              activation.timer().pause(ofSeconds(10));
              stops.add(id);
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node2"})
  void aLeaveWaitsForTheRunOnAnyNodeAndThenKeepsTheOrderOfStops(String jobOn) {
    start(node ->
        node.resource(on("node1", service("ledger")).build())
            .resource(on("node3", slow("api")).after("ledger").build())
            .resource(on("node1", slow("archive")).after("report").build())
            .resource(longReport(job -> on(jobOn, job).after("ledger"))));
    HaNode node = cluster.node("node1");

    var _ = open.get("ledger").timer().schedule(Duration.ZERO, () -> leave(node));
    cluster.advance(ofMinutes(2));
    assertThat(stops).isEmpty();

    cluster.advance(ofMinutes(2));
    assertThat(stops).hasSize(3).endsWith("ledger");
  }

  @Test
  void theOrderOfStopsHoldsAcrossAJobThatHasStoppedFirst() {
    start(node ->
        node.resource(on("node1", service("ledger")).build())
            .resource(longReport(job -> on("node1", job).after("ledger")))
            .resource(on("node1", slow("archive")).after("report").build()));

    cluster.admin().standby("node1").apply();
    cluster.advance(ofMinutes(4));

    assertThat(stops).containsExactly("archive", "ledger");
  }

  @Test
  void aDependentThatCannotStartMakesNoRecoveryOfARequest() {
    Resource broken =
        Resource.whileOpen(
                "broken",
                activation -> {
                  throw new IllegalStateException("no table");
                })
            .after("ledger")
            .build();
    start(node ->
        node.resource(on("node1", service("ledger")).build())
            .resource(broken)
            .resource(longReport(job -> on("node2", job).after("ledger"))));

    cluster.admin().standby("node1").apply();
    cluster.advance(ofMinutes(2));

    assertThat(stops).isEmpty();
  }

  @Test
  void jobsThatAreNeverIdleTogetherLeaveTheClusterHealthy() {
    Consumer<NodeBuilder<?>> release =
        node -> {
          node.resource(service("ledger").prefers("node4", 100).build());
          for (int seconds : List.of(20, 27)) {
            node.resource(
                Job.fixedRate(
                        "job" + seconds,
                        ofSeconds(1),
                        run -> run.activation().timer().pause(ofSeconds(seconds)))
                    .resource(job -> job.after("ledger"))
                    .build());
          }
        };
    cluster.start(release);
    cluster.advance(ofSeconds(10));

    cluster.addNode(release);
    cluster.advance(ofMinutes(5));

    assertThat(cluster.node("node1").status().warnings())
        .noneMatch(text -> text.contains("again and again"));
    assertThat(cluster.node("node1").explain("job20").summary()).doesNotContain("waits to start");
  }

  @Test
  void aRecoveryIsNotRefusedLikeAnUnreadStopForAnIdleJob() {
    start(node ->
        node.resource(on("node1", service("ledger")).build())
            .resource(
                report()
                    .resource(job -> job.prefers("node2", 50).prefers("node3", 100).after("ledger"))
                    .build()));
    cluster.advance(RUN);
    cluster.admin().standby("node3").apply();
    cluster.advance(ofSeconds(5));
    cluster.admin().runJob("report").apply();
    cluster.advance(ofSeconds(5));
    long before = cluster.node("node2").activation("report").orElseThrow().fencingToken();

    cluster.pause("node2");
    cluster.admin().endStandby("node3").apply();
    cluster.advance(ofSeconds(2));
    open.get("ledger").failed("a fault");
    cluster.advance(ofSeconds(2));
    cluster.resume("node2");
    cluster.advance(ofSeconds(2));
    cluster.admin().standby("node3").apply();
    cluster.advance(ofMinutes(4));

    assertThat(cluster.node("node2").activation("report").orElseThrow().fencingToken())
        .isGreaterThan(before);
  }

  @Test
  void aServiceBehindTheJobIsRecoveredBesideTheRunToo() {
    start(node ->
        node.resource(service("ledger").group("books", 1).build())
            .resource(longReport(job -> job.group("books", 2)))
            .resource(service("archive").group("books", 3).build()));

    open.get("ledger").failed("a fault");
    cluster.advance(ofMinutes(1));

    assertThat(running()).containsExactlyInAnyOrder("ledger", "archive");
    assertThat(stops).containsExactly("archive", "ledger");
    assertThat(finished).hasValue(0);
    cluster.advance(RUN);
    assertThat(cluster.node("node1").status().problems()).containsExactly("1 failed action");
  }

  @Test
  void aLostServiceStartsWhileTheJobBeforeItIsMoving() {
    start(node ->
        node.resource(on("node1", service("archive")).after("report").build())
            .resource(longReport(job -> on("node2", job))));
    cluster.admin().standby("node2").apply();
    cluster.advance(ofSeconds(5));

    cluster.crash("node1");
    cluster.advance(ofSeconds(40));

    assertThat(cluster.activeOn("archive")).containsExactly("node3");
    assertThat(finished).hasValue(0);
  }

  private void books(NodeBuilder<?> node) {
    node.resource(service("ledger").group("books", 1).prefers("node4", 100).build())
        .resource(service("api").group("books", 3).build())
        .resource(longReport(job -> job.group("books", 5)));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 6})
  void aNewMemberOfTheGroupIsNoReasonToTakeTheServicesFromTheRun(int position) {
    start(this::books);

    cluster.addNode(node ->
        books(
            node.application("default", 2)
                .resource(service("added").group("books", position).build())));
    cluster.advance(ofMinutes(1));
    assertThat(stops).isEmpty();

    cluster.advance(RUN);
    assertThat(cluster.activeOn("added")).containsExactly("node4");
  }

  @Test
  void aFailureRestartsInPlaceWhileAPreferenceWaitsForTheRun() {
    start(this::books);
    cluster.addNode(this::books);
    cluster.advance(ofSeconds(10));

    open.get("api").failed("a fault");
    cluster.advance(ofSeconds(30));

    assertThat(stops).containsExactly("api");
    assertThat(cluster.activeOn("api")).containsExactly("node1");
  }

  @Test
  void aRequestedMoveOfANeighbourLetsAPreferenceKeepWaitingForTheRun() {
    Consumer<NodeBuilder<?>> release =
        node -> books(node.resource(on("node2", service("gate")).after("api").build()));
    start(release);
    cluster.addNode(release);
    cluster.advance(ofSeconds(10));

    cluster.admin().move("gate", "node3").apply();
    cluster.advance(ofSeconds(10));

    assertThat(cluster.activeOn("gate")).containsExactly("node3");
    assertThat(stops).containsExactly("gate");
    cluster.advance(RUN);
    assertThat(finished).hasValue(1);
    assertThat(cluster.activeOn("ledger")).containsExactly("node4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ledger", "api", "report"})
  void aRequestedMoveOfAnyMemberOfItsGroupEndsTheRun(String member) {
    start(node ->
        node.resource(on("node1", service("ledger")).group("books", 1).build())
            .resource(service("api").group("books", 2).build())
            .resource(report().resource(job -> job.group("books", 3)).build()));

    cluster.admin().move(member, "node3").apply();
    cluster.advance(ofSeconds(90));

    assertThat(cluster.activeOn("report")).containsExactly("node3");
    assertThat(finished).hasValue(0);
  }

  @Test
  void aServiceBetweenTwoRunsDoesNotRestartAgainAndAgain() {
    Resource audit =
        Job.fixedDelay("audit", Duration.ofDays(1), run -> run.activation().timer().pause(RUN))
            .stopTimeout(ofMinutes(30))
            .resource(job -> job.after("archive"))
            .build();
    start(node ->
        node.resource(service("ledger").build())
            .resource(longReport(job -> job.after("ledger")))
            .resource(service("archive").after("report").build())
            .resource(audit));

    open.get("ledger").failed("a fault");
    cluster.advance(ofMinutes(5));

    assertThat(stops).containsExactly("archive", "ledger");
    assertThat(running()).containsExactlyInAnyOrder("ledger", "archive");
  }

  @Test
  void aFailureBehindAStopThatWaitsForTheRunEndsThatWait() {
    start(node ->
        node.resource(on("node1", service("ledger")).build())
            .resource(on("node2", service("api")).after("ledger").build())
            .resource(on("node2", service("archive")).after("ledger").after("report").build())
            .resource(longReport(job -> on("node1", job))));
    cluster.admin().standby("node1").apply();
    cluster.advance(ofSeconds(10));

    open.get("api").failed("a fault");
    cluster.advance(ofSeconds(30));

    assertThat(running()).contains("ledger", "api");
  }

  @Test
  void aFailureEndsThatWait() {
    start(this::neighbours);
    cluster.admin().standby("node1").apply();
    cluster.advance(ofSeconds(10));

    open.get("api").failed("a fault");
    cluster.advance(ofSeconds(10));

    assertThat(running()).contains("ledger", "api", "mail");
    assertThat(cluster.activeOn("api")).doesNotContain("node1");
    assertThat(finished).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alone", "group", "order", "colocation"})
  void aPreferenceWaitsUntilTheJobIsIdle(String tie) {
    Consumer<NodeBuilder<?>> release =
        node -> {
          Resource.Builder ledger =
              service("ledger").prefers("node4", tie.equals("alone") ? 0 : 100);
          Consumer<Resource.Builder> ties =
              switch (tie) {
                case "group" -> job -> job.group("books", 2);
                case "order" -> job -> job.after("ledger");
                case "colocation" -> job -> job.colocate("ledger", Score.INFINITY);
                default -> job -> job.prefers("node4", 100);
              };
          node.resource((tie.equals("group") ? ledger.group("books", 1) : ledger).build())
              .resource(service("api").after("ledger").build())
              .resource(report().resource(ties).build());
        };
    String moving = tie.equals("alone") ? "report" : "ledger";
    start(release);

    cluster.addNode(release);
    cluster.advance(ofMinutes(2));

    assertThat(stops).isEmpty();
    assertThat(cluster.node("node1").status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
    assertThat(cluster.node("node1").explain(moving).summary())
        .contains("would cut the run of a job short");
    cluster.advance(ofMinutes(1));
    assertThat(finished).hasValue(1);
    assertThat(cluster.awaitActive(moving)).isEqualTo("node4");
  }

  @Test
  void aJobThatIsAlwaysDueMovesBetweenTwoRuns() {
    Consumer<NodeBuilder<?>> release =
        node ->
            node.resource(
                Job.fixedRate(
                        "report",
                        ofSeconds(1),
                        run -> run.activation().timer().pause(ofSeconds(10)))
                    .resource(job -> job.prefers("node4", 100))
                    .build());
    cluster.start(release);
    cluster.advance(ofSeconds(5));

    cluster.addNode(release);
    cluster.advance(ofSeconds(12));

    assertThat(cluster.activeOn("report")).containsExactly("node4");
  }

  @Test
  void aRequestDoesNotWaitUntilTheJobIsIdle() {
    start(node -> node.resource(report().resource(job -> on("node1", job)).build()));

    cluster.admin().move("report", "node2").apply();
    cluster.advance(ofSeconds(75));

    assertThat(cluster.activeOn("report")).containsExactly("node2");
    assertThat(finished).hasValue(0);
  }

  @Test
  void aNodeThatWaitsOnlyForARunHoldsUpNoRelease() {
    Function<String, Consumer<NodeBuilder<?>>> withPool =
        pool ->
            node ->
                node.resource(longReport(job -> on("node3", job)))
                    .resource(service(pool).group("shop", 1).build())
                    .resource(service("api").group("shop", 2).build());
    start(withPool.apply("pool"));
    for (String node : List.of("node1", "node2")) {
      cluster.node(node).close();
      cluster.restart(node, withPool.apply("pool2"));
      cluster.advance(ofSeconds(5));
    }

    HaNode last = cluster.node("node3");
    var _ =
        last.activation("report").orElseThrow().timer().schedule(Duration.ZERO, () -> leave(last));
    cluster.advance(ofSeconds(10));

    assertThat(running()).containsExactlyInAnyOrder("pool2", "api");
    cluster.advance(RUN);
    assertThat(finished).hasValue(1);
  }
}
