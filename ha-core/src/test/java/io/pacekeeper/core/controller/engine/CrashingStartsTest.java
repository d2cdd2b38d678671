package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start of one service ends every JVM, and a supervisor starts another one a second later. */
@Tag("slow")
class CrashingStartsTest {
  private static final ResourceDefinition IMPORTER =
      service("importer", it -> it.migrationThreshold(2));
  private static final ResourceDefinition LEDGER = service("ledger");
  private static final int TICKS_A_SECOND = 10;

  private final Deployments shop = new Deployments();
  private final TinyCluster cluster = shop.cluster;
  private final ListMultimap<Integer, Runnable> due = ArrayListMultimap.create();

  /** The seconds at which JVMs have died. */
  private final List<Integer> deaths = new ArrayList<>();

  private List<ResourceDefinition> code = List.of(IMPORTER, LEDGER);
  private String culprit = "importer";
  private Predicate<String> tooSmall = node -> true;
  private boolean newNames;
  private boolean companions = true;
  private int ticksOfAStart = 1;
  private int tick;

  private void start(int nodes) {
    for (int n = 1; n <= nodes; n++) {
      start("n" + n);
    }
  }

  private void start(String name) {
    TinyCluster.Node node = cluster.add(name, code.toArray(ResourceDefinition[]::new));
    node.holdsOperations = true;
    node.connect();
  }

  private void pass(int seconds) {
    for (int end = tick + seconds * TICKS_A_SECOND; tick < end; tick++) {
      cluster.pass(Duration.ofSeconds(1).dividedBy(TICKS_A_SECOND));
      for (TinyCluster.Node node : cluster.nodes.values()) {
        node.held.forEach(call -> begin(node, call));
        node.held.clear();
      }
      due.removeAll(tick).forEach(Runnable::run);
    }
  }

  private void begin(TinyCluster.Node node, Effect.RunOperation call) {
    boolean fatal =
        call.operation() == Operation.START
            && call.resource().equals(culprit)
            && tooSmall.test(node.name);
    due.put(
        tick + (fatal ? 5 : ticksOfAStart),
        () -> {
          if (!node.dead && fatal) {
            die(node);
          } else if (!node.dead) {
            node.finish(call);
          }
        });
  }

  private void die(TinyCluster.Node node) {
    deaths.add(tick / TICKS_A_SECOND);
    shop.crash(node.name);
    if (companions) {
      cluster.write(
          DocumentKey.lease(node.name), cluster.lease(node.name).with(LeaseDocument.State.DEAD));
    }
    String next = newNames ? "pod" + deaths.size() : node.name;
    due.put(tick + TICKS_A_SECOND, () -> start(next));
  }

  @ParameterizedTest
  @CsvSource({
    "1, false, true",
    "2, false, true",
    "7, false, true",
    "2, true, true",
    "1, false, false",
    "3, true, false"
  })
  void itIsHeldBackAndNamedWhileTheOthersRun(int nodes, boolean renamed, boolean guarded) {
    newNames = renamed;
    companions = guarded;
    start(nodes);

    pass(200);

    assertThat(deaths).hasSizeBetween(4, 6);
    assertThat(shop.active()).containsExactly("ledger");
    assertThat(shop.status().health()).isNotEqualTo(ClusterStatus.Health.HEALTHY);
    assertThat(shop.status().toString())
        .contains("importer is held back", "loss of the JVM " + deaths.size() + " times");
  }

  @Test
  void theDelayBeginsWithTheThirdDeathAndDoublesUpToEightMinutes() {
    start(3);

    pass(1500);

    assertThat(
            IntStream.range(1, deaths.size()).map(i -> (deaths.get(i) - deaths.get(i - 1)) / 5 * 5))
        .containsExactly(0, 0, 30, 60, 120, 240, 480, 480);
  }

  @Test
  void aServiceThatOnlyStartedBesideItGoesOn() {
    ticksOfAStart = 30;
    start(1);

    pass(25);

    assertThat(deaths).hasSize(3);
    assertThat(shop.active()).containsExactly("ledger");
  }

  @Test
  void oneOfManyShardsIsFound() {
    code =
        List.of(
            service(
                "shard", it -> it.cloned(clone -> clone.globallyUnique(true).max(40).nodeMax(40))));
    culprit = "shard:17";
    ticksOfAStart = 10;
    start(1);

    pass(190);

    assertThat(deaths).hasSizeLessThanOrEqualTo(6);
    assertThat(shop.active()).hasSize(39).doesNotContain(culprit);
  }

  @Test
  void theMembersOfItsGroupBeforeItRun() {
    code =
        List.of(
            service("disk", it -> it.group("all", 1)),
            service("importer", it -> it.group("all", 2)),
            service("web", it -> it.group("all", 3)));
    start(2);

    pass(25);

    assertThat(deaths).hasSize(3);
    assertThat(shop.active()).containsExactly("disk");
  }

  @Test
  void theInstancesOfACloneThatHaveStartedStay() {
    code = List.of(service("cache", it -> it.cloned(clone -> {})));
    start(1);
    pass(5);
    long token = cluster.node("n1").active.get("cache");
    culprit = "cache";

    start("n2");
    pass(25);

    assertThat(deaths).hasSize(3);
    assertThat(cluster.node("n1").active).containsEntry("cache", token);
  }

  @Test
  void aCloneStillStartsOnTheNodesThatCanBearIt() {
    code = List.of(service("importer", it -> it.cloned(clone -> {})));
    tooSmall = node -> !node.equals("n1");
    start(3);
    pass(150);

    die(cluster.node("n1"));
    pass(5);

    assertThat(cluster.node("n1").active).containsKey("importer");
  }

  @Test
  void aCloneIsTriedOnOneNodeAtATime() {
    code = List.of(service("importer", it -> it.cloned(clone -> {})));
    start(3);
    pass(20);
    deaths.clear();

    pass(50);

    assertThat(deaths).hasSize(1);
  }

  @Test
  void itRunsElsewhereIfItEndsOnlyTheNodeThatItPrefers() {
    code = List.of(service("importer", it -> it.prefers("n1", 100)));
    tooSmall = "n1"::equals;
    start(2);

    pass(120);

    assertThat(deaths).hasSize(5);
    assertThat(cluster.node("n2").active).containsKey("importer");
    assertThat(shop.status().failures()).singleElement().asString().contains("held back", "on n1");
    assertThat(shop.view().explain("importer").toString()).contains("loss of the JVM");
  }

  @Test
  void aFailureTimeoutDoesNotShortenTheDelay() {
    code = List.of(service("importer", it -> it.failureTimeout(Duration.ofSeconds(5))));
    start(2);

    pass(60);

    assertThat(deaths).hasSize(4);
  }

  @Test
  void aStartThatSucceedsLeavesNoTrace() {
    start(2);
    pass(20);
    culprit = "";

    pass(30);

    assertThat(shop.status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
    assertThat(cluster.read(DocumentKey.DIRECTIVES, DirectivesDocument.class).crashes()).isEmpty();
  }

  @Test
  void aCleanupEndsTheDelayAlthoughTheDeadNodesAreStillKnown() {
    newNames = true;
    start(2);
    pass(10);
    culprit = "";
    Requester root = new Requester("root", "pk", null, "change", ZoneOffset.UTC, null);

    Verb verb = AskNodes.cleanup("importer", null);
    while (verb != null) {
      Plan plan = verb.plan(shop.view(), root);
      plan.writes().forEach(this::write);
      pass(1);
      verb = plan.next();
    }

    assertThat(deaths).hasSize(3);
    assertThat(shop.active()).contains("importer");
  }

  private void write(Transaction.Step step) {
    cluster.write(
        step.key(),
        step instanceof Transaction.Set set
            ? set.document()
            : ((Transaction.Create) step).document());
  }
}
