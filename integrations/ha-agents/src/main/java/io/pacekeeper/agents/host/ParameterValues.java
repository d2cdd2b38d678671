package io.pacekeeper.agents.host;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.runtime.external.AgentFailure;
import io.pacekeeper.runtime.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The parameters of an agent with the contents of their files, for one call. */
final class ParameterValues {
  private static final int MAX_FILE_BYTES = 16_000;
  private static final Pattern PASSWORD = Pattern.compile("(?i)password\\s*=\\s*'?([^\\s'&;]+)");

  private final Map<String, String> values = new TreeMap<>();
  private final List<String> secrets = new ArrayList<>();

  ParameterValues(AgentDefinition agent) throws AgentFailure {
    for (Map.Entry<String, String> parameter : agent.parameters().entrySet()) {
      String name = AgentDefinition.plainName(parameter.getKey());
      boolean fromFile = !name.equals(parameter.getKey());
      String value = fromFile ? read(name, Path.of(parameter.getValue())) : parameter.getValue();
      values.put(name, value);
      boolean hasPassword = !UserText.withoutPassword(value).equals(value);
      if (!value.isEmpty() && (fromFile || hasPassword || AgentDefinition.isSecret(name))) {
        secrets.add(value);
      }
      // Also hide a password that is inside a value, because an agent may print it on its own.
      PASSWORD.matcher(value).results().forEach(found -> secrets.add(found.group(1)));
    }
  }

  /** Returns the agent without the parameters whose files cannot be read, and tells of each. */
  static AgentDefinition readable(AgentDefinition agent, Consumer<String> problems) {
    SortedMap<String, String> kept = new TreeMap<>();
    for (Map.Entry<String, String> parameter : agent.parameters().entrySet()) {
      String name = AgentDefinition.plainName(parameter.getKey());
      try {
        if (!name.equals(parameter.getKey())) {
          read(name, Path.of(parameter.getValue()));
        }
        kept.put(parameter.getKey(), parameter.getValue());
      } catch (AgentFailure e) {
        problems.accept(e.reason());
      }
    }
    return new AgentDefinition(agent.name(), kept);
  }

  private static String read(String name, Path file) throws AgentFailure {
    try {
      if (Files.isRegularFile(file) && Files.size(file) <= MAX_FILE_BYTES) {
        return TextFile.read(file).replaceFirst("[\r\n]+$", "");
      }
    } catch (IOException e) {
      // The message below covers it.
    }
    throw new AgentFailure(
        "%s cannot be read from %s: make that a readable text file in UTF-8 of at most %s bytes"
            .formatted(name, file, MAX_FILE_BYTES),
        Recovery.ELSEWHERE);
  }

  Map<String, String> all() {
    return values;
  }

  List<String> secrets() {
    return secrets;
  }
}
