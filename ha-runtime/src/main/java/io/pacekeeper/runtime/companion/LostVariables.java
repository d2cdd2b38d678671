package io.pacekeeper.runtime.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the environment variables that a parent shell has dropped instead of passing them on to
 * this JVM. For example, dash drops {@code spring.profiles.active}, because the name contains dots.
 * A start script cannot detect the loss, because dash and BusyBox hide such variables from scripts.
 *
 * <p>This class compares the JVM's environment with those of the shells, which it reads from {@code
 * /proc}. That works only for shells that are still running: those that wait for this JVM to exit,
 * and the one that runs the script {@code pk-guard}.
 *
 * <p>Most lost variables only cause a warning. If an important one is lost, {@link LostSettings}
 * refuses to start the node.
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

  private static final Set<String> SHELLS = Set.of("sh", "ash", "dash", "bash", "busybox");
  private static final int MAX_SHELLS = 16;
  private static final Pattern PARENT = Pattern.compile("(?m)^PPid:\\s*(\\d+)");

  private LostVariables() {}

  /** Returns the sorted names of the lost variables. */
  public static List<String> names() {
    return List.copyOf(find().keySet());
  }

  /** Returns the lost variables, sorted by name. Never show a value: it could be a password. */
  static Map<String, String> find() {
    return find(Path.of("/proc"), System.getenv(ContainerLayout.GUARD));
  }

  static Map<String, String> find(Path proc, @Nullable String guard) {
    List<String> shells = waitingShells(proc);
    if (guard != null && guard.matches("[0-9]+")) {
      shells.add(guard);
    }
    Map<String, String> lost = new TreeMap<>();
    for (String shell : shells) {
      try {
        Map<String, String> given = unusual(proc.resolve(shell));
        given.keySet().removeAll(unusual(proc.resolve("self")).keySet());
        given.forEach(lost::putIfAbsent);
      } catch (IOException ignored) {
        // The shell runs as another user, or this is not Linux.
      }
    }
    return lost;
  }

  /** Returns the process ids of this JVM's parent, grandparent and so on, while they are shells. */
  private static List<String> waitingShells(Path proc) {
    List<String> shells = new ArrayList<>();
    try {
      String parent = parentOf(proc.resolve("self"));
      while (shells.size() < MAX_SHELLS && isShell(proc.resolve(parent))) {
        shells.add(parent);
        parent = parentOf(proc.resolve(parent));
      }
    } catch (IOException ignored) {
      // There is no further ancestor, or this user may not read its entry in /proc.
    }
    return shells;
  }

  private static String parentOf(Path process) throws IOException {
    Matcher parent = PARENT.matcher(read(process.resolve("status")));
    return parent.find() ? parent.group(1) : "0";
  }

  private static boolean isShell(Path process) throws IOException {
    Path program = Files.readSymbolicLink(process.resolve("exe"));
    return SHELLS.contains(String.valueOf(program.getFileName()));
  }

  private static Map<String, String> unusual(Path process) throws IOException {
    Map<String, String> variables = new TreeMap<>();
    for (String variable : read(process.resolve("environ")).split("\0")) {
      String name = variable.substring(0, Math.max(0, variable.indexOf('=')));
      if (name.matches(SETTING) && !name.matches(SHELL_NAME)) {
        variables.put(name, variable.substring(name.length() + 1));
      }
    }
    return variables;
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }
}
