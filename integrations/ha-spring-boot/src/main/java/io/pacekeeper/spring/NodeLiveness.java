package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationContext;

/** Declares the application broken when its node has ended with an error: only a restart helps. */
final class NodeLiveness implements SynchronousListener<AvailabilityChangeEvent<?>> {
  private final CompletableFuture<Void> closed;
  private final ApplicationContext context;
  private final AtomicBoolean watching = new AtomicBoolean();

  NodeLiveness(HaNode node, ApplicationContext context) {
    this.closed = node.whenClosed().toCompletableFuture();
    this.context = context;
  }

  /** Spring Boot declares every application alive once it has started, even after the failure. */
  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
    if (watching.compareAndSet(false, true)) {
      var _ = closed.whenComplete((nothing, failure) -> publishIfFailed());
    } else if (event.getState() == LivenessState.CORRECT) {
      publishIfFailed();
    }
  }

  private void publishIfFailed() {
    if (closed.isCompletedExceptionally()) {
      AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
    }
  }
}
