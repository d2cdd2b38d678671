package io.pacekeeper.runtime;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.api.internal.AgentSecrets;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.runtime.operation.ActiveResources;
import io.pacekeeper.runtime.operation.NodeResources;
import io.pacekeeper.runtime.operation.Observers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an application sees of its node, both in production and in a test cluster. A subclass adds
 * the threads, the waiting and the closing.
 *
 * <p>The node keeps what the application has told it, and gives that to each {@link
 * AbstractMembership}. For example, {@link #attribute} checks an attribute, keeps it, and posts it
 * to the current membership. If the node leaves and starts again, the new membership gets the
 * attribute before it begins.
 *
 * @param <M> the type of the memberships
 */
@ToolApi
public abstract class AbstractNode<M extends AbstractMembership> implements HaNode {
  private static final int MAX_ATTRIBUTES = 100;

  protected final NodeResources resources;
  protected final ActiveResources active = new ActiveResources(this::tellSoon);
  protected final Observers observers;
  final LeaseOptions lease;

  private final String cluster;
  private final String name;
  private final Map<String, String> attributes = new LinkedHashMap<>();
  private final AtomicBoolean closing = new AtomicBoolean();

  /** A field, so that {@link #isActive} allocates nothing. */
  private final Consumer<ClusterEvent> publisher = this::publish;

  private volatile @Nullable M membership;

  /** Creates a node that is not started. Its store has transactions, or has not. */
  protected AbstractNode(
      String cluster,
      String name,
      LeaseOptions lease,
      boolean transactions,
      List<Resource> declared,
      Observers observers) {
    this.cluster = cluster;
    this.name = name;
    this.lease = lease;
    this.observers = observers;
    this.resources = new NodeResources(name, transactions);
    declared.forEach(resources::add);
  }

  /**
   * Returns whether this node runs external agents. If so, it may run resources that its
   * application has not declared, because administrators can add those at any time.
   */
  boolean hostsAgents() {
    return false;
  }

  /** Creates a membership that has these resources, and has not begun. */
  protected abstract M newMembership(List<Resource> initial);

  /** Makes a change of the node while no other thread makes one. */
  protected abstract <T> T exclusively(Supplier<T> change);

  /** Passes an event to the listeners. */
  protected abstract void publish(ClusterEvent event);

  /** Has {@link ActiveResources#tell} called on the listeners' thread. */
  protected abstract void tellSoon();

  /**
   * Reads the cluster's store. Throws an {@link IllegalStateException} if there is no membership.
   */
  protected abstract ClusterView readCluster();

  @Override
  public String name() {
    return name;
  }

  @Override
  public void start() {
    started();
  }

  /** Returns the current membership, and begins one if there is none. */
  protected final M started() {
    return exclusively(() -> {
      requireOpen();
      M current = membership;
      if (current == null) {
        current = newMembership(List.copyOf(resources.all()));
        membership = current;
        resources.turnedOff().forEach(current::add);
        attributes.forEach(current::setAttribute);
        current.begin();
      } else if (current.isLeaving()) {
        throw new StillLeavingException(name);
      }
      return current;
    });
  }

  @Override
  public void add(Object resource) {
    add(AnnotatedResource.of(resource), AnnotatedResource.jobsOf(resource));
  }

  final void add(Resource resource, List<Resource> itsJobs) {
    AgentSecrets.requireNone(resource.definition().agent());
    List<Resource> added = Stream.concat(Stream.of(resource), itsJobs.stream()).toList();
    change(() -> {
      requireOpen();
      if (membership != null) {
        membership.admit(resource);
      }
      resources.addAll(added);
      if (membership != null) {
        added.forEach(membership::add);
      }
    });
    observers.resourcesChanged(added.stream().map(Resource::id).toList(), this::definition);
  }

  @Override
  public void remove(String resource) {
    List<String> removed =
        exclusively(() -> {
          List<String> ids = resources.remove(resource);
          if (membership != null) {
            ids.forEach(membership::remove);
          }
          return ids;
        });
    observers.resourcesChanged(removed, this::definition);
  }

  /**
   * Returns the definition of a resource that the application has added to this node, or that the
   * node can run through an external agent.
   */
  private Optional<ResourceDefinition> definition(String id) {
    LocalView view = view();
    return resources.definition(id).or(() -> view == null ? Optional.empty() : view.hosted(id));
  }

  @Override
  public void attribute(String key, String value) {
    AttributeCheck.require(key, value);
    change(() -> {
      requireOpen();
      if (value.isEmpty()) {
        attributes.remove(key);
      } else if (attributes.size() >= MAX_ATTRIBUTES && !attributes.containsKey(key)) {
        throw new IllegalArgumentException(
            "at most %s attributes can be set while a node runs: remove one before setting %s"
                .formatted(MAX_ATTRIBUTES, key));
      } else {
        attributes.put(key, value);
      }
      if (membership != null) {
        membership.setAttribute(key, value.isEmpty() ? null : value);
      }
    });
  }

  @Override
  public boolean isActive(String resource) {
    // The name of an active resource needs no resolving, which would cost as much as the answer.
    return active.isActive(resource)
        || (!resources.has(resource) && active.isActive(resolveOrWarn(resource)));
  }

  @Override
  public Optional<Activation> activation(String resource) {
    return active.find(resolveOrWarn(resource));
  }

  private String resolveOrWarn(String resource) {
    if (resources.has(resource)) {
      return resource;
    }
    // Before the start, a framework may not have added the resources yet.
    if (membership != null && !hostsAgents()) {
      resources.warnIfUnknown(resource, publisher);
    }
    return resources.resolve(resource);
  }

  @Override
  public boolean awaitActive(String resource, Duration timeout) throws InterruptedException {
    return active.await(resources.require(resource), timeout);
  }

  @Override
  public void release(String resource) {
    active.release(resources.require(resource));
  }

  @Override
  public Optional<ActiveInstance> locate(String resource) {
    M current = membership;
    return current == null ? Optional.empty() : current.locator().findFirst(resource);
  }

  @Override
  public List<ActiveInstance> locateAll(String resource) {
    M current = membership;
    return current == null ? List.of() : current.locator().find(resource);
  }

  @Override
  public Optional<ShardOwner> ownerOf(String resource, String key) {
    M current = membership;
    return current == null ? Optional.empty() : current.locator().ownerOf(resource, key);
  }

  @Override
  public LocalStatus localStatus() {
    return LocalView.status(cluster, name, lease.length(), resources.all(), active, view());
  }

  @Override
  public Optional<String> joinProblem() {
    return Optional.ofNullable(membership).map(current -> current.joinProblem);
  }

  @Override
  public ClusterStatus status() {
    return readCluster().status();
  }

  @Override
  public Explanation explain(String resource) {
    return readCluster().explain(resource);
  }

  @Override
  public void addObserver(NodeObserver observer) {
    observers.add(observer);
  }

  @Override
  public void addListener(String resource, ResourceListener listener) {
    active.add(resources.resolve(resource), Objects.requireNonNull(listener, "listener"));
  }

  /** Returns the current membership, or null if the node is not started. */
  protected final @Nullable M membership() {
    return membership;
  }

  /** Returns what the node knows, or null if it is not started. */
  protected final @Nullable LocalView view() {
    M current = membership;
    return current == null ? null : current.known;
  }

  /**
   * Forgets the membership that has ended. Call this only while no other thread changes the node.
   */
  protected final void forgetMembership() {
    membership = null;
  }

  /** Refuses starts, resources and attributes from now on. Returns true only for the first call. */
  protected final boolean beginClosing() {
    return closing.compareAndSet(false, true);
  }

  /** Returns the refusal of a call that needs a membership. */
  protected final IllegalStateException notStarted() {
    return new IllegalStateException(name + " is not started: call start() or join() first");
  }

  /** Returns how the application replaces a closed node. */
  protected String remedyIfClosed() {
    return "build another node";
  }

  private void requireOpen() {
    if (closing.get()) {
      throw new IllegalStateException(name + " is closed: " + remedyIfClosed());
    }
  }

  private void change(Runnable change) {
    exclusively(() -> {
      change.run();
      return true;
    });
  }
}
