package io.pacekeeper.runtime.guava;

import com.google.common.util.concurrent.AbstractExecutionThreadService;
import com.google.common.util.concurrent.AbstractScheduledService;
import com.google.common.util.concurrent.Service;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a failure of a service's work from a failed stop. If {@code run()} or {@code
 * runOneIteration()} throws during the stop, Guava calls {@code shutDown()}, and then reports that
 * exception just as it reports one of the stop.
 *
 * <p>If that {@code shutDown()} throws too, Guava either adds its exception as a suppressed one, or
 * only logs it. So this class also listens to Guava's log while the service stops. If that log is
 * off, a failed stop cannot be ruled out, so every failure counts as one.
 */
final class FailedWork extends Handler implements AutoCloseable {
  private static final List<String> BASES =
      List.of(
          AbstractExecutionThreadService.class.getName(), AbstractScheduledService.class.getName());
  private static final Set<String> WORK = Set.of("run", "runOneIteration");
  private static final String SHUT_DOWN = "shutDown";

  private final List<Logger> logs = BASES.stream().map(Logger::getLogger).toList();
  private final Set<String> classes;
  private volatile @Nullable Throwable ofShutDown;

  private FailedWork(Service service) {
    this.classes =
        Stream.<Class<?>>iterate(service.getClass(), Objects::nonNull, Class::getSuperclass)
            .map(Class::getName)
            .collect(Collectors.toSet());
  }

  /** Watches the stop of a service until it is closed. */
  static FailedWork watch(Service service) {
    FailedWork watch = new FailedWork(service);
    watch.logs.forEach(log -> log.addHandler(watch));
    return watch;
  }

  /** Returns what has made the stop fail, or null if only the work has thrown. */
  @Nullable Throwable ofTheStop(Throwable failure) {
    if (!isOfWork(failure) || !logs.stream().allMatch(FailedWork::reachesHandlers)) {
      return failure;
    }
    // The work may have suppressed exceptions of its own, from try-with-resources.
    return Stream.of(failure.getSuppressed())
        .filter(one -> !isOfWork(one))
        .findFirst()
        .orElse(ofShutDown);
  }

  /** The subclass of a bridge, such as that of Log4j, calls no handlers. */
  private static boolean reachesHandlers(Logger log) {
    return log.getClass() == Logger.class && log.isLoggable(Level.WARNING);
  }

  /** Looks at the innermost method that Guava has called, because the work can call the stop. */
  private static boolean isOfWork(Throwable thrown) {
    StackTraceElement[] frames = thrown.getStackTrace();
    for (int i = 1; i < frames.length; i++) {
      if (callsTheService(frames[i]) && !isOfGuava(frames[i - 1])) {
        return WORK.contains(frames[i - 1].getMethodName());
      }
    }
    return false;
  }

  private static boolean callsTheService(StackTraceElement frame) {
    return BASES.stream().anyMatch(base -> frame.getClassName().startsWith(base + "$"));
  }

  private static boolean isOfGuava(StackTraceElement frame) {
    return frame.getClassName().startsWith(Service.class.getPackageName());
  }

  @Override
  public void publish(LogRecord line) {
    Throwable thrown = line.getThrown();
    if (thrown != null && Stream.of(thrown.getStackTrace()).anyMatch(this::isOwnShutDown)) {
      ofShutDown = thrown;
    }
  }

  private boolean isOwnShutDown(StackTraceElement frame) {
    return frame.getMethodName().equals(SHUT_DOWN) && classes.contains(frame.getClassName());
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logs.forEach(log -> log.removeHandler(this));
  }
}
