package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.api.internal.MethodStage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aop.framework.ProxyFactory;

/** Advice runs on a thread of its own, which changes nothing for the method. */
class AdvisedOperationsTest {
  @RegisterExtension final Contexts contexts = new Contexts();
  private final ObservationRegistry registry = ObservationRegistry.create();
  private final List<Observation> seen = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> flushed = new CompletableFuture<>();

  @HaResource("ledger")
  class Ledger {
    @Start
    public void start() {
      seen.add(registry.getCurrentObservation());
    }

    @Stop
    public CompletionStage<?> stop() {
      return CompletableFuture.completedStage(flushed);
    }
  }

  private ResourceAgent advised(MethodInterceptor advice) {
    ProxyFactory factory = new ProxyFactory(new Ledger());
    factory.setProxyTargetClass(true);
    factory.addAdvice(advice);
    contexts.start(context -> {
      context.getBeanFactory().registerSingleton("service", factory.getProxy());
      context.getBeanFactory().registerSingleton("observations", registry);
    });
    return contexts.agent();
  }

  @Test
  void theObservationOfTheOperationIsCurrentInTheMethod() throws Exception {
    registry.observationConfig().observationHandler(context -> true);
    ResourceAgent agent = advised(call -> call.proceed());
    Observation operation = Observation.createNotStarted("start", registry);

    operation.observeChecked(() -> agent.start(null));

    assertThat(seen).containsExactly(operation);
  }

  @Test
  void theStageInsideTheStageOfAStopIsAwaitedEvenIfTheAdviceThrows() throws Exception {
    ResourceAgent agent =
        advised(call -> {
          Object result = call.proceed();
          if (call.getMethod().getName().equals("stop")) {
            throw new IllegalStateException("the commit has failed");
          }
          return result;
        });
    agent.start(null);
    FutureTask<Boolean> stop =
        new FutureTask<>(() -> {
          agent.stop();
          return true;
        });
    Thread thread = new Thread(stop);

    thread.start();
    await().until(() -> stop.isDone() || MethodStage.awaitedBy(thread) != null);

    assertThat(stop).isNotDone();
    flushed.complete(true);
    assertThat(stop).failsWithin(Contexts.WAIT);
  }
}
