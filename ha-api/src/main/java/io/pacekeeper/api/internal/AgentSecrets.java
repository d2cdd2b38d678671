package io.pacekeeper.api.internal;

import io.pacekeeper.api.AgentDefinition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the passwords among an agent's parameters, which every role could read in the store. */
public final class AgentSecrets {
  /** What only resembles a password: an image's digest, an abstract socket, a flag, a folder. */
  private static final Pattern HARMLESS =
      Pattern.compile("@sha256:|:@|(?i:password=(yes|no|true|false)(?!\\S))|\\bPWD=/");

  private AgentSecrets() {}

  /** Returns the parameters whose values logs and {@code pk} hide, except the names of files. */
  public static List<String> in(AgentDefinition agent) {
    Map<String, String> shown = agent.masked().parameters();
    return agent.parameters().entrySet().stream()
        .filter(one -> !one.getKey().endsWith(AgentDefinition.FROM_FILE))
        .filter(one -> !one.getValue().isEmpty() && !one.getValue().equals(shown.get(one.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Refuses a password that code gives to an agent. Do not check stored definitions, because
   * administrators and older releases may have put passwords there.
   */
  public static void requireNone(@Nullable AgentDefinition agent) {
    List<String> secrets = agent == null ? List.of() : in(withoutLookalikes(agent));
    if (agent != null && !secrets.isEmpty()) {
      throw new IllegalArgumentException(
          "the parameter %1$s of %2$s looks like a password, which an agent takes only from a file: put the value into a file on each host, and give it with secretFile(\"%1$s\", path)"
              .formatted(secrets.getFirst(), agent.name()));
    }
  }

  /**
   * A log may hide too much, but a refusal must not stop a correct set-up. So of a value such as
   * {@code -p 80:80 -e MAIL=ops@example.com}, keep only a word that has a password by itself.
   */
  private static AgentDefinition withoutLookalikes(AgentDefinition agent) {
    TreeMap<String, String> words = new TreeMap<>(agent.parameters());
    words.keySet().removeIf(name -> name.endsWith(AgentDefinition.FROM_FILE));
    words.replaceAll((_, value) ->
        Stream.of(
                HARMLESS.matcher(value.replaceAll("\\s*=\\s*", "=")).replaceAll(" ").split("\\s+"))
            .filter(word -> !word.equals(UserText.withoutPassword(word)))
            .findFirst()
            .orElse(value.isEmpty() ? "" : "word"));
    return new AgentDefinition(agent.name(), words);
  }
}
