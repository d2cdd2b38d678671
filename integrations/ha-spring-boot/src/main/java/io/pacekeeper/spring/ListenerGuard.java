package io.pacekeeper.spring;

import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.spring.adapter.StartingListener;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Fails the application context if a service that runs on only one node has a message listener that
 * Spring would start on every node.
 *
 * <p>The check runs in this bean's {@code start()}, when Spring has created the listener containers
 * but has not started them. By then, the containers that the cluster controls no longer start
 * automatically, so they pass the check.
 */
final class ListenerGuard implements SmartLifecycle {
  private final ListableBeanFactory factory;
  private final ResourceBeans resources;

  ListenerGuard(ListableBeanFactory factory, ResourceBeans resources) {
    this.factory = factory;
    this.resources = resources;
  }

  @Override
  public void start() {
    check();
  }

  /**
   * Throws if Spring would start a service's listener on every node. Call this method again after
   * lazy services have been created.
   */
  void check() {
    if (!resources.hasSingleService()) {
      return;
    }
    for (StartingListener listener : StartingListener.in(factory)) {
      Class<?> type = ResourceBeans.typeOf(listener.bean());
      if (resources.isSingleService(type)) {
        throw new IllegalArgumentException(
            "%s has a %s whose container starts on every instance of the application, also where %s is not active: move the listener to a class with @HaResource and without @Start, or turn its autoStartup off and start it in @Start"
                .formatted(type.getName(), listener.name(), AnnotatedResource.idOf(type)));
      }
    }
  }

  @Override
  public void stop() {}

  @Override
  public boolean isRunning() {
    return false;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE + 1;
  }
}
