package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.runtime.operation.ActiveResources;
import io.pacekeeper.runtime.operation.NodeCheckpoints;
import io.pacekeeper.runtime.operation.Observers;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One stay of an {@link AbstractNode} in the cluster, from its start until it has left. A subclass
 * adds the controller, its threads and the connection to the store.
 */
@ToolApi
public abstract class AbstractMembership {
  static final String NO_CONNECTION = "it has no connection to the cluster's store";

  protected final ActiveResources active;
  protected final Observers observers;
  protected final ServiceLocator locator;
  protected final CompletableFuture<Void> joined = new CompletableFuture<>();
  protected final CompletableFuture<Void> ended = new CompletableFuture<>();
  protected volatile boolean leaving;

  /** What the controller said last, or null before its first step. */
  protected volatile @Nullable LocalView known;

  volatile String joinFailureReason = NO_CONNECTION;
  volatile @Nullable String joinProblem;

  private final AbstractNode<?> owner;

  protected AbstractMembership(AbstractNode<?> owner, Clock clock) {
    this.owner = owner;
    this.active = owner.active;
    this.observers = owner.observers;
    this.locator =
        new ServiceLocator(owner.name(), active, owner.lease.riddenOut(), clock::nanoTime);
  }

  /** Connects to the store, and begins to join. */
  protected abstract void begin();

  /** Passes an input to the controller. May be called on any thread. */
  protected abstract void post(Input input);

  /** Gives the code of a resource to the threads that run operations. */
  protected abstract void register(Resource resource);

  protected abstract void unregister(String resource);

  /** Checks a resource before it is added. A subclass throws to refuse the resource. */
  void admit(Resource resource) {}

  final void add(Resource resource) {
    if (resource.isTurnedOff()) {
      post(new Input.JobTurnedOff(resource.id()));
      return;
    }
    register(resource);
    NodeCheckpoints.announce(resource, this::post);
    post(new Input.ResourceAdded(resource.definition()));
  }

  final void remove(String resource) {
    unregister(resource);
    post(new Input.ResourceRemoved(resource));
  }

  final void setAttribute(String name, @Nullable String value) {
    post(new Input.AttributeSet(name, value));
  }

  /** Makes the node leave. Returns immediately; further calls have no effect. */
  public final void leave(String reason) {
    leaving = true;
    post(new Input.LeaveRequested(reason));
  }

  boolean isLeaving() {
    return leaving;
  }

  ServiceLocator locator() {
    return locator;
  }

  /** Returns the reason to give if a join fails now. */
  public final String joinFailureReason() {
    return joinFailureReason;
  }

  /** Takes in an event of the controller, and passes it to the listeners. */
  protected void heard(ClusterEvent event) {
    if (event instanceof ClusterEvent.Joined) {
      joinProblem = null;
      joined.complete(null);
    } else if (event instanceof ClusterEvent.JoinDelayed delayed) {
      joinFailureReason = delayed.reason();
      joinProblem = event.describe();
    } else if (event instanceof ClusterEvent.JoinRefused refused) {
      joinFailureReason = refused.reason();
      joinProblem = event.describe();
    }
    owner.publish(event);
  }
}
