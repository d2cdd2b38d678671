package io.pacekeeper.runtime.operation;

import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.log.RepeatedFailures;
import io.pacekeeper.runtime.log.SafeLog;
import java.util.Locale;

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
    if (failures.failed(subject(operation), thrown.getClass().getName()).news()) {
      log.warn(FORMAT, cluster, operation.resource(), name(operation), end, thrown);
    } else {
      log.debug(FORMAT, cluster, operation.resource(), name(operation), end, thrown);
    }
  }

  void returned(Effect.RunOperation operation) {
    failures.succeeded(subject(operation));
  }

  private static String subject(Effect.RunOperation operation) {
    return operation.resource() + " " + name(operation);
  }

  private static String name(Effect.RunOperation operation) {
    Callback callback = operation.callback();
    return callback != null
        ? callback.name()
        : operation.operation().name().toLowerCase(Locale.ROOT);
  }
}
