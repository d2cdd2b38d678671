package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Measures the recipe with PAF and then Patroni under the same faults, and prints Markdown.
 *
 * <p>Both run on three hosts in namespaces, and use ZooKeeper. The client writes every 50 ms, and
 * all its pauses of over 0.5 s are added up. A server or host fails halfway between two checks;
 * {@code -Dpacekeeper.rounds=3} spreads three rounds over that time. A step by hand is the repair
 * of a host that is not a standby again after 60 s. A lost host is switched on as soon as its
 * successor confirms writes, and the time until it is a standby counts from then.
 *
 * <p>Pacekeeper has the defaults, the recipe with its peers, and a fencing device that acts at
 * once. It checks the primary every 2 s, and gives a host up 2 s after its lease of 20 s. A standby
 * tries to connect every 200 ms, and the client connects to the address.
 *
 * <p>Patroni has the defaults, and {@code synchronous_mode: true}. It checks the primary every 10 s
 * ({@code loop_wait}), and gives a host up after 30 s ({@code ttl}). A standby tries to connect
 * every 5 s, and the client connects to all three hosts.
 */
@Tag("thorough")
@Isolated
@EnabledIfSystemProperty(named = "pacekeeper.patroni", matches = "true")
class PatroniComparisonTest {
  private static final int ROUNDS = Integer.getInteger("pacekeeper.rounds", 1);

  /** A former primary that is no standby after this time is repaired by hand. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** Patroni's standby can miss a switchover until its next check, so one would not be typical. */
  private static final List<Fault> ROUND =
      List.of(
          Fault.SWITCHOVER,
          Fault.SWITCHOVER,
          Fault.SWITCHOVER,
          Fault.KILLED_SERVER,
          Fault.LOST_HOST);

  private enum Fault {
    SWITCHOVER,
    KILLED_SERVER,
    LOST_HOST
  }

  private record Result(Fault fault, Duration pause, Duration untilStandby, int lost, int steps) {}

  @Test
  @Timeout(1800)
  void noConfirmedWriteIsLost(@TempDir Path first, @TempDir Path second) throws Exception {
    List<Result> ours;
    List<Result> theirs;
    try (HostLab lab = new HostLab(first, PafCluster.AGENT, PatroniCluster.PROGRAM)) {
      ours = measure(new PafCluster(lab));
    }
    try (HostLab lab = new HostLab(second)) {
      theirs = measure(new PatroniCluster(lab));
    }

    String patroni =
        HostLab.shell(PatroniCluster.PROGRAM + " --version").replace("patroni", "Patroni");
    System.out.println(
        "| fault | manager | seconds without writes | seconds until a standby again | lost writes | steps by hand |");
    System.out.println("|---|---|---|---|---|---|");
    for (Fault fault : Fault.values()) {
      printRow(fault, "Pacekeeper with PAF", ours);
      printRow(fault, patroni, theirs);
    }
    assertThat(ours).allMatch(result -> result.lost() == 0 && result.steps() == 0);
  }

  private static List<Result> measure(PostgresCluster cluster) throws Exception {
    List<Result> results = new ArrayList<>();
    try (NumberWriter client = cluster.start()) {
      cluster.awaitWrites(client);
      for (int round = 0; round < ROUNDS; round++) {
        for (Fault fault : ROUND) {
          results.add(survive(cluster, client, fault, round));
        }
      }
    }
    return results;
  }

  private static Result survive(
      PostgresCluster cluster, NumberWriter client, Fault fault, int round) throws Exception {
    String primary = cluster.primary();
    int lostBefore = cluster.lost(client).size();
    if (fault != Fault.SWITCHOVER) {
      // The rounds spread evenly between two checks, so that luck does not decide. One is halfway.
      Duration delay =
          cluster.awaitCheck(primary).multipliedBy(2L * round + 1).dividedBy(2L * ROUNDS);
      await().pollDelay(delay).atMost(HostLab.TIMEOUT).until(cluster::primary, primary::equals);
    }
    Duration before = client.pauses();

    switch (fault) {
      case SWITCHOVER -> cluster.switchOver(cluster.standbys().get(0));
      case KILLED_SERVER -> cluster.killServer(primary);
      case LOST_HOST -> cluster.cutPower(primary);
    }

    cluster.awaitWrites(client);
    long writing = System.nanoTime();
    if (fault == Fault.LOST_HOST) {
      cluster.boot(primary);
    }
    int steps = 0;
    try {
      await()
          .atMost(PATIENCE)
          .pollInterval(PostgresCluster.POLL)
          .ignoreExceptions()
          .until(cluster::standbys, standbys -> standbys.size() == 2);
    } catch (ConditionTimeoutException notByItself) {
      steps++;
      cluster.repair(primary);
      cluster.lab.eventually(PostgresCluster.POLL, () -> assertThat(cluster.standbys()).hasSize(2));
    }
    Duration untilStandby = Duration.ofNanos(System.nanoTime() - writing);
    cluster.awaitWhole();
    cluster.awaitWrites(client);
    Result result =
        new Result(
            fault,
            client.pauses().minus(before),
            untilStandby,
            cluster.lost(client).size() - lostBefore,
            steps);
    System.out.println(cluster.getClass().getSimpleName() + ": " + result);
    return result;
  }

  /** Prints each pause, all lost writes, and the most steps that one fault needed. */
  private static void printRow(Fault fault, String manager, List<Result> all) {
    List<Result> rounds = all.stream().filter(result -> result.fault() == fault).toList();
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | %s | %s | %d | %d |%n",
        fault.name().toLowerCase(Locale.ROOT).replace('_', ' '),
        manager,
        seconds(rounds.stream().map(Result::pause)),
        fault == Fault.LOST_HOST ? seconds(rounds.stream().map(Result::untilStandby)) : "",
        rounds.stream().mapToInt(Result::lost).sum(),
        rounds.stream().mapToInt(Result::steps).max().orElseThrow());
  }

  private static String seconds(Stream<Duration> times) {
    return times
        .sorted()
        .map(time -> String.format(Locale.ROOT, "%.1f", time.toMillis() / 1e3))
        .collect(Collectors.joining(", "));
  }
}
