package io.pacekeeper.runtime.companion;

import org.jspecify.annotations.Nullable;

/**
 * How this JVM starts programs. By default it runs {@code lib/jspawnhelper} of its JDK for each of
 * them. An update of the JDK's package replaces or removes that file, and the new helper refuses to
 * work for the old JVM. The mechanism {@code FORK} needs no file.
 */
public final class LaunchMechanism {
  private static final String PROPERTY = "jdk.lang.Process.launchMechanism";
  private static final String FORK = "FORK";

  /** The option of a JVM that can start programs after an update of its JDK. */
  static final String OPTION = "-D" + PROPERTY + "=" + FORK;

  private LaunchMechanism() {}

  /**
   * Chooses {@code FORK} unless the user has made a choice. Call it first in {@code main}: JDK 25
   * reads the choice once, as early as in {@code System.getenv}. Only for a JVM that Pacekeeper
   * owns, because a fork of a large heap is slow.
   */
  public static void preferFork() {
    if (isLinux() && System.getProperty(PROPERTY) == null) {
      System.setProperty(PROPERTY, FORK);
    }
  }

  /** Returns a sentence with the remedy if an update of the JDK would break this JVM, or null. */
  public static @Nullable String warning() {
    String chosen = System.getProperty(PROPERTY);
    return isLinux() && (chosen == null || chosen.equalsIgnoreCase("POSIX_SPAWN"))
        ? "this JVM cannot start programs after an update of its JDK: start it with "
            + OPTION
            + ", or stop it before each update"
        : null;
  }

  static boolean isLinux() {
    return "Linux".equals(System.getProperty("os.name"));
  }
}
