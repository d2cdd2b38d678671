package io.pacekeeper.testkit.junit;

import io.pacekeeper.runtime.operation.TaskThreads;
import io.pacekeeper.testkit.time.Timeline;

/** The threads that call the services of one JVM. */
interface ServiceThreads extends TaskThreads {
  /** Waits for tasks that were interrupted, if time stands still while they run. */
  void awaitInterrupted();

  /**
   * Interrupts every thread, and those that services have started on them, as their node is dead.
   */
  void kill();

  /** Lets the timer follow the time of a new life of the node. */
  void follow(World world, Timeline process);

  void close();
}
