package io.pacekeeper.cli.shared;

import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.core.admin.Requester;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats values consistently for all commands. */
public final class DisplayText {
  private DisplayText() {}

  /** Returns a moment in the time zone of this host. */
  public static String time(Instant moment) {
    return Requester.time(moment, ZoneId.systemDefault());
  }

  /** Returns a constant in lower case. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Returns {@code name=value} on one line, even if the value has line ends. */
  public static String setting(String name, String value) {
    return UserText.escaped(name + "=" + value);
  }

  /** Returns settings as they are given to a command: {@code cpu=4 memory=48}. */
  public static String settings(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(each -> setting(each.getKey(), each.getValue()))
        .collect(Collectors.joining(" "));
  }
}
