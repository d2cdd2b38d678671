package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service fails during a run of the job in its class, which would take 55 s. */
class RunsOfAFailedServiceTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<String> events = new CopyOnWriteArrayList<>();
  private volatile int secondsToEnd = 3;
  private volatile String home = "";

  public class Statements {
    @HaJob(value = "statement", fixedRate = "24h")
    public void write(JobRun run) throws InterruptedException {
      home = Objects.requireNonNull(TurnThreads.current()).node();
      ServiceTimer timer = run.activation().timer();
      try {
        timer.pause(ofSeconds(55));
      } catch (InterruptedException e) {
        events.add("interrupt");
        workDespiteInterrupts(timer);
      }
      events.add("return");
    }

    private void workDespiteInterrupts(ServiceTimer timer) {
      for (int second = 0; second < secondsToEnd; second++) {
        try {
          timer.pause(ofSeconds(1));
        } catch (InterruptedException ignored) {
          // As in a call of JDBC.
        }
      }
    }
  }

  @HaResource("ledger")
  public class Ledger extends Statements {
    @Start
    public void start(Activation activation) {
      events.add("begin");
    }

    @Stop
    public void stop(Activation activation) {}

    @Monitor(interval = "1s")
    public void check(Activation activation) {}
  }

  @HaResource(value = "ledger", group = "books", groupPosition = 1)
  public class Grouped extends Ledger {}

  @Clone(max = 1)
  public class Cloned extends Ledger {}

  @Shards(1)
  public class Sharded extends Ledger {}

  public class Overlapping extends Ledger {
    @HaJob(value = "statement", fixedRate = "24h", mayOverlap = true)
    @Override
    public void write(JobRun run) throws InterruptedException {
      super.write(run);
    }
  }

  @HaResource("ledger")
  @Promotable
  public class Replicated extends Statements {
    @Start
    public void start() {}

    @Stop
    public void stop() {}

    @Promote
    public void promote() {
      events.add("begin");
    }

    @Demote
    public void demote() {}

    @Monitor(interval = "1s", role = Role.PROMOTED, onFail = OnFail.DEMOTE)
    public void check() {}
  }

  private void startARun(String kind) {
    Supplier<Object> service =
        switch (kind) {
          case "group" -> Grouped::new;
          case "clone" -> Cloned::new;
          case "primary" -> Replicated::new;
          case "shards" -> Sharded::new;
          case "budget" -> WithABudget::new;
          case "mayOverlap" -> Overlapping::new;
          default -> Ledger::new;
        };
    cluster.start(node -> node.resource(service.get()));
    cluster.await(() -> !home.isEmpty());
    events.clear();
  }

  private List<Result> results() {
    return JobLedger.of(cluster.admin().checkpoints("statement").getFirst())
        .orElseThrow()
        .runs()
        .stream()
        .map(JobLedger.Entry::result)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "group", "clone", "primary"})
  void theRunIsInterruptedAndEndsBeforeTheServiceBeginsAgain(String kind) {
    startARun(kind);

    cluster.failMonitor("ledger", home);
    cluster.advance(ofSeconds(15));

    assertThat(events).containsExactly("interrupt", "return", "begin");
    assertThat(results()).containsExactly(Result.INTERRUPTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shards", "mayOverlap"})
  void aShardOrAJobThatMayOverlapDoesNotWait(String kind) {
    startARun(kind);

    cluster.failMonitor("ledger", home);
    cluster.advance(ofSeconds(15));

    assertThat(events).containsExactly("begin");
    cluster.advance(ofMinutes(1));
  }

  public class WithABudget extends Ledger {
    @HaJob(value = "statement", fixedDelay = "24h", timeout = "1s")
    @Override
    public void write(JobRun run) throws InterruptedException {
      super.write(run);
      super.write(run);
    }
  }

  @Test
  void aRunThatHasGoneOnAfterItsTimeoutIsInterruptedAgain() {
    secondsToEnd = 0;
    startARun("budget");
    cluster.advance(ofSeconds(5));
    events.clear();

    cluster.failMonitor("ledger", home);
    cluster.advance(ofSeconds(3));

    assertThat(events).containsExactly("interrupt", "return", "begin");
  }

  @Test
  void aPlannedMoveWaitsForTheRun() {
    startARun("single");

    cluster.admin().standby(home).apply();
    cluster.advance(ofMinutes(1));

    assertThat(events).containsExactly("return", "begin");
    assertThat(results()).containsExactly(Result.SUCCEEDED);
  }

  @Test
  void aRunThatOutlastsTheStopHaltsTheJvmAndIsNamed() {
    secondsToEnd = 600;
    startARun("single");

    cluster.failMonitor("ledger", home);
    cluster.advance(ofSeconds(15));

    assertThat(events).containsExactly("interrupt");
    assertThatThrownBy(() -> cluster.advance(ofSeconds(30)))
        .hasMessageContainingAll(home + " would have halted its JVM", "the stop of ledger");
  }
}
