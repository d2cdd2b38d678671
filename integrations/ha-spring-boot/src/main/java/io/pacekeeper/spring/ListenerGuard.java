package io.pacekeeper.spring;

import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.spring.adapter.StartingListener;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Refuses a context in which a message listener of a service would start on every instance. The
 * containers exist only after all singletons, so this looks at them in its own start, which comes
 * after the adapters have taken theirs, and before any container starts.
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

  /** Call it again when the lazy services have been created. */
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
