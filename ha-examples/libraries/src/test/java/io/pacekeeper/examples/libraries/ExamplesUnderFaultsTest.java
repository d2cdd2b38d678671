package io.pacekeeper.examples.libraries;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.examples.libraries.WorkLog.Piece;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes all examples through six faults, on real JVMs with the defaults. Each fault ends one stay
 * of each service, and the next stay begins in another JVM or after the outage. The history runs
 * once. The tests then judge each example and fault by the {@link WorkLog}s, and print a table.
 *
 * <p>The faults include a move, also during a long call and back again, SIGTERM, {@code kill -9}
 * and an outage of the store.
 */
@Tag("thorough")
@EnabledOnOs(OS.LINUX)
class ExamplesUnderFaultsTest {
  private static final Duration OUTAGE = Duration.ofSeconds(25); // The lease is 20 s.
  private static final int BY_SIGTERM = 143;
  private static final int BY_SIGKILL = 137;

  enum Fault {
    /** A move while each example is in a call of 12 s, and Jetty also has a long poll. */
    LONG_CALL(0),
    /** A move back to the JVM that the long call has left. */
    RETURN(1),
    MOVE(2),
    SIGTERM(3),
    KILL(4),
    OUTAGE(5);

    /** The index of the stay that this fault ends. */
    final int stay;

    Fault(int stay) {
      this.stay = stay;
    }
  }

  private static final Map<Fault, Long> BEGAN = new EnumMap<>(Fault.class);
  private static final Map<Example, List<List<Piece>>> STAYS = new EnumMap<>(Example.class);
  private static final Map<Example, Set<String>> RESULTS = new EnumMap<>(Example.class);

  @AutoClose private static BusyCluster cluster;
  private static Caller customer;
  private static long killedAt;
  private static long storeReturnedAt;

  @BeforeAll
  @Timeout(600)
  static void liveThroughTheFaults() throws Exception {
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "faults");
    System.out.println("The logs of the JVMs are in " + folder);
    cluster = new BusyCluster(folder, 10_000);
    customer = new Caller(cluster::addOrder);
    Process first = cluster.start("node1");
    awaitWorkOn("node1");
    Process second = cluster.start("node2");

    try (ZooKeeperCluster client = cluster.connect()) {
      try (Socket poll = cluster.openLongPoll()) {
        beginLongCalls(folder);
        move(client, "node1", first, "node2");
      }

      begin(Fault.RETURN);
      move(client, "node2", second, "node1");

      begin(Fault.MOVE);
      move(client, "node1", first, "node2");

      begin(Fault.SIGTERM);
      terminate(second);
      awaitWorkOn("node1");
      assertThat(client.status().failures()).isEmpty();
    }

    Process third = cluster.start("node3");
    begin(Fault.KILL);
    first.destroyForcibly();
    killedAt = System.nanoTime();
    assertThat(ChildJvm.awaitEnd(first)).isEqualTo(BY_SIGKILL);
    awaitWorkOn("node3");

    Process fourth = cluster.start("node4");
    begin(Fault.OUTAGE);
    Path endless = Files.createFile(folder.resolve(BusyNode.ENDLESS));
    cluster.zooKeeper.stop();
    await("no JVM halts in the outage")
        .during(OUTAGE)
        .atMost(OUTAGE.plusSeconds(5))
        .until(() -> third.isAlive() && fourth.isAlive());
    Files.delete(endless);
    storeReturnedAt = System.nanoTime();
    cluster.zooKeeper.start();
    awaitWork(piece -> true);
    try (ZooKeeperCluster client = cluster.connect()) {
      assertThat(client.status().failures()).isEmpty();
    }

    terminate(fourth, third);
    for (Example example : Example.values()) {
      STAYS.put(example, stays(cluster.work(example)));
      RESULTS.put(example, cluster.results(example));
    }
  }

  @AfterAll
  static void endCustomer() {
    if (customer != null) {
      customer.close();
    }
  }

  private static void move(ZooKeeperCluster client, String from, Process jvm, String to)
      throws IOException {
    client.admin().standby(from).applyAndWait(BusyCluster.TIMEOUT);
    awaitWorkOn(to);
    assertThat(jvm.isAlive()).as("%s lives after the move", from).isTrue();
    client.admin().endStandby(from).applyAndWait(BusyCluster.TIMEOUT);
  }

  /** The long step is the last of Quartz's task, or the move would wait for the other steps too. */
  private static void beginLongCalls(Path folder) throws IOException {
    await()
        .atMost(BusyCluster.TIMEOUT)
        .until(() -> last(cluster.work(Example.QUARTZ)).id().endsWith("/" + (BusyNode.STEPS - 1)));
    List<File> calls =
        Stream.of(Example.values()).map(e -> BusyNode.longCallOf(e, folder)).toList();
    for (File call : calls) {
      Files.createFile(call.toPath());
    }
    await().atMost(BusyCluster.TIMEOUT).until(() -> calls.stream().noneMatch(File::exists));
    BEGAN.put(Fault.LONG_CALL, System.nanoTime());
  }

  /** Waits until a task of Quartz has just begun, so that a stop has to wait long for it. */
  private static void begin(Fault fault) {
    await()
        .atMost(BusyCluster.TIMEOUT)
        .until(() -> last(cluster.work(Example.QUARTZ)).id().endsWith("/1"));
    BEGAN.put(fault, System.nanoTime());
  }

  private static void terminate(Process... jvms) throws InterruptedException {
    Stream.of(jvms).forEach(Process::destroy);
    for (Process jvm : jvms) {
      assertThat(ChildJvm.awaitEnd(jvm)).as("the status after SIGTERM").isEqualTo(BY_SIGTERM);
    }
  }

  private static void awaitWorkOn(String node) throws IOException {
    awaitWork(piece -> piece.node().equals(node));
  }

  /** Waits until each example has done two new pieces of work. Repeated records do not count. */
  private static void awaitWork(Predicate<Piece> wanted) throws IOException {
    for (Example example : Example.values()) {
      Set<String> known = ids(cluster.work(example));
      Predicate<Piece> counts =
          wanted.and(piece -> piece.hasEnded() && !known.contains(piece.id()));
      await(example + " works")
          .atMost(BusyCluster.TIMEOUT)
          .until(() -> cluster.work(example).stream().filter(counts).count() >= 2);
    }
  }

  /** Splits the work where it changes its JVM, and where the store returns. */
  private static List<List<Piece>> stays(List<Piece> work) {
    List<List<Piece>> stays = new ArrayList<>();
    Piece previous = null;
    for (Piece piece : work) {
      if (previous == null
          || !piece.node().equals(previous.node())
          || (previous.began() < storeReturnedAt && piece.began() > storeReturnedAt)) {
        stays.add(new ArrayList<>());
      }
      last(stays).add(piece);
      previous = piece;
    }
    return stays;
  }

  static Stream<Arguments> examplesAndFaults() {
    return Stream.of(Example.values())
        .flatMap(example -> Stream.of(Fault.values()).map(fault -> Arguments.of(example, fault)));
  }

  @ParameterizedTest
  @MethodSource("examplesAndFaults")
  void noWorkOverlapsAndAnOrderlyStopLosesNothing(Example example, Fault fault) {
    List<List<Piece>> stays = STAYS.get(example);
    assertThat(stays.stream().map(stay -> stay.get(0).node()).limit(6))
        .as("the JVMs that have worked, in their order")
        .containsExactly("node1", "node2", "node1", "node2", "node1", "node3");
    List<Piece> before = stays.get(fault.stay);
    List<Piece> after = stays.get(fault.stay + 1);
    long ended = before.stream().mapToLong(piece -> endOf(piece, fault)).max().orElseThrow();
    long resumed = after.get(0).began();
    long lost = lost(example, before, after);
    long repeated = ids(after).stream().filter(ids(before)::contains).count();
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | last work ended %.2f s after the fault | pause %.2f s | lost %d of %d | repeated %d |%n",
        example,
        fault,
        (ended - BEGAN.get(fault)) / 1e9,
        (resumed - ended) / 1e9,
        lost,
        before.size(),
        repeated);

    assertThat(ended).as("the end of the old work").isLessThan(resumed);
    assertThat(BEGAN.get(fault) - ended)
        .as("the idle time before the fault")
        .isLessThan(SECONDS.toNanos(1));
    if (fault == Fault.OUTAGE) {
      assertThat(ended - BEGAN.get(fault))
          .as("the work ends within the lease")
          .isLessThan(SECONDS.toNanos(20));
    }
    if (fault == Fault.LONG_CALL) {
      assertThat(before)
          .as("a long call that the move has met, and has waited for")
          .anyMatch(piece -> isLongCall(piece) && piece.ended() > BEGAN.get(fault));
    }
    if (fault == Fault.LONG_CALL && example == Example.JETTY) {
      assertThat(lost).as("requests whose connection the stop has closed").isLessThanOrEqualTo(1);
    } else if (fault != Fault.KILL || example == Example.KAFKA || example == Example.DEBEZIUM) {
      assertThat(lost).as("lost work").isZero();
    }
    if (fault == Fault.KILL && example == Example.KAFKA) {
      assertThat(resumed - ended)
          .as("the successor does not wait 45 s for the session of the crashed consumer")
          .isLessThan(SECONDS.toNanos(30));
    }
    if (fault != Fault.KILL && example == Example.KAFKA) {
      assertThat(repeated).as("repeated records").isZero();
    }
  }

  @Test
  void aMoveAndSigtermWaitForAllStepsOfALongTask() {
    for (Fault fault : List.of(Fault.MOVE, Fault.SIGTERM)) {
      assertThat(last(STAYS.get(Example.QUARTZ).get(fault.stay)).id())
          .endsWith("/" + BusyNode.STEPS);
    }
  }

  @Test
  void aKillLosesAtMostTheRowThatH2WasAboutToWrite() {
    List<Piece> stay = STAYS.get(Example.H2).get(Fault.KILL.stay);

    assertThat(RESULTS.get(Example.H2)).containsAll(ids(stay.subList(0, stay.size() - 1)));
  }

  private static boolean isLongCall(Piece piece) {
    return piece.hasEnded() && piece.ended() - piece.began() >= BusyNode.LONG_CALL.toNanos();
  }

  private static long endOf(Piece piece, Fault fault) {
    return fault == Fault.KILL && !piece.hasEnded() ? killedAt : piece.ended();
  }

  /**
   * Counts the work that began without an effect. Of a stream, also the records that were skipped.
   */
  private static long lost(Example example, List<Piece> before, List<Piece> after) {
    Stream<String> due = ids(before).stream();
    if (example == Example.KAFKA || example == Example.DEBEZIUM) {
      long from = Long.parseLong(before.get(0).id());
      long to = Math.max(Long.parseLong(last(before).id()), Long.parseLong(after.get(0).id()));
      due = LongStream.rangeClosed(from, to).mapToObj(Long::toString);
    }
    return due.filter(id -> !RESULTS.get(example).contains(id)).count();
  }

  private static Set<String> ids(List<Piece> work) {
    return work.stream().map(Piece::id).collect(toSet());
  }

  private static <T> T last(List<T> list) {
    return list.get(list.size() - 1);
  }
}
