package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.CheckpointRefusedException.Reason;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checkpoints, as an application and its administrators see them. */
class CheckpointsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final ClusterAdmin admin = cluster.admin();

  /** The checkpoints of the newest activation of each instance. */
  private final Map<String, Checkpoints> newest = new ConcurrentHashMap<>();

  private volatile Consumer<Checkpoints> inStop = checkpoints -> {};

  private Resource.Builder service(String id) {
    return Resource.whileOpen(
            id,
            activation -> {
              newest.put(
                  activation.declaredInstances().isEmpty() ? id : id + ":" + activation.instance(),
                  activation.checkpoints());
              return () -> inStop.accept(activation.checkpoints());
            })
        .checkpoints();
  }

  private void start(Resource.Builder... resources) {
    cluster.start(node -> Stream.of(resources).forEach(one -> node.resource(one.build())));
    cluster.advance(Duration.ofSeconds(10));
  }

  private Checkpoints ledger() {
    return newest.get("ledger");
  }

  private void crashOwnerOf(String id) {
    String node = cluster.awaitActive(id);
    cluster.crash(node);
    cluster.awaitMove(id, node);
  }

  private static void assertRefused(Reason reason, Runnable save) {
    assertThatThrownBy(save::run)
        .isInstanceOfSatisfying(
            CheckpointRefusedException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  @Test
  void theSuccessorBeginsWithWhatWasConfirmedAndThePredecessorIsRefused() {
    start(service("ledger"));
    Checkpoints first = ledger();
    first.save(Map.of("offset", "1", "file", "a", "day", "Monday"));
    first.save(Map.of("offset", "2", "file", ""));

    admin.restart("ledger").apply();
    assertRefused(Reason.ENDED, () -> first.save("offset", "3"));
    Checkpoints second = ledger();
    crashOwnerOf("ledger");

    assertRefused(Reason.ENDED, () -> second.save("offset", "4"));
    assertThat(ledger()).isNotSameAs(second);
    assertThat(ledger().all()).containsExactly(entry("day", "Monday"), entry("offset", "2"));
  }

  /** Writes down its starts and stops. */
  @HaResource(value = "diary", checkpoints = true)
  public static final class Diary {
    private Checkpoints checkpoints;

    @Start
    public void start(Activation activation) {
      checkpoints = activation.checkpoints();
      checkpoints.save("log", checkpoints.get("log").orElse("") + "(");
    }

    @Stop
    public void stop() {
      checkpoints
          .saveAsync(Map.of("log", checkpoints.get("log").orElse("") + ")"))
          .toCompletableFuture()
          .join();
    }
  }

  @Test
  void aServiceSavesInItsStartAndInItsStopAlsoWhileItsNodeLeaves() {
    cluster.start(node -> node.resource(new Diary()));
    cluster.awaitActive("diary");
    admin.move("diary").apply();
    cluster.advance(MINUTE);

    String node = cluster.awaitActive("diary");
    cluster.node(node).close();
    cluster.awaitMove("diary", node);

    assertThat(admin.checkpoints("diary").get(0).values()).containsEntry("log", "()()(");
  }

  @Test
  void aBodySavesAfterItWasInterrupted() {
    start(
        Resource.whileRunning(
                "body",
                activation -> {
                  while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                  }
                  activation.checkpoints().save("first", "yes");
                  activation
                      .checkpoints()
                      .save("interrupted", String.valueOf(Thread.interrupted()));
                })
            .checkpoints());

    admin.disable("body").applyAndWait(Duration.ofSeconds(1));

    assertThat(admin.checkpoints("body").get(0).values()).containsEntry("interrupted", "true");
  }

  @Test
  void savesCauseNoDecisions() {
    start(service("ledger"), service("mailer"));
    AtomicInteger decisions = new AtomicInteger();
    NodeObserver counting =
        new NodeObserver() {
          @Override
          public void decided(Duration took) {
            decisions.incrementAndGet();
          }
        };
    cluster.nodes().forEach(node -> cluster.node(node).addObserver(counting));

    newest.values().forEach(own -> own.save("offset", "1"));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(decisions).hasValue(0);
    admin.restart("ledger").apply();
    assertThat(decisions).hasPositiveValue();
  }

  @Test
  void aSaveOutlastsAShortOutage() {
    start(service("ledger"));
    String node = cluster.awaitActive("ledger");
    cluster.cutOff(node);
    CompletionStage<Void> save = ledger().saveAsync(Map.of("offset", "1"));
    cluster.advance(Duration.ofSeconds(3));
    assertThat(ledger().all()).isEmpty();

    cluster.reconnect(node);
    cluster.advance(Duration.ofSeconds(1));

    assertThat(save).isCompleted();
  }

  @Test
  void aSaveInTheStopOfANodeThatIsCutOffIsRefusedBeforeTheJvmWouldBeHalted() {
    start(service("ledger"));
    String node = cluster.awaitActive("ledger");
    inStop = own -> assertRefused(Reason.UNAVAILABLE, () -> own.save("offset", "1"));

    cluster.cutOff(node);
    cluster.awaitMove("ledger", node);

    inStop = own -> {};
    assertThat(ledger().all()).isEmpty();
  }

  @Test
  void aSaveLeavesAShortStopTheTimeToReturn() {
    start(service("ledger").stop(Duration.ofSeconds(2), OnFail.FENCE));
    String node = cluster.awaitActive("ledger");
    AtomicBoolean stopping = new AtomicBoolean();
    inStop =
        own -> {
          stopping.set(true);
          assertThatThrownBy(() -> own.save("offset", "1")).hasMessageContaining("in time");
        };
    var _ = admin.move("ledger").sticky().applyAsync();
    cluster.await(stopping::get);

    cluster.cutOff(node);
    cluster.awaitMove("ledger", node);

    inStop = own -> {};
  }

  @Test
  void whatIsBeyondALimitIsRefusedAndChangesNothing() {
    start(service("ledger"));
    Map<String, String> many = new HashMap<>();
    IntStream.range(0, 21).forEach(i -> many.put("key" + i, "x"));

    assertRefused(Reason.TOO_LARGE, () -> ledger().save(many));
    assertRefused(Reason.TOO_LARGE, () -> ledger().save("k", "é".repeat(2_048)));
    assertThatThrownBy(() -> ledger().save("a b", "x")).hasMessageContaining("'a b'");
    assertThatThrownBy(() -> ledger().save("k", "\ud800")).hasMessageContaining("Unicode");
    assertThat(ledger().all()).isEmpty();

    IntStream.range(0, 100).forEach(i -> ledger().save("k", "x".repeat(4_095)));
    assertRefused(
        Reason.TOO_OFTEN, () -> IntStream.range(0, 10).forEach(i -> ledger().save("k", "x")));
    cluster.advance(Duration.ofMillis(100));
    ledger().save("k", "again");
  }

  private Resource.Builder shards(int number) {
    return service("shard").cloned(clone -> clone.globallyUnique(true).max(number).nodeMax(3));
  }

  private void deploy(Resource.Builder next) {
    cluster.nodes().forEach(node -> cluster.node(node).remove("shard"));
    cluster.advance(Duration.ofMinutes(30));
    newest.clear();
    cluster.nodes().forEach(node -> cluster.node(node).add(next.build()));
    cluster.advance(MINUTE);
  }

  @Test
  @Tag("slow")
  void eachNumberKeepsItsOwnThroughReleasesWithAnotherNumberOrKindOrWithoutTheService() {
    start(shards(3));
    newest.forEach((name, own) -> own.save("name", name));

    deploy(shards(2));
    assertThat(newest).containsOnlyKeys("shard:0", "shard:1");
    deploy(service("shard"));
    assertThat(newest.get("shard").all()).isEmpty();
    deploy(shards(3));

    assertThat(newest)
        .hasSize(3)
        .allSatisfy((name, own) -> assertThat(own.get("name")).hasValue(name));
    assertThat(admin.checkpoints("shard"))
        .extracting(one -> one.instance().orElse(-1))
        .containsExactly(-1, 0, 1, 2);
    assertThat(admin.checkpoints("shard:1")).hasSize(1);
  }

  private final class Primary implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      if (activation.fencingToken() == 0) {
        assertThatThrownBy(activation::checkpoints).hasMessageContaining("its promotion");
      }
    }

    @Override
    public void promote(Activation activation) {
      newest.put("ledger", activation.checkpoints());
    }

    @Override
    public void stop() {}
  }

  @Test
  void thoseOfAPromotableResourceFollowThePromotion() {
    start(Resource.of("ledger", Primary::new).promotable(clone -> {}).checkpoints());
    Checkpoints first = ledger();
    first.save("offset", "1");

    cluster.node(cluster.node("node1").locate("ledger").orElseThrow().node()).release("ledger");
    cluster.advance(MINUTE);

    assertRefused(Reason.ENDED, () -> first.save("offset", "2"));
    assertThat(ledger()).isNotSameAs(first);
    assertThat(ledger().get("offset")).hasValue("1");
  }

  @Test
  void thePromotionOfANumberedInstanceHasThoseOfItsNumber() {
    start(
        Resource.of("ledger", Primary::new)
            .promotable(clone -> clone.globallyUnique(true).max(2))
            .checkpoints());

    ledger().save("offset", "1");

    assertThat(admin.checkpoints())
        .extracting(one -> one.values().size())
        .containsExactlyInAnyOrder(0, 1);
  }

  @Test
  void whatHasNoSingleOwnerIsRefusedByName() {
    assertThatThrownBy(service("cache").cloned(clone -> {})::build)
        .hasMessageContainingAll("cache", "globally unique");
    assertThatThrownBy(service("db").promotable(clone -> clone.promotedMax(2))::build)
        .hasMessageContainingAll("db", "promote one");
    assertThatThrownBy(
            Resource.of("ip", new AgentDefinition("ocf:test:Agent")).checkpoints()::build)
        .hasMessageContainingAll("ip", "external agent");
  }

  @Test
  void aServiceThatDeclaresNoneIsToldHowAndHasNoDocument() {
    AtomicReference<Activation> started = new AtomicReference<>();
    start(
        Resource.whileOpen(
            "plain",
            activation -> {
              started.set(activation);
              return () -> {};
            }));

    assertThatThrownBy(started.get()::checkpoints)
        .hasMessageContainingAll("plain", "checkpoints = true");
    assertThat(admin.checkpoints()).isEmpty();
    assertThat(admin.resetCheckpoints("plain").apply().changed()).isFalse();
  }

  @Test
  void aResetIsRefusedUntilTheServicesHaveStopped() {
    start(
        service("ledger").group("books", 1), service("mailer").group("books", 2), service("other"));
    newest.values().forEach(own -> own.save("offset", "1"));

    assertThatThrownBy(admin.resetCheckpoints("books")::apply)
        .isInstanceOf(ChangeRefusedException.class)
        .hasMessageContaining("disable ledger first");
    assertThatThrownBy(admin.resetCheckpoints("legder")::apply)
        .hasMessageContaining("unknown resource legder");
    admin.disable("books").applyAndWait(MINUTE);
    admin.resetCheckpoints("books").apply();

    assertThat(admin.checkpoints()).extracting(SavedCheckpoints::resource).containsExactly("other");
    admin.enable("books").applyAndWait(MINUTE);
    assertThat(ledger().all()).isEmpty();
  }
}
