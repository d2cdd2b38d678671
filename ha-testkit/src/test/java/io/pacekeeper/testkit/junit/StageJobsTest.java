package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.waiting.Waits;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The run of a job that returns a stage ends only with that stage. */
@Isolated
class StageJobsTest {
  @AutoClose private final StageCluster nodes = new StageCluster();
  @AutoClose private final Warnings warnings = new Warnings();
  private final CompletableFuture<Boolean> never = new CompletableFuture<>();

  enum Fault {
    LEAVE,
    OUTAGE
  }

  /** Its first run does the given work, and later runs take a second. */
  public class Export {
    private final Function<JobRun, CompletionStage<?>> first;

    Export(Function<JobRun, CompletionStage<?>> first) {
      this.first = first;
    }

    @HaJob(value = "export", fixedRate = "1min")
    public CompletionStage<?> export(JobRun run) {
      return nodes.attempt() ? first.apply(run) : inAPool(run, 1).toFuture();
    }
  }

  public class Limited {
    @HaJob(value = "export", fixedRate = "1min", timeout = "30s")
    public CompletionStage<?> export() {
      nodes.attempt();
      return never;
    }
  }

  /** Work that goes on if its subscription is cancelled. */
  private Mono<Boolean> inAPool(JobRun run, int seconds) {
    return work(run, seconds, false);
  }

  private Mono<Boolean> work(JobRun run, int seconds, boolean cancellable) {
    return Mono.create(sink -> {
      StageCluster.Copy work = nodes.open();
      if (cancellable) {
        sink.onCancel(work::close);
      }
      Runnable end =
          () -> {
            work.close();
            sink.success(true);
          };
      var _ = run.activation().timer().schedule(ofSeconds(seconds), end);
    });
  }

  /** Takes ten minutes, and never asks whether it should end. */
  private CompletableFuture<?> longFlux(JobRun run) {
    return Flux.range(0, 60).concatMap(item -> work(run, 10, true)).then().toFuture();
  }

  private String start(Function<JobRun, CompletionStage<?>> first) {
    return nodes.start(node -> Job.annotated(new Export(first)).forEach(node::resource));
  }

  private void suffer(Fault fault, String node) {
    nodes.pass(8);
    if (fault == Fault.LEAVE) {
      nodes.leave(node);
    } else {
      nodes.outage(190);
    }
    nodes.pass(240);
  }

  private void assertNoOverlapAfter(int halts) {
    assertThat(nodes.mostCopies()).as("runs at the same time").isEqualTo(1);
    assertThat(nodes.attempts).as("the job goes on").hasSizeGreaterThan(1);
    assertThat(nodes.halts).hasSize(halts);
  }

  private JobStatus.Run lastRun() {
    return JobStatus.of(nodes.cluster.admin().checkpoints("export").get(0).values())
        .map(JobStatus::last)
        .orElseThrow();
  }

  @ParameterizedTest(name = "with a timeout: {0}")
  @ValueSource(booleans = {false, true})
  void theStatusNamesAStageThatNeverCompletesAndAdvisesNoPause(boolean limited) {
    Object job = limited ? new Limited() : new Export(run -> never);
    String home = nodes.start(node -> Job.annotated(job).forEach(node::resource));

    nodes.cluster.advance(ofMinutes(7));

    assertThat(nodes.cluster.node(home).status().warnings())
        .singleElement()
        .asString()
        .contains("it waits for the stage of", "pk fence node " + home, "run.onCancel")
        .doesNotContain("pk job pause");
  }

  @Test
  void aRunSucceedsWhenItsStageHas() {
    start(run -> inAPool(run, 30).toFuture());

    nodes.pass(25);
    assertThat(lastRun().result()).isEqualTo(Result.RUNNING);
    nodes.pass(10);

    assertThat(lastRun().result()).isEqualTo(Result.SUCCEEDED);
  }

  @Test
  void aRunFailsWithTheExceptionOfItsStage() {
    start(run ->
        inAPool(run, 5)
            .then(Mono.error(new IOException("no route")))
            .toFuture()
            .thenApply(same -> same));

    nodes.pass(10);

    assertThat(lastRun().result()).isEqualTo(Result.FAILED);
    assertThat(lastRun().toString()).contains("no route").doesNotContain("CompletionException");
  }

  @Test
  void aStandbyWaitsForWorkInAPool() {
    String first = start(run -> inAPool(run, 90).toFuture());
    nodes.pass(8);

    nodes.standby(first);
    nodes.pass(240);

    assertNoOverlapAfter(0);
  }

  @Test
  void aNodeThatLeavesBeforeSuchWorkEndsIsHaltedAndNamesTheMethod() {
    suffer(Fault.LEAVE, start(run -> inAPool(run, 90).toFuture()));

    assertNoOverlapAfter(1);
    assertThat(nodes.halts.get(0))
        .endsWith("the run of export is at the stage of " + Export.class.getName() + ".export");
  }

  @ParameterizedTest
  @EnumSource
  void aLongFluxWithoutACheckHaltsItsJvm(Fault fault) {
    suffer(fault, start(this::longFlux));

    assertNoOverlapAfter(1);
  }

  @ParameterizedTest
  @EnumSource
  void aFluxThatChecksBetweenItsItemsHaltsNothing(Fault fault) {
    Function<JobRun, CompletionStage<?>> checking =
        run ->
            Flux.range(0, 60)
                .concatMap(item -> {
                  run.throwIfAskedToEnd();
                  return inAPool(run, 4);
                })
                .then()
                .toFuture();

    suffer(fault, start(checking));

    assertNoOverlapAfter(0);
  }

  @ParameterizedTest
  @EnumSource
  void aFluxThatCancelsItselfInOnCancelHaltsNothing(Fault fault) {
    Function<JobRun, CompletionStage<?>> cancelling =
        run -> {
          CompletableFuture<?> stage = longFlux(run);
          run.onCancel(() -> stage.cancel(true));
          return stage;
        };

    suffer(fault, start(cancelling));

    assertNoOverlapAfter(0);
  }

  @Test
  void aStageThatNeverCompletesAllowsNoFurtherRunDespiteATimeout() {
    nodes.start(node -> Job.annotated(new Limited()).forEach(node::resource));

    nodes.pass(900);

    assertThat(nodes.attempts).hasSize(1);
    assertThat(never).isNotDone();
    assertThat(nodes.halts).isEmpty();
    assertThat(warnings.containing("the stage of " + Limited.class.getName() + ".export"))
        .isNotEmpty();
  }

  @Test
  void anInterruptThatEndsGetInARunIsNamedInAWarning() {
    Job.Body body =
        run -> {
          nodes.attempt();
          Waits.afterTheInterrupt(run.activation().timer(), ofMinutes(1), Waits::forAFuture);
        };
    nodes.start(node ->
        node.resource(Job.fixedRate("export", ofMinutes(10), body).timeout(ofSeconds(5)).build()));

    nodes.pass(10);

    assertThat(warnings.containing("waited for a future"))
        .singleElement()
        .asString()
        .contains("the run was interrupted while com.example.waiting.Waits.forAFuture", "join()");
  }
}
