package io.pacekeeper.spring;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.Role;
import io.pacekeeper.spring.adapter.AdaptedResources;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Lets the node join when everything else in the context has started, and leave before anything
 * else stops.
 *
 * <p>The end of the context begins with an event. On that event Spring's schedulers already refuse
 * work, so this listener is the first, and returns when the node has left: Spring would not wait
 * longer than {@code spring.lifecycle.timeout-per-shutdown-phase} for an asynchronous stop.
 */
final class NodeLifecycle
    implements SmartLifecycle, SynchronousListener<ContextClosedEvent>, Ordered {
  static final String BEAN = "pacekeeperLifecycle";

  private final HaNode node;
  private final ApplicationContext context;
  private final ResourceBeans resources;
  private final AdaptedResources adapted;
  private final ListenerGuard listeners;
  private boolean added;
  private volatile boolean running;
  private volatile boolean closing;
  private volatile @Nullable Thread starter;

  NodeLifecycle(
      HaNode node,
      ApplicationContext context,
      ResourceBeans resources,
      AdaptedResources adapted,
      ListenerGuard listeners) {
    this.listeners = listeners;
    this.node = node;
    this.context = context;
    this.resources = resources;
    this.adapted = adapted;
  }

  /** Returns at once: the node joins in the background. */
  @Override
  public void start() {
    if (!added) {
      // Not before: a service may need the node, or beans that are not there yet.
      added = true;
      resources.collect(adapted.handTo(BEAN)).forEach(node::add);
      listeners.check();
      context.getBeansOfType(Resource.class).values().forEach(node::add);
      for (String resource : node.localStatus().resources().keySet()) {
        node.addListener(resource, new Publisher(resource));
      }
      node.addListener(context::publishEvent);
    }
    WebAddress.of(context.getEnvironment()).ifPresent(url -> node.attribute("web-address", url));
    if (context.containsLocalBean(TestNode.BEAN)) {
      context.getBean(TestNode.BEAN, TestNode.class).takeTurn(node);
    } else {
      node.start();
    }
    starter = Thread.currentThread();
    running = true;
  }

  /** Leaves, which ends within the timeouts of the node. It can join again. */
  @Override
  public void stop() {
    running = false;
    node.leave().toCompletableFuture().join();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() == context) {
      closeNode();
    }
  }

  /** Closes the node, and waits until it has left the cluster. */
  void closeNode() {
    running = false;
    closing = true;
    node.close();
  }

  /** Returns whether the node is running and was started by the calling thread. */
  boolean runsForThisThread() {
    return running && Thread.currentThread().equals(starter);
  }

  boolean isClosing() {
    return closing;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /** The last to start, and the first to stop. */
  @Override
  public int getPhase() {
    return Integer.MAX_VALUE;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  private final class Publisher implements ResourceListener {
    private final String resource;

    Publisher(String resource) {
      this.resource = resource;
    }

    @Override
    public void started(Activation activation) {
      publish(activation.role(), activation);
    }

    @Override
    public void roleChanged(Activation activation) {
      publish(activation.role(), activation);
    }

    @Override
    public void stopped(Activation activation) {
      publish(null, activation);
    }

    private void publish(@Nullable Role role, Activation activation) {
      context.publishEvent(new RoleChanged(resource, role, activation));
    }
  }
}
