package io.pacekeeper.simulator.life;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Bad hours of billing jobs. {@link DueTimeJudge} has the rules.
 *
 * <p>The histories have {@code exactlyOnce}, changed schedules, promotions that lose commits, and
 * an administrator who follows the status.
 */
@Tag("slow")
class BillingHistoriesTest {
  private static final Seeds SEEDS = Seeds.of(1, 5);
  private static final int EVENTS = 16;

  @Test
  void noDueTimeVanishesAndNoneIsBilledTwice() {
    Multiset<String> fates = HashMultiset.create();
    for (long seed : SEEDS.stream().toArray()) {
      try {
        fates.addAll(live(seed));
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(
            "replay: mvn test -pl lab/simulator -am -Dtest=BillingHistoriesTest -Dpacekeeper.seed="
                + seed
                + "\n"
                + e,
            e);
      }
    }
    System.out.println("due times: " + fates);
    assertThat(fates).contains("billed");
  }

  private static List<String> live(long seed) {
    SeededRandom random = new SeededRandom(seed);
    BillingCluster shop = new BillingCluster(seed, schedule(random));
    if (SEEDS.isReplay()) {
      shop.cluster.history().listen(System.out::println);
    }
    for (int i = 0; i < EVENTS; i++) {
      happen(shop, random);
      pass(shop, random);
    }
    Instant until = shop.cluster.wall();
    for (int minutes = 0; fates(shop, until).contains("owed"); minutes++) {
      assertThat(minutes).as("minutes of following %s", shop.status().warnings()).isLessThan(180);
      shop.cluster.startAll();
      shop.cluster.runFor(ofMinutes(1));
      shop.followTheStatus();
    }
    return fates(shop, until);
  }

  private static void happen(BillingCluster shop, SeededRandom random) {
    SimulatedCluster cluster = shop.cluster;
    switch (random.below(9)) {
      case 0, 1 -> {
        cluster.nodes().forEach(SimulatedNode::kill);
        cluster.runFor(ofSeconds(random.between(5, 900)));
        shop.schedule = random.chance(0.7) ? schedule(random) : shop.schedule;
      }
      case 2 -> {
        shop.schedule = schedule(random);
        random.pick(cluster.nodes()).leave();
        cluster.runFor(ofSeconds(30));
      }
      case 3 -> {
        long away = ofSeconds(random.between(5, 400)).toNanos();
        cluster.processes().forEach(one -> one.layer().breakConnection(0, 0, 0, away));
        cluster.runFor(Duration.ofNanos(away));
      }
      case 4, 5 ->
          shop.lose(
              () -> {
                shop.followTheStatus();
                pass(shop, random);
              },
              random.chance(0.7));
      case 6 -> shop.command(AskNodes.cleanup(null, null));
      default -> shop.followTheStatus();
    }
  }

  private static void pass(BillingCluster shop, SeededRandom random) {
    shop.cluster.startAll();
    shop.cluster.runFor(ofSeconds(random.between(30, 240)));
  }

  private static DueTimeJudge.Minutes schedule(SeededRandom random) {
    int step = random.pick(List.of(1, 2, 3, 5, 10));
    return new DueTimeJudge.Minutes(random.below(step), step);
  }

  private static List<String> fates(BillingCluster shop, Instant until) {
    return shop.judges.values().stream().flatMap(one -> one.fates(until).stream()).toList();
  }
}
