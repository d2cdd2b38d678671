package io.pacekeeper.examples.libraries;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.testkit.junit.ResourceAgentContract;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The contract for a service that is busy whenever it is stopped. The service calls {@link #work},
 * which ends only some time after the stop has begun. So a stop that does not wait always fails.
 */
abstract class BusyServiceContract extends ResourceAgentContract {
  private final AtomicInteger underWay = new AtomicInteger();
  private volatile CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

  /** Returns an annotated service or a resource whose work is {@link #work}. */
  abstract Object service() throws Exception;

  final void work() {
    underWay.incrementAndGet();
    try {
      if (!mayEnd.orTimeout(60, SECONDS).join()) {
        throw new IllegalStateException("a bad record");
      }
      Work.forMillis(150);
    } finally {
      underWay.decrementAndGet();
    }
  }

  /** Lets the work throw. */
  @Override
  protected void breakService() throws Exception {
    mayEnd.complete(false);
  }

  @Override
  protected final boolean isActive() {
    return underWay.get() > 0;
  }

  @Override
  protected final boolean startsInBackground() {
    return true;
  }

  @Override
  protected final ResourceAgent newAgent() throws Exception {
    ResourceAgent agent = agentOf(service());
    return new ResourceAgent() {
      @Override
      public void start(Activation activation) throws Exception {
        mayEnd = new CompletableFuture<>();
        agent.start(activation);
      }

      @Override
      public boolean monitor() throws Exception {
        return agent.monitor();
      }

      @Override
      public void stop() throws Exception {
        mayEnd.complete(true);
        agent.stop();
        assertThat(holdsResources()).as("its port or its files are held after the stop").isFalse();
      }
    };
  }

  /** Returns whether the service holds something that its successor needs. */
  boolean holdsResources() throws Exception {
    return false;
  }
}
