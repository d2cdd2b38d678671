package io.pacekeeper.api;

/**
 * What a node does for one activation of a job, beyond what it does for any service. Thread-safe,
 * and no method blocks. The defaults are for activations without a node, as in tests of an agent.
 */
@ToolApi
public interface JobHost {
  /** An activation of a node. */
  interface Source {
    /** Returns the same host in each call. */
    JobHost jobHost();
  }

  /** Returns the host of an activation. */
  static JobHost of(Activation activation) {
    return activation instanceof Source source ? source.jobHost() : new JobHost() {};
  }

  /** Sets the job's warning in the status, until its stop. An empty text removes it. */
  default void warn(String text) {}

  /** Sets what runs when an administrator cleans up while the job has a warning. */
  default void onCleanup(Runnable action) {}
}
