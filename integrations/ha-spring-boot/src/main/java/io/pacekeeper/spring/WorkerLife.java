package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Keeps an application without a web server alive until its context closes, because all threads of
 * a node are daemons. If the node ends with an error, it ends the application: without a web
 * server, nobody could see that its health is DOWN.
 *
 * <p>This class calls {@code System.exit}, unlike the rest of the library. If it merely let the JVM
 * end, the exit status would be 0, and any scheduler's thread would keep the JVM alive.
 */
final class WorkerLife implements SynchronousListener<ApplicationStartedEvent>, DisposableBean {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerLife.class);

  private static final int FAILED = 1;

  /** The property that {@code @SpringBootTest} sets. The JVM of a test belongs to its runner. */
  private static final String IN_TEST =
      "org.springframework.boot.test.context.SpringBootTestContextBootstrapper";

  private final HaNode node;
  private final NodeLifecycle lifecycle;
  private final ConfigurableApplicationContext context;

  /** Completes with the failure of the node, or with null when the context has closed. */
  private final CompletableFuture<@Nullable Throwable> end = new CompletableFuture<>();

  WorkerLife(HaNode node, NodeLifecycle lifecycle, ConfigurableApplicationContext context) {
    this.node = node;
    this.lifecycle = lifecycle;
    this.context = context;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  public void onApplicationEvent(ApplicationStartedEvent event) {
    Environment environment = context.getEnvironment();
    if (event.getApplicationContext() != context
        || environment.containsProperty(IN_TEST)
        || !environment.getProperty("spring.main.keep-alive", Boolean.class, true)) {
      return;
    }
    var _ =
        node.whenClosed()
            .whenComplete((nothing, failure) -> {
              if (failure != null) {
                end.complete(failure);
              }
            });
    Thread.ofPlatform().name("pacekeeper-keep-alive").daemon(false).start(this::live);
  }

  @Override
  public void destroy() {
    end.complete(null);
  }

  private void live() {
    // Until the context is known to be closing, whatever ends this thread is a failure.
    boolean failed = true;
    try {
      Throwable failure = end.join();
      failed = failure != null && !lifecycle.isClosing();
      if (failed) {
        LOG.error(
            "the application exits with status {}, because its node has failed", FAILED, failure);
        context.close();
      }
    } finally {
      if (failed) {
        System.exit(FAILED);
      }
    }
  }
}
