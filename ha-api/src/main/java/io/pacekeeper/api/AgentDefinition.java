package io.pacekeeper.api;

import io.pacekeeper.api.internal.UserText;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The name and the parameters of an external agent, as the cluster stores them.
 *
 * @param name {@code ocf:PROVIDER:TYPE}, {@code systemd:UNIT} or {@code fence_TYPE}
 * @param parameters the parameters, by name; see {@link #FROM_FILE} for passwords
 */
public record AgentDefinition(String name, SortedMap<String, String> parameters)
    implements ExternalAgent {
  /**
   * The suffix of a parameter whose value each host reads from a file, so that the cluster does not
   * store it: {@code password@file=/etc/pacekeeper/ipmi}.
   */
  public static final String FROM_FILE = "@file";

  private static final int MAX_CHARACTERS = 16_000;
  private static final Pattern NAME =
      Pattern.compile(
          "ocf(:\\w[\\w.+-]{0,127}){2}|systemd:\\w[\\w.@:\\\\-]{0,254}|fence_[\\w.-]{1,127}");
  private static final Pattern PARAMETER = Pattern.compile("[A-Za-z_][\\w.-]{0,127}(@file)?");
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i).*(passw(or)?d|pass|passphrase|pwd|secret|token|community|hexadecimal_kg|(api|secret|access)_?key)");

  public AgentDefinition {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not the name of an agent: write one like ocf:heartbeat:IPaddr2,"
              + " systemd:nginx.service or fence_ipmilan");
    }
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(Map.copyOf(parameters)));
    long length = 0;
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      requireValid(parameter.getKey(), parameter.getValue());
      length += parameter.getKey().length() + parameter.getValue().length();
    }
    if (length > MAX_CHARACTERS) {
      throw new IllegalArgumentException(
          "the parameters of %s have %s characters: leave at most %s"
              .formatted(name, length, MAX_CHARACTERS));
    }
  }

  /** Creates a definition without parameters. */
  public AgentDefinition(String name) {
    this(name, new TreeMap<>());
  }

  private static void requireValid(String parameter, String value) {
    if (!PARAMETER.matcher(parameter).matches()) {
      throw new IllegalArgumentException(
          "'"
              + parameter
              + "' is not the name of a parameter: use letters, digits and underscores");
    } else if (value.indexOf('\0') >= 0) {
      throw new IllegalArgumentException(
          "the value of " + parameter + " has a NUL character: remove it");
    } else if (parameter.endsWith(FROM_FILE) && !value.startsWith("/")) {
      throw new IllegalArgumentException(parameter + " needs the absolute path of a file");
    }
  }

  /** Returns the name of a parameter without {@link #FROM_FILE}. */
  public static String plainName(String parameter) {
    return parameter.replace(FROM_FILE, "");
  }

  /** Returns whether the name of a parameter suggests that its value must not be shown. */
  public static boolean isSecret(String parameter) {
    return SECRET.matcher(parameter).matches();
  }

  /** Returns a copy with another value of a parameter. An empty value removes the parameter. */
  public AgentDefinition with(String parameter, String value) {
    TreeMap<String, String> changed = new TreeMap<>(parameters);
    changed.keySet().removeIf(other -> plainName(other).equals(plainName(parameter)));
    if (!value.isEmpty()) {
      changed.put(parameter, value);
    }
    return new AgentDefinition(name, changed);
  }

  /** Returns a copy with asterisks in place of passwords. */
  public AgentDefinition masked() {
    TreeMap<String, String> shown = new TreeMap<>(parameters);
    shown.replaceAll(
        (parameter, value) -> isSecret(parameter) ? "***" : UserText.withoutPassword(value));
    return new AgentDefinition(name, shown);
  }

  /** Returns the name and the parameters, without passwords. */
  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(" ").add(name);
    masked().parameters.forEach((parameter, value) -> text.add(parameter + "=" + value));
    return text.toString();
  }
}
