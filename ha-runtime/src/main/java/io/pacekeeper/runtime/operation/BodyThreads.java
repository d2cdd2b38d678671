package io.pacekeeper.runtime.operation;

import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds the threads that run the body of a job or of {@code Resource.whileRunning}. */
final class BodyThreads {
  private static final String PREFIX = "ha-resource-";

  private BodyThreads() {}

  /**
   * Returns those of a resource or numbered instance: one, unless an earlier one was left behind.
   */
  static List<Thread> of(String instance) {
    // A body cannot tell instance 0 from a resource without numbers.
    String name =
        PREFIX.concat(
            InstanceName.instance(instance) == 0 ? InstanceName.resource(instance) : instance);
    List<Thread> found = new ArrayList<>();
    for (Thread thread : all()) {
      if (thread.getName().equals(name)) {
        found.add(thread);
      }
    }
    return found;
  }

  /** Returns the platform threads of this JVM. */
  static List<Thread> all() {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    // The count is an estimate, and threads that do not fit are left out.
    Thread[] threads = new Thread[2 * group.activeCount() + 100];
    int count = group.enumerate(threads);
    return Arrays.asList(threads).subList(0, count);
  }
}
