package io.pacekeeper.spring;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.testkit.junit.TimedStages;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.retry.interceptor.RetryInterceptorBuilder;

/** Advice calls a job for three tenants, each of which takes 30 s. */
@Tag("slow")
class JobsForEachTenantTest {
  private static final MethodInterceptor TENANTS = new ForEachTenant(3);
  private static final MethodInterceptor RETRY =
      RetryInterceptorBuilder.stateless().maxAttempts(3).build();

  /** Begins each tenant when the stage of the one before has completed. */
  private static final MethodInterceptor IN_TURN =
      call -> {
        CompletableFuture<?> all = CompletableFuture.completedFuture(true);
        for (int tenant : List.of(0, 1, 2)) {
          all =
              all.thenCompose(any ->
                  ForEachTenant.callFor(tenant, call) instanceof CompletableFuture<?> stage
                      ? stage.handle((value, failure) -> true)
                      : CompletableFuture.completedFuture(true));
        }
        return all;
      };

  @RegisterExtension final Contexts contexts = new Contexts();
  @AutoClose private final TestCluster cluster = TimedStages.cluster(2);
  private final List<Integer> billed = new CopyOnWriteArrayList<>();

  /** Has a tenant for each of its calls that is to fail. */
  private final List<Integer> failing = new CopyOnWriteArrayList<>();

  private boolean bill(Integer tenant) {
    if (failing.remove(/* element */ tenant)) {
      throw new IllegalStateException("no account");
    }
    return billed.add(tenant);
  }

  class Blocking {
    @HaJob(value = "billing", fixedRate = "24h", timeout = "${timeout}", stopTimeout = "1s")
    public void run(JobRun run) {
      Steps.blocking(run, 30);
      bill(ForEachTenant.TENANT.get());
    }
  }

  class Staged {
    @HaJob(value = "billing", fixedRate = "24h", timeout = "${timeout}", stopTimeout = "1s")
    public CompletableFuture<?> run(JobRun run) {
      int tenant = ForEachTenant.TENANT.get();
      return Steps.stage(run, 30 - tenant).thenApply(any -> bill(tenant));
    }
  }

  class Nested {
    @SuppressWarnings("FutureReturnValueIgnored") // The mistake that the test is about.
    @HaJob(value = "billing", fixedRate = "24h")
    public CompletableFuture<?> run(JobRun run) {
      int tenant = ForEachTenant.TENANT.get();
      return Steps.stage(run, 1)
          .thenApply(any -> Steps.stage(run, 30 - tenant).thenApply(later -> bill(tenant)));
    }
  }

  private String start(Object bean, String timeout, MethodInterceptor... advice) {
    contexts
        .with("timeout=" + timeout)
        .start(context ->
            context.registerBean(
                "billing", Object.class, () -> ForEachTenant.advised(bean, advice)));
    cluster.start(node -> contexts.resources().forEach(node::resource));
    String home = cluster.awaitActive("billing");
    cluster.advance(ofSeconds(1));
    return home;
  }

  private Result resultAfter(int seconds) {
    cluster.advance(ofSeconds(seconds));
    return JobStatus.of(cluster.admin().checkpoints("billing").get(0).values())
        .orElseThrow()
        .last()
        .result();
  }

  private String startInTurn(boolean staged, String timeout) {
    return staged ? start(new Staged(), timeout, IN_TURN) : start(new Blocking(), timeout, TENANTS);
  }

  @ParameterizedTest(name = "with stages: {0}")
  @ValueSource(booleans = {false, true})
  void anUndisturbedRunBillsEachTenant(boolean staged) {
    startInTurn(staged, "");

    assertThat(resultAfter(100)).isEqualTo(Result.SUCCEEDED);
    assertThat(billed).containsExactly(0, 1, 2);
  }

  @Test
  void aFailedStageInsideTheStageOfATenantFailsTheRun() {
    failing.add(1);
    start(new Nested(), "", TENANTS);

    assertThat(resultAfter(100)).isEqualTo(Result.FAILED);
  }

  @ParameterizedTest(name = "with stages: {0}")
  @ValueSource(booleans = {false, true})
  void aCallThatIsRefusedInAStopEndsTheRunEarly(boolean staged) {
    cluster.admin().standby(startInTurn(staged, "")).apply();

    assertThat(resultAfter(100)).isEqualTo(Result.INTERRUPTED);
    assertThat(billed).containsExactly(0);
  }

  @ParameterizedTest(name = "with stages: {0}")
  @ValueSource(booleans = {false, true})
  void aCallThatIsRefusedAfterTheTimeoutFailsTheRun(boolean staged) {
    startInTurn(staged, "10s");

    assertThat(resultAfter(100)).isEqualTo(Result.FAILED);
    assertThat(billed).containsExactly(0);
  }

  @Test
  void aTimeoutDuringTheLastStageFailsTheRunAlthoughNoCallIsRefused() {
    startInTurn(true, "70s");

    assertThat(resultAfter(100)).isEqualTo(Result.FAILED);
  }

  @Test
  void aTimeoutWhileTheAdviceWaitsForItsNextTenantFailsTheRun() {
    MethodInterceptor waiting =
        call -> {
          ForEachTenant.callFor(0, call);
          return new CompletableFuture<>();
        };
    start(new Staged(), "40s", waiting);

    assertThat(resultAfter(100)).isEqualTo(Result.FAILED);
  }

  @Test
  void theRunLastsUntilAllStagesAreCompleteAndFailsIfOneHas() {
    failing.add(1);
    start(
        new Staged(),
        "",
        call -> {
          TENANTS.invoke(call);
          return CompletableFuture.completedFuture(true);
        });

    cluster.await(failing::isEmpty);
    assertThat(resultAfter(0)).isEqualTo(Result.RUNNING);

    assertThat(resultAfter(5)).isEqualTo(Result.FAILED);
    assertThat(billed).containsExactly(2, 0);
  }

  @Test
  void aBlockingCallWhoseFailureTheAdviceHandlesDoesNotFailTheRun() {
    failing.add(1);
    start(new Blocking(), "", TENANTS);

    assertThat(resultAfter(100)).isEqualTo(Result.SUCCEEDED);
  }

  @ParameterizedTest(name = "{0} failures")
  @CsvSource({"2, SUCCEEDED, 3", "3, FAILED, 2"})
  void aRetryMakesUpOnlyForTheCallThatItRepeats(int failures, Result result, int tenants) {
    IntStream.range(0, failures).forEach(i -> failing.add(1));
    start(new Staged(), "", TENANTS, RETRY);

    assertThat(resultAfter(200)).isEqualTo(result);
    assertThat(billed).hasSize(tenants).doesNotHaveDuplicates();
  }

  @Test
  void aRetryOfAllTenantsReachesEachOfThemAgain() {
    failing.add(1);
    start(new Staged(), "", RETRY, TENANTS);

    assertThat(resultAfter(200)).isEqualTo(Result.SUCCEEDED);
    assertThat(billed).containsExactly(2, 0, 2, 1, 0);
  }
}
