package io.pacekeeper.runtime.log;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A logger that never throws, for the threads of a node. Logging can fail: Logback loads classes
 * for the first exception that it logs, and cannot once the application's jar was overwritten. The
 * line then goes to standard error, and the caller goes on to handle the failure that it logged.
 */
public final class SafeLog {
  private final Logger logger;

  public SafeLog(Class<?> owner) {
    this.logger = LoggerFactory.getLogger(owner);
  }

  public boolean isInfoEnabled() {
    try {
      return logger.isInfoEnabled();
    } catch (Throwable e) {
      return true;
    }
  }

  public void debug(String format, @Nullable Object... arguments) {
    try {
      logger.debug(format, arguments);
    } catch (Throwable e) {
      // Not worth a line on standard error.
    }
  }

  public void info(String format, @Nullable Object... arguments) {
    try {
      logger.info(format, arguments);
    } catch (Throwable e) {
      print(e, format, arguments);
    }
  }

  public void warn(String format, @Nullable Object... arguments) {
    try {
      logger.warn(format, arguments);
    } catch (Throwable e) {
      print(e, format, arguments);
    }
  }

  public void error(String format, @Nullable Object... arguments) {
    try {
      logger.error(format, arguments);
    } catch (Throwable e) {
      print(e, format, arguments);
    }
  }

  /**
   * Runs a step whose failure must not prevent the next one, and logs that failure.
   *
   * @param what completes "failed to"
   */
  public void attempt(String what, Runnable step) {
    try {
      step.run();
    } catch (Throwable e) {
      error("failed to {}", what, e);
    }
  }

  /** Uses only classes of the JDK. */
  private void print(Throwable failure, String format, @Nullable Object[] arguments) {
    try {
      StringBuilder line = new StringBuilder();
      String[] parts = format.split("\\{}", arguments.length + 1);
      for (int i = 0; i < parts.length; i++) {
        line.append(i == 0 ? "" : arguments[i - 1]).append(parts[i]);
      }
      System.err.println(line + " (logging failed: " + failure + ")");
      if (arguments.length > 0 && arguments[arguments.length - 1] instanceof Throwable thrown) {
        thrown.printStackTrace(System.err);
      }
    } catch (Throwable e) {
      // There is nowhere left to write to.
    }
  }
}
