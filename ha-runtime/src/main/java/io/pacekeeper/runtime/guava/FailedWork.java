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
 * Finds out whether the stop of a Guava service has really failed. Guava reports two cases alike:
 * that {@code shutDown()} has thrown, and that the service's work ({@code run()} or {@code
 * runOneIteration()}) has thrown during the stop. In the second case Guava still calls {@code
 * shutDown()}, so the service may have stopped properly.
 *
 * <p>If both the work and {@code shutDown()} throw, Guava reports the work's exception. It either
 * attaches the other one as suppressed, or only logs it. So this class also listens to Guava's log
 * during the stop. If that log is disabled, every failure counts as a failed stop, to be safe.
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

  /** Starts listening to Guava's log for a service that is stopping. {@link #close} ends that. */
  static FailedWork watch(Service service) {
    FailedWork watch = new FailedWork(service);
    watch.logs.forEach(log -> log.addHandler(watch));
    return watch;
  }

  /**
   * Returns the exception that made the stop fail, or null if only the service's work has thrown.
   *
   * @param failure the exception that Guava has reported during the stop
   */
  @Nullable Throwable ofTheStop(Throwable failure) {
    if (!isOfWork(failure) || !logs.stream().allMatch(FailedWork::reachesHandlers)) {
      return failure;
    }
    // Look for an exception of shutDown() among the suppressed ones. Skip those that the work
    // itself has added, for example through try-with-resources.
    return Stream.of(failure.getSuppressed())
        .filter(one -> !isOfWork(one))
        .findFirst()
        .orElse(ofShutDown);
  }

  /**
   * Returns whether a logger passes warnings to its handlers. Logging bridges, such as Log4j's, use
   * a subclass of {@link Logger} that calls no handlers.
   */
  private static boolean reachesHandlers(Logger log) {
    return log.getClass() == Logger.class && log.isLoggable(Level.WARNING);
  }

  /**
   * Returns whether an exception comes from {@code run()} or {@code runOneIteration()}. These
   * methods can themselves stop the service, so a stack trace may contain several calls from Guava
   * into the service. Only the innermost call counts.
   */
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
