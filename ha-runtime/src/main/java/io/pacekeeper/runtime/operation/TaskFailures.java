package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActivationEndedException;
import io.pacekeeper.api.internal.WatchedTask;

/**
 * Logs the exceptions of the tasks of an activation's timer, and fails its service.
 *
 * @param ofJob a job does not fail, because its next run comes without that task
 */
record TaskFailures(Activation activation, FailureTraces traces, boolean ofJob)
    implements WatchedTask.Failures {
  @Override
  public void threw(Throwable thrown) {
    // That is how requireValid() ends a task during a stop.
    if (!(thrown instanceof ActivationEndedException)) {
      activation.withLogContext(() -> traces.taskThrew(activation.resource(), thrown)).run();
    }
  }

  @Override
  public void unhandled(Throwable thrown) {
    if (!ofJob) {
      activation.failed("a task of its timer threw " + thrown);
    }
  }
}
