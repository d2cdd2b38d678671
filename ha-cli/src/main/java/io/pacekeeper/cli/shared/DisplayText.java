package io.pacekeeper.cli.shared;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.core.admin.Requester;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats values consistently for all commands. */
public final class DisplayText {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private DisplayText() {}

  /** Returns a moment in the time zone of this host. */
  public static String time(Instant moment) {
    return Requester.time(moment, ZoneId.systemDefault());
  }

  /** Returns a constant in lower case. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Returns settings as they are given to a command: {@code cpu=4 memory=48}. */
  public static String settings(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(" "));
  }

  /** Returns a JSON tree, pretty-printed. */
  public static String json(JsonNode json) {
    try {
      return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a JSON tree can always be written", e);
    }
  }

  /** Returns a JSON tree on one line. */
  public static String jsonLine(JsonNode json) {
    return json.toString();
  }
}
