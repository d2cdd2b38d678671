package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.runtime.log.LogContext;
import io.pacekeeper.runtime.log.SafeLog;
import io.pacekeeper.runtime.operation.ActiveResources.Grants;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Notifies listeners that each watch one resource. When the shard {@code tenants:3} starts, for
 * example, this class queues that name for the listeners of {@code tenants}. The listener thread
 * later checks only the queued names, so it never has to scan all resources and shards.
 */
final class ResourceListeners {
  private static final SafeLog LOG = new SafeLog(ActiveResources.class);

  private final ActiveResources active;

  // Guarded by this.
  private final Map<String, List<Registration>> byResource = new HashMap<>();
  private final NavigableMap<Long, Registration> untold = new TreeMap<>();
  private long registrations;

  private static final class Registration {
    final long number;
    final String resource;
    final ResourceListener listener;

    /** The resources or instances that have changed. Guarded by the {@code ResourceListeners}. */
    final Set<String> noted = new TreeSet<>();

    /**
     * The changed resources or instances that the listener thread is now reporting. If the thread
     * fails, they stay here for a retry.
     */
    final Set<String> taken = new TreeSet<>();

    /** Each instance's state as last reported to the listener. Only the listener thread uses it. */
    final Map<String, Grants> told = new HashMap<>();

    Registration(long number, String resource, ResourceListener listener) {
      this.number = number;
      this.resource = resource;
      this.listener = listener;
    }
  }

  ResourceListeners(ActiveResources active) {
    this.active = active;
  }

  /**
   * Adds a listener. It is first notified of the instances of its resource that are already active.
   */
  synchronized void add(String resource, ResourceListener listener) {
    Registration added = new Registration(registrations++, resource, listener);
    byResource.computeIfAbsent(resource, any -> new ArrayList<>()).add(added);
    note(added, resource);
  }

  /**
   * Queues the change of a resource or instance. Returns whether any listener has pending changes.
   */
  synchronized boolean changed(String name) {
    for (Registration one : byResource.getOrDefault(InstanceName.resource(name), List.of())) {
      note(one, name);
    }
    if (InstanceName.isNumbered(name)) {
      for (Registration one : byResource.getOrDefault(name, List.of())) {
        note(one, name);
      }
    }
    return !untold.isEmpty();
  }

  private void note(Registration registration, String name) {
    registration.noted.add(name);
    untold.put(registration.number, registration);
  }

  /** Notifies each listener that has pending changes, in the order in which they were added. */
  void tell() {
    for (Registration registration : withNews()) {
      take(registration);
      tell(registration);
      settle(registration);
    }
  }

  private synchronized List<Registration> withNews() {
    return List.copyOf(untold.values());
  }

  private synchronized void take(Registration registration) {
    registration.taken.addAll(registration.noted);
    registration.noted.clear();
  }

  private synchronized void settle(Registration registration) {
    registration.taken.clear();
    if (registration.noted.isEmpty()) {
      untold.remove(registration.number);
    }
  }

  private void tell(Registration registration) {
    Map<String, Grants> now = new TreeMap<>();
    for (String name : registration.taken) {
      now.putAll(active.instances(name));
    }
    // A queued name such as "tenants" stands for all its active instances, so add their names.
    registration.taken.addAll(now.keySet());
    for (String name : registration.taken) {
      Grants before = registration.told.get(name);
      Grants grants = now.get(name);
      if (before != null && (grants == null || grants.start() != before.start())) {
        registration.told.remove(name);
        call(registration, before.start(), ResourceListener::stopped);
      }
    }
    now.forEach((name, grants) -> tell(registration, name, grants));
  }

  private static void tell(Registration registration, String name, Grants grants) {
    Grants before = registration.told.put(name, grants);
    if (before == null) {
      call(registration, grants.start(), ResourceListener::started);
    }
    if (grants.promotion() != (before == null ? null : before.promotion())) {
      call(registration, grants.newest(), ResourceListener::roleChanged);
    }
  }

  private static void call(
      Registration registration,
      LeasedActivation activation,
      BiConsumer<ResourceListener, Activation> call) {
    try (LogContext.Saved saved =
        LogContext.add(registration.resource, activation.fencingToken())) {
      call.accept(registration.listener, activation);
    } catch (Throwable e) {
      LOG.warn("resource={} a listener failed", registration.resource, e);
    }
  }
}
