package io.pacekeeper.runtime.guava;

import com.google.common.util.concurrent.AbstractIdleService;
import com.google.common.util.concurrent.AbstractScheduledService;
import com.google.common.util.concurrent.AbstractService;
import com.google.common.util.concurrent.Service;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells a failed start from a failed stop. Once a service is asked to stop while it starts, Guava
 * reports both alike, and does not report that the start has succeeded.
 */
final class LateStart {
  private static final String CANCEL = "doCancelStart";
  private static final Set<String> AFTER_START = Set.of("notifyStarted", "doStop", "shutDown");

  private LateStart() {}

  /**
   * Returns whether the request to stop should wait for the end of the start. That is so for a
   * service that may fail on any thread, and has no code to cancel its start.
   */
  static boolean isAwaited(Service service) {
    return service instanceof AbstractService
        && Stream.<Class<?>>iterate(
                service.getClass(), type -> type != AbstractService.class, Class::getSuperclass)
            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .noneMatch(method -> method.getName().equals(CANCEL));
  }

  /** Returns whether the stacks of a failure and of its listener prove that the start threw it. */
  static boolean threw(Throwable failure) {
    List<StackTraceElement> frames =
        Stream.of(failure.getStackTrace(), Thread.currentThread().getStackTrace())
            .flatMap(Stream::of)
            .toList();
    return frames.stream().anyMatch(LateStart::isOfStart)
        && frames.stream().noneMatch(LateStart::isAfterStart);
  }

  private static boolean isOfStart(StackTraceElement frame) {
    return frame.getMethodName().equals("startUp") || isTask(frame, "doStart");
  }

  private static boolean isAfterStart(StackTraceElement frame) {
    return AFTER_START.contains(frame.getMethodName()) || isTask(frame, "doStop");
  }

  /** These have a task for each step, which tells even of an exception from another thread. */
  private static boolean isTask(StackTraceElement frame, String step) {
    return frame.getMethodName().startsWith("lambda$" + step)
        && (frame.getClassName().startsWith(AbstractIdleService.class.getName())
            || frame.getClassName().startsWith(AbstractScheduledService.class.getName()));
  }
}
