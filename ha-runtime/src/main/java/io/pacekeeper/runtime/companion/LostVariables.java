package io.pacekeeper.runtime.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the environment variables that pk-guard, the script that starts the JVM in a container, was
 * started with, and that a shell has not passed on to this JVM. For example, dash drops {@code
 * spring.profiles.active}, because the name has dots. The script cannot detect the loss, because
 * dash and BusyBox hide such variables from it.
 *
 * <p>Our entry points start {@code pk-guard} with {@code bash}, but the script's first line does
 * not demand it, because many images lack it. The node starts even if variables are lost, since
 * most of them do no harm, and a refusal would stop pods that work.
 *
 * <p>See {@code docs/design/companion.md#containers}.
 */
public final class LostVariables {
  /**
   * Matches the variable names that are valid in a shell, such as {@code JAVA_HOME}. Shells drop
   * only variables with other names, so the search for dropped variables skips these names.
   */
  private static final String SHELL_NAME = "[A-Za-z_][A-Za-z0-9_]*";

  /**
   * Matches the names of environment variables that look like a setting, such as {@code
   * server.port}. Only such names are reported. Any other "name" may really be a line of a
   * multi-line secret, which must not be logged.
   */
  private static final String SETTING = "[\\w.\\[\\]-]+";

  private LostVariables() {}

  /**
   * Returns the sorted names of the environment variables that a shell has dropped between the
   * start script pk-guard and this JVM. The list is empty without pk-guard, or if the script's
   * environment cannot be read.
   */
  public static List<String> names() {
    String guard = System.getenv(ContainerLayout.GUARD);
    return guard == null ? List.of() : names(Path.of("/proc"), guard);
  }

  static List<String> names(Path proc, String guard) {
    if (!guard.matches("[0-9]+")) {
      return List.of();
    }
    try {
      SortedSet<String> lost = unusualNames(proc.resolve(guard));
      lost.removeAll(unusualNames(proc.resolve("self")));
      return List.copyOf(lost);
    } catch (IOException e) {
      // The environment of the start script pk-guard cannot be read: the JVM runs as another user,
      // or this is not Linux.
      return List.of();
    }
  }

  private static SortedSet<String> unusualNames(Path process) throws IOException {
    SortedSet<String> names = new TreeSet<>();
    String environment = new String(Files.readAllBytes(process.resolve("environ")), UTF_8);
    for (String variable : environment.split("\0")) {
      String name = variable.substring(0, Math.max(0, variable.indexOf('=')));
      if (name.matches(SETTING) && !name.matches(SHELL_NAME)) {
        names.add(name);
      }
    }
    return names;
  }
}
