package io.pacekeeper.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Companion;
import io.pacekeeper.benchmarks.failover.Contender.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a failover of real JVMs costs the store, with a thousand services on three nodes, counted by
 * the server. Renewals of leases and closed sessions are not counted, and neither is what is
 * written for the history and the next plans, some time later.
 */
@Tag("thorough")
class TransactionsPerFailoverTest {
  private static final int SERVICES = 1000;
  private static final int SURVIVORS = Participants.COUNT - 1;

  /** What a cluster of three nodes has for anything: folders, config, term, eight for each node. */
  private static final double MAX_ZNODES = 50;

  /** A write of the DC that does not raise its election record holds only history and plans. */
  private static final Pattern LATER =
      Pattern.compile(" check,check,check(,\\w+:/pacekeeper/benchmark/(history|plans/\\w+))+$");

  /** The history, the deletion of the used plan, and a new plan for each survivor. */
  private static final int MAX_ALONE = SURVIVORS + 2;

  private static final Duration LEASE = Duration.ofSeconds(5);
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);

  @TempDir static Path folder;
  private static ServerJvm server;

  @BeforeAll
  static void startServer() throws Exception {
    server = ServerJvm.start(folder);
  }

  @AfterAll
  static void stopServer() throws Exception {
    server.close();
  }

  @Test
  void aCrashCostsOneWriteAndTwoForEachSurvivor() throws Exception {
    expect(Step.CRASH, 2 * SURVIVORS + 1);
  }

  @Test
  void aCrashOfTheDcCostsOneMore() throws Exception {
    expect(Step.CRASH_DC, 2 * SURVIVORS + 2);
  }

  @Test
  void aGracefulLeaveCostsAsMuchAsACrash() throws Exception {
    expect(Step.LEAVE, 2 * SURVIVORS + 1);
  }

  private static void expect(Step step, int most) throws Exception {
    Trial.Plan plan =
        new Trial.Plan(
            Contender.PACEKEEPER,
            SERVICES,
            step,
            LEASE,
            SESSION_TIMEOUT,
            Duration.ZERO,
            Companion.PREFERRED);
    try (Trial trial = new Trial(plan, server, folder.resolve(step.name()))) {
      Trial.Result result = trial.run();
      List<String> alone = result.transactions().stream().filter(LATER.asPredicate()).toList();
      assertThat(alone).as("history and plans").hasSizeLessThanOrEqualTo(MAX_ALONE);
      assertThat(result.transactions())
          .as(step.title())
          .isNotEmpty()
          .hasSizeLessThanOrEqualTo(most + alone.size());
      assertThat(result.transactions().get(0))
          .as("the plan is used")
          .contains("/orders/", "/leases/");
      assertThat(result.figures().get(Metric.ZNODES)).isLessThan(MAX_ZNODES);
    }
  }
}
