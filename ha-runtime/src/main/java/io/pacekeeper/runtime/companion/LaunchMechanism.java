package io.pacekeeper.runtime.companion;

import org.jspecify.annotations.Nullable;

/**
 * The way in which this JVM starts child processes. By default the JDK runs its file {@code
 * lib/jspawnhelper} for each child process. An update of the JDK's package replaces or removes that
 * file, and the new helper refuses to work for the old JVM. The mechanism {@code FORK} needs no
 * file.
 *
 * <p>The companion and {@code pk host run} therefore use {@code FORK}. ({@code VFORK} is deprecated
 * in JDK 25.) An application only gets a warning, because the setting applies to its whole JVM, and
 * a fork can fail if the kernel does not overcommit memory.
 */
public final class LaunchMechanism {
  private static final String PROPERTY = "jdk.lang.Process.launchMechanism";
  private static final String FORK = "FORK";

  /**
   * The JVM option that selects {@code FORK}, with which a JVM can still start child processes
   * after an update of its JDK.
   */
  static final String OPTION = "-D" + PROPERTY + "=" + FORK;

  private LaunchMechanism() {}

  /**
   * Makes this JVM start child processes with the JDK's launch mechanism {@code FORK}, unless the
   * user has chosen a mechanism. Call this method first in {@code main}, because JDK 25 reads the
   * setting only once, and even {@code System.getenv} triggers that read. Do not call it in an
   * application's JVM, where a large heap makes forking slow.
   */
  public static void preferFork() {
    if (isLinux() && System.getProperty(PROPERTY) == null) {
      System.setProperty(PROPERTY, FORK);
    }
  }

  /**
   * Returns a warning with its remedy if this JVM could not start child processes after an update
   * of its JDK; otherwise null.
   */
  public static @Nullable String warning() {
    String chosen = System.getProperty(PROPERTY);
    return isLinux() && (chosen == null || chosen.equalsIgnoreCase("POSIX_SPAWN"))
        ? "this JVM cannot start programs after an update of its JDK: start it with "
            + OPTION
            + ", or stop it before each update"
        : null;
  }

  public static boolean isLinux() {
    return "Linux".equals(System.getProperty("os.name"));
  }
}
