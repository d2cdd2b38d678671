package io.pacekeeper.cli.agents;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Role;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.MetaAttribute;
import io.pacekeeper.core.cib.MetaAttribute.Scope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The arguments that follow a resource's name, in the syntax of pcs: {@code ip=10.0.0.1 op monitor
 * interval=5s meta priority=1 clone clone-max=2}.
 *
 * @param parameters the parameters of the agent
 * @param settings meta attributes and limits of operations, under their names as overrides
 * @param cloning {@code clone}, {@code promotable}, or null
 */
public record ResourceWords(
    SortedMap<String, String> parameters,
    SortedMap<String, String> settings,
    @Nullable String cloning) {
  /** Reads the words after the name of this resource. */
  public static ResourceWords parse(String resource, List<String> words) {
    Deque<String> left = new ArrayDeque<>(words);
    SortedMap<String, String> parameters = pairs(left);
    List<String> settings = new ArrayList<>();
    String cloning = null;
    String section = "";
    while (!left.isEmpty()) {
      String word = left.remove();
      if (word.equals("op") && !left.isEmpty() && !left.element().contains("=")) {
        section = word;
      } else if (Set.of("meta", "clone", "promotable", "master").contains(word)) {
        section = word;
        if (!word.equals("meta")) {
          cloning = word.equals("clone") ? word : "promotable";
          skipCloneId(resource, left);
        }
        pairs(left).forEach((name, value) -> settings.add(name + "=" + value));
      } else if (section.equals("op") && !left.isEmpty() && left.element().contains("=")) {
        operation(word, pairs(left)).forEach((name, value) -> settings.add(name + "=" + value));
      } else {
        throw new HaException(
            "unexpected word '"
                + word
                + "': write NAME=VALUE, op OPERATION NAME=VALUE, or meta NAME=VALUE");
      }
    }
    return new ResourceWords(parameters, meta(settings), cloning);
  }

  /** Reads the words after {@code pk resource clone RESOURCE}. */
  static SortedMap<String, String> ofClone(String resource, List<String> words) {
    Deque<String> left = new ArrayDeque<>(words);
    skipCloneId(resource, left);
    left.remove("meta");
    return meta(List.copyOf(left));
  }

  private static void skipCloneId(String resource, Deque<String> left) {
    String word = left.peek();
    if (word != null
        && !word.contains("=")
        && !word.matches("op|meta|clone|promotable")
        && !left.remove().equals(resource + "-clone")) {
      throw new HaException(
          "unexpected word '%s': write NAME=VALUE; a clone has no id of its own, so name only the resource, and later call the clone RESOURCE or RESOURCE-clone"
              .formatted(word));
    }
  }

  /** Reads meta attributes, also in the words of older versions of Pacemaker. */
  public static SortedMap<String, String> meta(List<String> words) {
    return CommandInput.pairs(
        words.stream()
            .map(word -> word.replaceFirst("^master-(?=(node-)?max=)", "promoted-"))
            .map(word -> word.replaceFirst("^target-role=(?i)master$", "target-role=Promoted"))
            .map(word -> word.replaceFirst("^target-role=(?i)slave$", "target-role=Unpromoted"))
            .toList());
  }

  /** Returns whether a word sets a meta attribute that only clones have. */
  public static boolean isOfClone(String word) {
    String modern = word.replaceFirst("^master-", "promoted-");
    return MetaAttribute.settableNames(Scope.CLONE, Scope.PROMOTABLE).stream()
        .anyMatch(name -> modern.startsWith(name + "="));
  }

  /** Returns the limits of an operation as overrides. */
  static SortedMap<String, String> operation(String name, Map<String, String> limits) {
    Map<String, String> rest = new TreeMap<>(limits);
    rest.remove("depth", "0"); // The default, which recipes copy from the advice of agents.
    String enabled = rest.remove("enabled");
    if (enabled != null && !CommandInput.value("enabled", enabled, AttributeValue::flag)) {
      throw new HaException(
          "an operation cannot be disabled: to pause the monitors, use pk resource maintenance");
    }
    String role = name.equals("monitor") ? rest.remove("role") : null;
    boolean promoted =
        role != null && CommandInput.value("role", role, ResourceWords::role) == Role.PROMOTED;
    if (!name.endsWith("monitor") && rest.getOrDefault("interval", "").matches("0s?")) {
      rest.remove("interval"); // pcs writes this for one-off operations.
    }
    SortedMap<String, String> settings = new TreeMap<>();
    rest.forEach((limit, value) ->
        settings.put("op." + (promoted ? "promoted-monitor" : name) + "." + limit, value));
    return settings;
  }

  /** Reads a role by its present or its former name. */
  static Role role(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "master" -> Role.PROMOTED;
      case "slave" -> Role.UNPROMOTED;
      default -> AttributeValue.word(Role.class, word);
    };
  }

  private static SortedMap<String, String> pairs(Deque<String> left) {
    List<String> texts = new ArrayList<>();
    while (!left.isEmpty() && left.element().contains("=")) {
      texts.add(left.remove());
    }
    return CommandInput.pairs(texts);
  }
}
