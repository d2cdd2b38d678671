package io.pacekeeper.spring.adapter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** A listener container, or an endpoint of Spring Integration that has some. */
final class ListenerPart extends GatedPart {
  private static final Logger LOG = LoggerFactory.getLogger(ListenerPart.class);

  private final List<ListenerContainer> containers;

  private ListenerPart(
      String name, SmartLifecycle lifecycle, Gate gate, List<ListenerContainer> containers) {
    super(name, lifecycle, gate);
    this.containers = containers;
  }

  /** Returns a part that guards the containers among some objects, or null if there is none. */
  static @Nullable Part of(String name, SmartLifecycle lifecycle, Collection<?> objects) {
    Gate gate = new Gate();
    List<ListenerContainer> containers = new ArrayList<>();
    for (Object object : objects) {
      for (Library library : Library.present()) {
        library.guard(name, object, gate).ifPresent(containers::add);
      }
    }
    return containers.isEmpty() ? null : new ListenerPart(name, lifecycle, gate, containers);
  }

  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  boolean isEndpoint() {
    return containers.get(0).lifecycle() != lifecycle;
  }

  @Override
  boolean limitPrefetch(int limit) {
    boolean needed = false;
    for (ListenerContainer container : containers) {
      needed |= container.limitPrefetch(limit);
    }
    return needed;
  }

  @Override
  void allow() {
    containers.forEach(ListenerContainer::prepare);
    super.allow();
  }

  @Override
  void start() throws InterruptedException {
    startOnAdapterThread(() -> {
      containers.forEach(ListenerContainer::connect);
      lifecycle.start();
    });
    requireRunning();
  }

  @Override
  boolean runs() {
    return super.runs() || containers.stream().anyMatch(one -> one.lifecycle().isRunning());
  }

  @Override
  boolean works() {
    return super.works() && containers.stream().allMatch(ListenerContainer::works);
  }

  @Override
  void stopLibrary() throws InterruptedException {
    for (ListenerContainer container : containers) {
      try {
        container.stop();
      } catch (RuntimeException e) {
        LOG.warn("The container of {} has failed to stop, but its listener gets no calls", name, e);
      }
    }
    if (isEndpoint()) {
      Until.await(gate::isEmpty);
      gate.run(lifecycle::stop);
    }
  }

  @Override
  void hurry(StopDeadline deadline) {
    containers.forEach(container -> container.hurry(deadline));
  }
}
