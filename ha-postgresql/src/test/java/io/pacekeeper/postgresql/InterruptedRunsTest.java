package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.postgresql.InterruptedBilling.Answer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A billing job is interrupted in the middle of its first attempt, and the database counts its
 * charges. Any 48 seeds in a row draw each answer to each event, with and without {@code
 * exactlyOnce}. {@code -Dpacekeeper.from} and {@code -Dpacekeeper.histories} choose the seeds.
 */
class InterruptedRunsTest extends OnPostgres {
  private static final Duration DAY = Duration.ofDays(1);

  private enum Event {
    TIMEOUT,
    MOVE,
    SHUTDOWN,
    FAILED_SERVICE
  }

  private record Draw(
      int seed,
      Answer answer,
      Event event,
      boolean exactlyOnce,
      boolean budget,
      boolean repeats,
      int stuckAt) {
    static Draw of(int seed) {
      Random random = new Random(new Random(seed).nextLong());
      Answer answer = List.of(Answer.values()).get(seed % 6);
      // A transaction does not cover the threads of a stage, so that combination is refused.
      boolean exactlyOnce = seed / 24 % 2 == 0 && answer != Answer.RETURNS_A_STAGE;
      return new Draw(
          seed,
          answer,
          List.of(Event.values()).get(seed / 6 % 4),
          exactlyOnce,
          random.nextInt(3) == 0,
          random.nextBoolean(),
          random.nextInt(InterruptedBilling.CUSTOMERS));
    }

    boolean maySucceedWithAPart() {
      return budget && !exactlyOnce && event == Event.TIMEOUT;
    }
  }

  private final List<ClusterEvent.JobFailed> heard = new CopyOnWriteArrayList<>();
  private final List<Boolean> startsBesideARun = new CopyOnWriteArrayList<>();

  static Stream<Draw> draws() {
    int from = Integer.getInteger("pacekeeper.from", 0);
    return IntStream.range(from, from + Integer.getInteger("pacekeeper.histories", 48))
        .mapToObj(Draw::of);
  }

  @ParameterizedTest
  @MethodSource("draws")
  void noRunSucceedsWithHalfOfItsWorkAndNoChargeIsCommittedTwice(Draw draw) throws SQLException {
    heard.clear();
    startsBesideARun.clear();
    sql("create table charge (customer integer, attempt integer)");
    var billing = new InterruptedBilling(url, draw.answer, draw.stuckAt, draw.exactlyOnce);
    HaNode home = join("a", draw, billing);
    soon().until(billing::isStuck);
    HaNode other = join("b", draw, billing);

    switch (draw.event) {
      case TIMEOUT -> {}
      case MOVE -> other.admin().standby("a").apply();
      case SHUTDOWN -> home.close();
      case FAILED_SERVICE -> home.activation("ledger").orElseThrow().failed("planted");
    }

    List<JobLedger.Entry> attempts = awaitLastAttempt(other);
    JobLedger.Entry last = attempts.getFirst();
    boolean succeeded = last.result() == Result.SUCCEEDED;
    assertThat(startsBesideARun).doesNotContain(true);
    if (!draw.maySucceedWithAPart()) {
      assertThat(attempts.getLast().result())
          .isEqualTo(draw.event == Event.TIMEOUT ? Result.FAILED : Result.INTERRUPTED);
      if (succeeded) {
        assertThat(sql("select customer from charge where attempt = " + last.attempt()))
            .hasSize(InterruptedBilling.CUSTOMERS);
      }
    }
    if (draw.exactlyOnce) {
      assertThat(sql("select customer from charge"))
          .doesNotHaveDuplicates()
          .hasSize(succeeded ? InterruptedBilling.CUSTOMERS : 0);
    }
    soon().until(() -> heard.size() == (succeeded ? 0 : 1));
  }

  private HaNode join(String name, Draw draw, InterruptedBilling billing) {
    Resource ledger =
        Resource.whileOpen(
                "ledger",
                _ -> {
                  startsBesideARun.add(billing.isAtWork());
                  return draw.event == Event.FAILED_SERVICE ? billing::wake : () -> {};
                })
            .build();
    Job job =
        (draw.budget
                ? Job.fixedDelay("billing", DAY, billing)
                : Job.fixedRate("billing", DAY, billing))
            .exactlyOnce(draw.exactlyOnce)
            .repeatInterrupted(draw.repeats)
            .retries(draw.repeats ? 1 : 0)
            .retryDelay(Duration.ZERO)
            .stopTimeout(draw.event == Event.FAILED_SERVICE ? WAIT : Duration.ZERO)
            .timeout(draw.event == Event.TIMEOUT ? Duration.ofSeconds(1) : DAY)
            .resource(it -> it.jobOf("ledger").colocate("ledger", Score.INFINITY).after("ledger"));
    HaNode node = closing(node(url, name).resource(ledger).resource(job.build()).build());
    node.addListener(event -> {
      if (event instanceof ClusterEvent.JobFailed failed) {
        heard.add(failed);
      }
    });
    node.join();
    return node;
  }

  /** Returns all attempts, newest first. */
  private static List<JobLedger.Entry> awaitLastAttempt(HaNode node) {
    var saved =
        soon()
            .until(
                () -> node.admin().checkpoints("billing").getFirst(),
                read ->
                    JobStatus.of(read.values())
                        .filter(status -> !status.isRunning() && status.retryAt() == null)
                        .isPresent());
    return JobLedger.of(saved).orElseThrow().runs();
  }
}
