package io.pacekeeper.simulator.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.chaos.Chaos;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.job.SimulatedJobs;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs in random lives, and under random faults. {@link SimulatedJobs} has the rules. */
@Tag("slow")
class JobLivesTest {
  private static final Seeds SEEDS = Seeds.of(3, 60);

  private static void each(Seeds seeds, LongUnaryOperator calls) {
    long all =
        seeds.stream()
            .parallel()
            .map(seed -> {
              try {
                return calls.applyAsLong(seed);
              } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                    e
                        + "\nreplay: mvn test -pl lab/simulator -am -Dtest=JobLivesTest -Dpacekeeper.seed="
                        + seed,
                    e);
              }
            })
            .sum();
    if (!seeds.isReplay()) {
      assertThat(all).as("runs that count").isPositive();
    }
  }

  @Test
  void jobsKeepTheirRulesThroughALife() {
    each(Seeds.of(2, 10), JobLivesTest::live);
  }

  @Test
  void jobsKeepTheirRulesUnderFaults() {
    each(SEEDS, JobLivesTest::suffer);
  }

  @Test
  void runsThatOutliveTheirLeasesNeverOverlap() {
    each(Seeds.of(2, 30), JobLivesTest::outlive);
  }

  @Test
  void jobsThatMayOverlapGoOnAfterRunsThatHang() {
    each(Seeds.of(2, 30), JobLivesTest::hang);
  }

  private static long hang(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulationOptions options =
        SimulationOptions.defaults(List.of()).with(3, SimulatedResources.plain(4));
    SimulatedCluster cluster = new SimulatedCluster(options, random);
    if (SEEDS.isReplay()) {
      cluster.history().listen(System.out::println);
    }
    SimulatedJobs jobs = new SimulatedJobs(cluster, options.resourceNames(), Duration.ofSeconds(2));
    jobs.allowOverlaps();
    cluster.configure();
    cluster.startAll();
    // The faults begin around the restart, which is due 16 s after a run has begun.
    jobs.hangNextRuns();
    cluster.runFor(Duration.ofMillis(random.between(12_000, 20_000)));
    Chaos chaos = new Chaos(cluster);
    chaos.begin();
    cluster.runFor(Duration.ofSeconds(20));
    chaos.end();
    cluster.runFor(Duration.ofSeconds(70));
    jobs.hangNextRuns();
    cluster.runFor(Duration.ofSeconds(90));
    jobs.requireOnTime();
    return jobs.calls();
  }

  private static long outlive(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulationOptions options =
        (seed % 2 == 0 ? SimulationOptions.small(random) : SimulationOptions.defaults(List.of()))
            .with(3, SimulatedResources.plain(4));
    SimulatedCluster cluster = new SimulatedCluster(options, random);
    if (SEEDS.isReplay()) {
      cluster.history().listen(System.out::println);
    }
    SimulatedJobs jobs = new SimulatedJobs(cluster, options.resourceNames(), Duration.ofMinutes(5));
    cluster.configure();
    cluster.startAll();
    for (int round = 0; round < 6; round++) {
      int before = jobs.calls();
      cluster.runUntil(Duration.ofMinutes(10), () -> jobs.calls() > before);
      // Chaos alone ends its faults long before a grace is over.

      Chaos chaos = new Chaos(cluster);
      chaos.begin();
      cluster.runFor(Duration.ofMillis(1 << random.below(16)));
      chaos.end();
      List<SimulatedProcess> cutOff =
          random.chance(0.3) ? cluster.processes() : List.of(random.pick(cluster.processes()));
      Duration away = Duration.ofSeconds(random.between(10, 240));
      cutOff.forEach(
          process -> process.layer().deafen(Duration.ofSeconds(5).toNanos(), away.toNanos()));
      cluster.runFor(away);
      cluster.startAll();
    }
    cluster.runFor(Duration.ofMinutes(15));
    jobs.requireOnTime();
    return jobs.pastTheLease();
  }

  private static long live(long seed) {
    Life life = new Life(seed);
    if (SEEDS.isReplay()) {
      life.cluster.history().listen(System.out::println);
    }
    SimulatedJobs jobs =
        new SimulatedJobs(
            life.cluster,
            List.of("ledger", "mailer", "queue", "search", "writer", "consumer", "index", "job1"),
            Duration.ofSeconds(10));
    life.atEachRest(rest -> jobs.requireOnTime());
    // A job has no monitor that could be sick.
    EnumSet<RandomLife.Kind> sick = EnumSet.of(RandomLife.Kind.SICK, RandomLife.Kind.ALL_SICK);
    new RandomLife(life, seed, EnumSet.complementOf(sick)).live();
    return jobs.calls();
  }

  private static long suffer(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulationOptions options =
        seed % 2 == 0 ? SimulationOptions.USUAL : SimulationOptions.small(random);
    SimulatedCluster cluster = new SimulatedCluster(options, random);
    if (SEEDS.isReplay()) {
      cluster.history().listen(System.out::println);
    }
    SimulatedJobs jobs = new SimulatedJobs(cluster, options.resourceNames(), Duration.ofSeconds(1));
    cluster.configure();
    cluster.startAll();
    cluster.runFor(Duration.ofSeconds(3));
    Chaos chaos = new Chaos(cluster);
    chaos.begin();
    cluster.runFor(Duration.ofSeconds(40));
    chaos.end();
    // A job notices within a minute that its clock was set.
    cluster.runFor(Duration.ofSeconds(70));
    jobs.requireOnTime();
    return jobs.madeUp();
  }
}
