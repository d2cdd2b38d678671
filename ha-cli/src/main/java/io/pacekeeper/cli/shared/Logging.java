package io.pacekeeper.cli.shared;

import java.nio.file.Path;

/**
 * Configures logging. It is off by default, because commands print their own messages. These
 * methods take effect only before the first logger is created.
 */
public final class Logging {
  private static final String CONFIGURATION = "logback.configurationFile";
  private static final String FOLDER = "io/pacekeeper/cli/";

  private Logging() {}

  /** Logs nothing, or everything to the standard error output. */
  public static void configure(boolean debug) {
    if (System.getProperty(CONFIGURATION) == null) {
      System.setProperty(CONFIGURATION, FOLDER + (debug ? "debug" : "quiet") + "-logback.xml");
    }
  }

  /** Logs to a file. */
  public static void configure(Path file) {
    System.setProperty("pk.log", file.toString());
    System.setProperty(CONFIGURATION, FOLDER + "file-logback.xml");
  }

  /** Logs to the standard error output, for commands that run until they are stopped. */
  public static void toConsole() {
    System.getProperties()
        .replace(CONFIGURATION, FOLDER + "quiet-logback.xml", FOLDER + "console-logback.xml");
  }
}
