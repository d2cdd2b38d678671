package io.pacekeeper.cli.shared;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.Slf4JLoggerFactory;
import java.nio.file.Path;

/**
 * Configures logging. It is off by default, because commands print their own messages. These
 * methods take effect only before the first logger is created.
 */
public final class Logging {
  private static final String CONFIGURATION = "logback.configurationFile";
  private static final String PROVIDER = "slf4j.provider";
  private static final String NO_LOG = "org.slf4j.helpers.NOP_FallbackServiceProvider";
  private static final String FOLDER = "io/pacekeeper/cli/";

  private Logging() {}

  /** Logs nothing, or everything to the standard error output. */
  public static void configure(boolean debug) {
    if (System.getProperty(CONFIGURATION) != null) {
      return;
    }
    if (debug) {
      System.setProperty(CONFIGURATION, FOLDER + "debug-logback.xml");
    } else {
      // Starting Logback would slow every command down.
      System.getProperties().putIfAbsent("slf4j.internal.verbosity", "WARN");
      System.getProperties().putIfAbsent(PROVIDER, NO_LOG);
      // Netty would see that SLF4J is silent, and print through java.util.logging instead.
      InternalLoggerFactory.setDefaultFactory(Slf4JLoggerFactory.INSTANCE);
    }
  }

  /** Logs to a file. */
  public static void configure(Path file) {
    System.getProperties().remove(PROVIDER, NO_LOG);
    System.setProperty("pk.log", file.toString());
    System.setProperty(CONFIGURATION, FOLDER + "file-logback.xml");
  }

  /** Logs to the standard error output, for commands that run until they are stopped. */
  public static void toConsole() {
    if (System.getProperties().remove(PROVIDER, NO_LOG)) {
      System.setProperty(CONFIGURATION, FOLDER + "console-logback.xml");
    }
  }
}
