package io.pacekeeper.runtime.operation;

import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the threads that run the body of a job or of {@code Resource.whileRunning}, or advice, by
 * name.
 */
final class BodyThreads {
  private static final String PREFIX = "ha-resource-";

  private BodyThreads() {}

  /**
   * Returns those of a resource or numbered instance: one, unless an earlier one was left behind.
   */
  static List<Thread> of(String instance) {
    // A body cannot tell instance 0 from a resource without numbers.
    return named(
        PREFIX.concat(
            InstanceName.instance(instance) == 0 ? InstanceName.resource(instance) : instance));
  }

  /** Returns the thread on which an operation's thread runs Spring's advice, or else itself. */
  static Thread actingFor(Thread operation) {
    List<Thread> advice = named(operation.getName().concat("-advice"));
    return advice.isEmpty() ? operation : advice.get(0);
  }

  private static List<Thread> named(String name) {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    // The count is an estimate, and threads that do not fit are left out.
    Thread[] threads = new Thread[2 * group.activeCount() + 100];
    int count = group.enumerate(threads);
    List<Thread> found = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (threads[i].getName().equals(name)) {
        found.add(threads[i]);
      }
    }
    return found;
  }
}
