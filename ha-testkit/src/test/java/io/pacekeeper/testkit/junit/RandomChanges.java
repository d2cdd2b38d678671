package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ClusterEvent.ResourcesMoved;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.document.MoveEntry;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.Diary.Kind;
import io.pacekeeper.testkit.junit.Diary.Verb;
import io.pacekeeper.testkit.junit.Diary.Wish;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets two people move, drain, disable and enable as a seed draws it, while starts and stops fail
 * and nodes are lost. The group shop has the members database and web, and reports has to run with
 * web. The services ledger and mail are independent, and ledger prefers node1.
 */
final class RandomChanges implements AutoCloseable {
  static final List<String> SHOP = List.of("database", "web", "reports");
  static final List<String> SERVICES = List.of("database", "web", "reports", "ledger", "mail");

  private static final List<String> SUBJECTS = List.of("shop", "web", "reports", "ledger", "mail");
  private static final List<String> NODES = List.of("node1", "node2", "node3");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int STEPS = 14;

  /** An event, and when it was published. */
  record Told(Instant at, ResourcesMoved event) {}

  /**
   * How a change of the Java API has ended.
   *
   * @param wish the request that it has made or ended
   * @param ends whether it has ended that request
   * @param outcome what it has returned, or null if it has thrown {@code thrown}
   * @param ranBefore where the services ran when it began
   * @param running where the services ran when it ended
   */
  record Result(
      Wish wish,
      boolean ends,
      Instant begun,
      Instant at,
      Change.@Nullable Outcome outcome,
      @Nullable Throwable thrown,
      Map<String, String> ranBefore,
      Map<String, String> running) {
    String words() {
      return outcome != null ? String.join("\n", outcome.messages()) : String.valueOf(thrown);
    }
  }

  private final MemoryWorld world = new MemoryWorld(Duration.ofSeconds(30));
  private final TestCluster cluster = new TestCluster(NODES.size(), world);

  final Diary diary = new Diary(() -> world.clock().now().wall());
  final List<Told> events = new CopyOnWriteArrayList<>();
  final List<Result> results = new CopyOnWriteArrayList<>();

  /** The moves in the history, each with its time. */
  final Map<MoveEntry, Instant> entries = new LinkedHashMap<>();

  private final Random random;
  private final Duration lease;
  private final Duration startTime;
  private final Set<List<String>> failingStarts = ConcurrentHashMap.newKeySet();
  private final Set<String> failingStops = ConcurrentHashMap.newKeySet();
  private final Set<String> down = new TreeSet<>();

  RandomChanges(long seed) {
    random = new Random(new Random(seed).nextLong());
    // One lease ends before the session, and the other after it.
    lease = Duration.ofSeconds(random.nextBoolean() ? 5 : 20);
    startTime = Duration.ofMillis(random.nextBoolean() ? 0 : 400);
  }

  /** Returns the services that have to run on the same node as a service or group. */
  static List<String> family(String subject) {
    return subject.equals("shop") || SHOP.contains(subject) ? SHOP : List.of(subject);
  }

  /** Returns the services that cannot run while a service or group is disabled. */
  static List<String> needing(String subject) {
    List<String> family = family(subject);
    return family.subList(Math.max(0, family.indexOf(subject)), family.size());
  }

  void play() {
    cluster.start(this::configure);
    pass(Duration.ofSeconds(10));
    for (int step = 0; step < STEPS; step++) {
      breakOrRepair();
      act();
      pass(Duration.ofMillis(pick(List.of(100, 3_000, 15_000, 40_000))));
      readHistory();
    }
    pass(Duration.ofSeconds(40));
    readHistory();
  }

  private void configure(NodeBuilder<?> node) {
    node.lease(lease);
    node.resource(service("database").group("shop", 1).build());
    node.resource(service("web").group("shop", 2).build());
    node.resource(service("reports").colocate("web", Score.INFINITY).after("web").build());
    node.resource(service("ledger").prefers("node1", 1000).build());
    node.resource(service("mail").build());
    node.listener(event -> {
      if (event instanceof ResourcesMoved moved) {
        events.add(new Told(diary.now(), moved));
        diary.remark("  told " + moved.cause() + ": " + moved.describe());
      }
    });
  }

  private Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          String node = Objects.requireNonNull(TurnThreads.current()).node();
          if (startTime.isPositive()) {
            activation.timer().pause(startTime);
          }
          if (failingStarts.contains(List.of(id, node))) {
            diary.add(Kind.START_FAILED, id, node);
            throw new IOException("no disk");
          }
          diary.add(Kind.STARTED, id, node);
          return () -> stop(id, node);
        });
  }

  private void stop(String id, String node) throws IOException {
    if (failingStops.remove(id)) {
      diary.add(Kind.STOP_FAILED, id, node);
      throw new IOException("stuck");
    }
    diary.add(Kind.STOPPED, id, node);
  }

  private void breakOrRepair() {
    switch (random.nextInt(8)) {
      case 0, 1, 2 -> failingStarts.add(List.of(pick(SERVICES), pick(NODES)));
      case 3 -> failingStarts.clear();
      case 4 -> failingStops.add(pick(SERVICES));
      default -> {}
    }
    for (String node : List.copyOf(down)) {
      if (down.size() > 1 || random.nextBoolean()) {
        diary.add(Kind.RESTARTED, "", node);
        down.remove(node);
        surviveHalts(() -> cluster.restart(node));
      }
    }
  }

  private void act() {
    String by = pick(List.of("ann", "bob"));
    switch (random.nextInt(10)) {
      case 0, 1, 2, 3 -> move(by);
      case 4, 5, 6 -> toggle(Verb.STANDBY, by);
      case 7, 8 -> toggle(Verb.DISABLE, by);
      default -> crash();
    }
  }

  private void move(String by) {
    Wish wish = wish(Verb.MOVE, pick(SUBJECTS), pick(NODES), by, Instant.MAX);
    apply(cluster.admin().as(by).move(wish.subject, wish.node), wish, false);
    wish.until = diary.now();
    wish.endedBy = by;
  }

  /** Ends a standby or a disable that is in force, or else makes one. */
  private void toggle(Verb verb, String by) {
    ClusterAdmin admin = cluster.admin().as(by);
    boolean standby = verb == Verb.STANDBY;
    List<Wish> open =
        diary.wishes.stream()
            .filter(one -> one.verb == verb && one.until.isAfter(diary.now().plusSeconds(1)))
            .toList();
    String subject = standby ? "" : pick(SUBJECTS);
    String node = standby ? pick(NODES) : "";
    boolean taken =
        open.stream()
            .anyMatch(one -> one.node.equals(node) && family(one.subject).equals(family(subject)));
    if (taken || (!open.isEmpty() && random.nextInt(3) > 0)) {
      Wish wish = pick(open);
      // The end is stored a moment after it was asked for.
      wish.until = diary.now().plusSeconds(1);
      wish.endedBy = by;
      Change.Release end = standby ? admin.endStandby(wish.node) : admin.enable(wish.subject);
      apply(end.ofEverybody(), wish, true);
      return;
    }
    Change.Hold hold = standby ? admin.standby(node) : admin.disable(subject);
    Instant until = Instant.MAX;
    if (random.nextInt(3) == 0) {
      hold = hold.lasting(Duration.ofSeconds(50));
      until = diary.now().plusSeconds(51);
    }
    apply(hold, wish(verb, subject, node, by, until), false);
  }

  private Wish wish(Verb verb, String subject, String node, String by, Instant until) {
    Wish wish = new Wish(verb, subject, node, by, diary.now(), until);
    diary.wishes.add(wish);
    return wish;
  }

  private void apply(Change change, Wish wish, boolean ends) {
    Instant begun = diary.now();
    Map<String, String> before = diary.running();
    diary.remark(
        "%s: %s%s %s %s"
            .formatted(
                ends ? wish.endedBy : wish.by,
                ends ? "end of " : "",
                wish.verb,
                wish.subject,
                wish.node));
    CompletableFuture<Result> result =
        change
            .applyAndWaitAsync(TIMEOUT)
            .handle((outcome, thrown) -> {
              Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
              Result ended =
                  new Result(
                      wish, ends, begun, diary.now(), outcome, cause, before, diary.running());
              diary.remark("  result: " + ended.words().replace("\n", " | "));
              return ended;
            })
            .toCompletableFuture();
    if (random.nextInt(8) == 0) {
      pass(Duration.ofMillis(random.nextInt(600)));
      crash();
    }
    await(result::isDone);
    results.add(result.join());
    if (!ends && result.join().thrown() instanceof ChangeRefusedException) {
      diary.wishes.remove(wish);
    }
  }

  private void crash() {
    String node = pick(NODES);
    if (down.isEmpty()) {
      cluster.crash(node);
      lost(node);
    }
  }

  private void lost(String node) {
    down.add(node);
    diary.add(Kind.LOST, "", node);
  }

  private void pass(Duration time) {
    Instant end = diary.now().plus(time);
    world.call(() -> {
      world.timeline().after(time.toNanos(), () -> {});
      return true;
    });
    await(() -> !diary.now().isBefore(end));
  }

  private void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      surviveHalts(() -> cluster.await(condition));
    }
  }

  /** The test kit reports a halt as a failure of the test. Here a halt is one more lost node. */
  private void surviveHalts(Runnable action) {
    try {
      action.run();
    } catch (AssertionError e) {
      String message = String.valueOf(e.getMessage());
      lost(
          NODES.stream()
              .filter(node -> message.startsWith(node + " would have halted its JVM"))
              .findFirst()
              .orElseThrow(() -> e));
    }
  }

  private void readHistory() {
    for (ClusterHistory.Event event : world.view().history().events()) {
      MoveEntry entry = MoveEntry.parse(event.text());
      if (entry != null) {
        entries.putIfAbsent(entry, event.at());
      }
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void close() {
    failingStops.clear();
    cluster.close();
  }
}
