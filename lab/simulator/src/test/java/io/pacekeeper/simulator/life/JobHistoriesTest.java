package io.pacekeeper.simulator.life;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class JobHistoriesTest {
  private static final Seeds SEEDS = Seeds.of(1, 6);

  private final Logger logger = (Logger) LoggerFactory.getLogger(Job.class);
  private volatile List<JobAccount> jobs = List.of();

  private final AppenderBase<ILoggingEvent> log =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          Object[] values = line.getArgumentArray();
          List<Instant> times =
              Stream.of(values).filter(Instant.class::isInstance).map(Instant.class::cast).toList();
          jobs.stream()
              .filter(job -> job.id.equals(values[0]))
              .forEach(job -> job.logged(line.getMessage(), times));
        }
      };

  @BeforeEach
  void listen() {
    log.start();
    logger.setLevel(Level.INFO);
    logger.setAdditive(SEEDS.isReplay());
    logger.addAppender(log);
  }

  @AfterEach
  void restoreTheLog() {
    logger.detachAppender(log);
    logger.setAdditive(true);
    logger.setLevel(null);
  }

  @Test
  void eachDueTimeIsCompletedOnceOrSkippedOrReported() {
    Map<String, Integer> fates = new TreeMap<>();
    for (long seed : SEEDS.stream().toArray()) {
      try (JobHistory history = new JobHistory(seed)) {
        jobs = history.jobs;
        history.live().forEach(fate -> fates.merge(fate, 1, Integer::sum));
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(
            "replay: mvn -q test -Pthorough -pl lab/simulator -am -Dtest=JobHistoriesTest -Dsurefire.failIfNoSpecifiedTests=false -Dpacekeeper.seed="
                + seed
                + "\n"
                + e,
            e);
      }
    }
    System.out.println("due times: " + fates);
    assertThat(fates).containsKey("completed");
  }
}
