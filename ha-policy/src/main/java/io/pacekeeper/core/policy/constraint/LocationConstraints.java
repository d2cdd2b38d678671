package io.pacekeeper.core.policy.constraint;

import io.pacekeeper.core.policy.model.LocationDefinition;
import io.pacekeeper.core.policy.model.ResourceSetDefinition;
import io.pacekeeper.core.policy.operation.Parameters;
import io.pacekeeper.core.policy.rule.Comparisons;
import io.pacekeeper.core.policy.rule.Rule;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.Discovery;
import io.pacekeeper.core.policy.working.Location;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Splits location constraints into one preference per resource. */
final class LocationConstraints {
  private final WorkingSet working;
  private final SetExpansion expansion;
  private final Parameters parameters;

  // Thousands of constraints have the same nodes and the same score, so they share their arrays.
  private final IdentityHashMap<List<String>, int[]> indexesOfNodes = new IdentityHashMap<>();
  private final Map<Integer, int[]> repeatedScores = new HashMap<>();

  LocationConstraints(WorkingSet working, SetExpansion expansion, Parameters parameters) {
    this.working = working;
    this.expansion = expansion;
    this.parameters = parameters;
  }

  void unpack(LocationDefinition location) {
    List<ResourceSetDefinition> sets = expansion.expand(location.sets());
    String id = location.resource();
    if (sets.isEmpty() && id != null && expansion.tag(id) != null) {
      sets = List.of(expansion.setOf(id, null, location.role()));
    }
    if (!sets.isEmpty()) {
      for (ResourceSetDefinition set : sets) {
        List<WorkingResource> known = expansion.known(set);
        for (WorkingResource resource : known) {
          unpack(location, resource, set.role(), set.score(), null);
        }
        if (known.size() < set.members().size()) {
          return;
        }
      }
      return;
    }
    WorkingResource resource = expansion.resource(id);
    if (resource != null) {
      unpack(location, resource, null, null, null);
    }
    if (location.pattern() != null) {
      unpackPattern(location, location.pattern());
    }
  }

  private void unpackPattern(LocationDefinition location, String text) {
    boolean inverted = text.startsWith("!");
    Pattern pattern;
    try {
      pattern = Pattern.compile(inverted ? text.substring(1) : text);
    } catch (PatternSyntaxException e) {
      return;
    }
    for (WorkingResource resource : working.resources()) {
      Matcher matcher = pattern.matcher(resource.id());
      boolean found = matcher.find();
      if (found && !inverted) {
        List<String> matches = new ArrayList<>();
        for (int group = 0; group <= matcher.groupCount(); group++) {
          String match = matcher.group(group);
          matches.add(match == null ? "" : match);
        }
        unpack(location, resource, null, null, matches);
      } else if (!found && inverted) {
        unpack(location, resource, null, null, null);
      }
    }
  }

  private void unpack(
      LocationDefinition location,
      WorkingResource resource,
      @Nullable String setRole,
      @Nullable String setScore,
      @Nullable List<String> matches) {
    String score = setScore == null ? location.score() : setScore;
    String node = location.node();
    if ((node == null && location.nodes().isEmpty()) || score == null) {
      for (Rule rule : location.rules()) {
        unpackRule(location, resource, rule, matches);
      }
      return;
    }
    int[] nodes =
        node == null
            ? indexesOfNodes.computeIfAbsent(location.nodes(), this::indexes)
            : indexes(List.of(node));
    if (nodes.length == 0) {
      return;
    }
    Role role = Role.of(setRole == null ? location.role() : setRole);
    boolean filters = role == Role.PROMOTED || role == Role.STOPPED;
    add(
        working,
        new Location(
            location.id(),
            resource,
            filters ? role : Role.UNKNOWN,
            discovery(location),
            nodes,
            repeatedScores.computeIfAbsent(working.options().score(score), this::forEveryNode)));
  }

  private int[] indexes(List<String> names) {
    int[] indexes = new int[names.size()];
    int count = 0;
    for (String name : names) {
      WorkingNode node = working.nodeByName(name);
      if (node != null) {
        indexes[count++] = node.index();
      }
    }
    return Arrays.copyOf(indexes, count);
  }

  private int[] forEveryNode(int score) {
    int[] scores = new int[working.nodes().size()];
    Arrays.fill(scores, score);
    return scores;
  }

  private void unpackRule(
      LocationDefinition location,
      WorkingResource resource,
      Rule rule,
      @Nullable List<String> matches) {
    Role role = Role.parse(rule.role());
    if (rule.role() != null && (role == null || role == Role.UNKNOWN)) {
      return;
    }
    int size = working.nodes().size();
    int[] nodes = new int[size];
    int[] scores = new int[size];
    int count = 0;
    for (WorkingNode node : working.nodes()) {
      Integer score =
          parameters.holds(rule, node, resource, matches) ? score(rule, node, matches) : null;
      if (score != null) {
        nodes[count] = node.index();
        scores[count] = score;
        count++;
      }
    }
    add(
        working,
        new Location(
            location.id(),
            resource,
            role == Role.PROMOTED || role == Role.STOPPED ? role : Role.UNKNOWN,
            discovery(location),
            Arrays.copyOf(nodes, count),
            Arrays.copyOf(scores, count)));
  }

  /** Returns the score of a rule on a node; null: the rule has none for it. */
  private @Nullable Integer score(Rule rule, WorkingNode node, @Nullable List<String> matches) {
    if (rule.score() != null) {
      return working.options().score(rule.score());
    }
    if (rule.scoreAttribute() == null) {
      return 0;
    }
    String value = node.attribute(Comparisons.expanded(rule.scoreAttribute(), matches));
    return Words.isScore(value) ? working.options().score(value) : null;
  }

  private static Discovery discovery(LocationDefinition location) {
    String word = location.discovery();
    return switch (word == null ? "always" : word.toLowerCase(Locale.ROOT)) {
      case "never" -> Discovery.NEVER;
      case "exclusive" -> Discovery.EXCLUSIVE;
      default -> Discovery.ALWAYS;
    };
  }

  /** Adds a preference. Exclusive discovery applies even if no node matches. */
  static void add(WorkingSet working, Location location) {
    if (location.discovery() == Discovery.EXCLUSIVE) {
      location.resource().set(ResourceFlag.EXCLUSIVE_DISCOVERY);
    }
    working.locations().add(location);
    location.resource().locations().add(location);
  }
}
