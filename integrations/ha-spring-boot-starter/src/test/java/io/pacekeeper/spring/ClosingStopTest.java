package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.*;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.*;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;

/** A stop is a callback of its node, also on the thread of its advice. */
class ClosingStopTest {
  @RegisterExtension final Contexts contexts = new Contexts();
  private volatile HaNode node;
  private volatile Thread caller;
  private final CompletableFuture<Duration> returned = new CompletableFuture<>();

  @HaResource("ledger")
  class Ledger {
    @Stop
    public void stop() {
      caller = Thread.currentThread();
      long began = System.nanoTime();
      node.close();
      returned.complete(Duration.ofNanos(System.nanoTime() - began));
    }

    @Start
    public void start() {}
  }

  @ParameterizedTest(name = "with advice: {0}")
  @ValueSource(booleans = {false, true})
  void closeInACallbackReturnsAtOnce(boolean advised, @TempDir Path folder) throws Exception {
    ProxyFactory factory = new ProxyFactory(new Ledger());
    factory.setProxyTargetClass(true);
    factory.addAdvice((MethodInterceptor) call -> call.proceed());
    Object bean = advised ? factory.getProxy() : new Ledger();
    contexts.start(context -> context.getBeanFactory().registerSingleton("service", bean));
    node =
        ZooKeeperNode.standalone(folder)
            .cluster("shop")
            .shutdownHook(false)
            .resource(contexts.resources().get(0))
            .build();
    node.start();
    await().until(() -> node.isActive("ledger"));
    var _ = node.leave();
    try {
      assertThat(returned).succeedsWithin(Duration.ofSeconds(5));
    } finally {
      if (!returned.isDone()) {
        caller.interrupt(); // Otherwise the stop would time out, and halt this JVM.
      }
      node.close();
    }
  }
}
