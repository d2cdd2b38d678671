package io.pacekeeper.api.internal.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Passes environment variables to a program in UTF-8. Java encodes them in the charset of its
 * locale, and silently puts question marks for what that lacks.
 */
public final class Utf8Environment {
  private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  private Utf8Environment() {}

  /** Starts a program. Its process is the one that is returned, even if a shell comes first. */
  static Process start(ProcessBuilder builder) throws IOException {
    // Java encodes variables in this charset, not in the default one.
    boolean utf8 = "UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"));
    return (utf8 ? builder : throughShell(builder)).start();
  }

  /** Returns whether a variable survives a shell, which drops those with other names. */
  public static boolean isShellName(String name) {
    return SHELL_NAME.matcher(name).matches();
  }

  /** Escapes the values, and has a shell restore them. No value is a part of a command line. */
  static ProcessBuilder throughShell(ProcessBuilder builder) throws IOException {
    StringBuilder script = new StringBuilder();
    for (Map.Entry<String, String> variable : builder.environment().entrySet()) {
      String name = variable.getKey();
      if (variable.getValue().chars().anyMatch(c -> c > Byte.MAX_VALUE)) {
        variable.setValue(escaped(variable.getValue()));
        // The dot keeps line ends, which the shell would cut off.
        script.append("%1$s=$(printf '%%b.' \"$%1$s\"); %1$s=${%1$s%%.}; ".formatted(name));
      }
    }
    if (script.isEmpty()) {
      return builder;
    }
    for (String name : builder.environment().keySet()) {
      if (!isShellName(name)) {
        throw new IOException(
            "the variable %s cannot be passed beside values that are not ASCII: start the JVM with LC_ALL=C.UTF-8"
                .formatted(name));
      }
    }
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", script + "exec \"$@\"", "sh"));
    command.addAll(builder.command());
    return builder.command(command);
  }

  private static String escaped(String value) {
    StringBuilder text = new StringBuilder();
    for (byte one : value.getBytes(StandardCharsets.UTF_8)) {
      if (one < 0 || one == '\\') {
        text.append("\\0").append(Integer.toOctalString(Byte.toUnsignedInt(one)));
      } else {
        text.append((char) one);
      }
    }
    return text.toString();
  }
}
