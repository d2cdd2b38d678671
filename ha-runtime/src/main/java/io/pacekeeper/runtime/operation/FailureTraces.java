package io.pacekeeper.runtime.operation;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.log.RepeatedFailures;
import io.pacekeeper.runtime.log.SafeLog;

/** Logs what operations throw. While one keeps throwing the same class, only at DEBUG. */
final class FailureTraces {
  private static final String FORMAT = "cluster={} resource={} {} {}";

  private final SafeLog log;
  private final String cluster;
  private final RepeatedFailures failures = new RepeatedFailures(System::nanoTime);

  FailureTraces(SafeLog log, String cluster) {
    this.log = log;
    this.cluster = cluster;
  }

  void threw(OperationCall call, Throwable thrown) {
    Effect.RunOperation operation = call.operation();
    // A stop interrupts a healthy monitor, too. After a timeout, the trace shows where it hung.
    String end = call.isInterrupted() ? "was interrupted" : "failed";
    if (failures.failed(subject(call), thrown.getClass().getName()).news()) {
      log.warn(FORMAT, cluster, operation.resource(), call.name(), end, thrown);
    } else {
      log.debug(FORMAT, cluster, operation.resource(), call.name(), end, thrown);
    }
  }

  /** Says where a monitor was when the node gave it up. */
  void hangs(OperationCall call, StackTraceElement[] trace) {
    String place = Frames.describe(trace);
    log.warn(
        "cluster={} resource={} the monitor ignores its interrupt and is given up{}; give its calls a timeout",
        cluster,
        call.operation().resource(),
        place.isEmpty() ? "" : ": it hangs at " + place);
  }

  void returned(OperationCall call) {
    failures.succeeded(subject(call));
  }

  private static String subject(OperationCall call) {
    return call.operation().resource() + " " + call.name();
  }
}
