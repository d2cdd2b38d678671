package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.internal.AbandonedFutures;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.log.RepeatedFailures;
import io.pacekeeper.runtime.log.SafeLog;
import java.util.function.Predicate;

/**
 * Logs the exceptions that the operations of resources, such as a start or a health check, throw.
 * The first exception of a type is a warning; while the same operation keeps throwing that type,
 * the repeats are logged at DEBUG.
 */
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
    // Do not log an interrupted call as failed, because a stop also interrupts a health check that
    // is doing fine. Log the stack trace anyway: after a timeout, it shows where the call hung.
    String end = call.isInterrupted() ? "was interrupted" : "failed";
    write(operation.resource(), call.name(), end, thrown, RepeatedFailures.Verdict::news);
    if (operation.operation() == Operation.START || operation.operation() == Operation.PROMOTE) {
      AbandonedFutures.placeOf(thrown).ifPresent(place -> leftAFuture(call, place));
    }
  }

  void taskThrew(String resource, Throwable thrown) {
    // Warn again now and then, because nothing else shows that a poller keeps throwing.
    write(resource, "a task of its timer", "threw", thrown, it -> it.news() || it.repeats() > 0);
  }

  private void write(
      String resource,
      String what,
      String end,
      Throwable thrown,
      Predicate<RepeatedFailures.Verdict> warns) {
    if (warns.test(failures.failed(subject(resource, what), thrown.getClass().getName()))) {
      log.warn(FORMAT, cluster, resource, what, end, thrown);
    } else {
      log.debug(FORMAT, cluster, resource, what, end, thrown);
    }
  }

  /**
   * Warns that a start or promotion has stopped waiting for a future, whose work may go on in the
   * background. The warning is repeated every time, because each such future can leave another copy
   * of the service running.
   */
  private void leftAFuture(OperationCall call, String place) {
    log.warn(
        "cluster={} resource={} the {} {} while {} waited for a future, which does not end the work, so the service can run twice: return the CompletionStage from an annotated method in place of get()",
        cluster,
        call.operation().resource(),
        call.name(),
        call.isInterrupted() ? "was interrupted" : "gave up",
        place);
  }

  /** Logs where a health check was hanging when the node stopped waiting for it. */
  void hangs(OperationCall call, StackTraceElement[] trace) {
    String place = Frames.describe(trace);
    log.warn(
        "cluster={} resource={} the monitor ignores its interrupt and is given up{}; give its calls a timeout",
        cluster,
        call.operation().resource(),
        place.isEmpty() ? "" : ": it hangs at " + place);
  }

  void returned(OperationCall call) {
    failures.succeeded(subject(call.operation().resource(), call.name()));
  }

  private static String subject(String resource, String what) {
    return resource + " " + what;
  }
}
