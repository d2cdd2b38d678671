package io.pacekeeper.core.constraint;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.rule.AttributeExpression;
import io.pacekeeper.core.policy.rule.Expression;
import io.pacekeeper.core.policy.rule.Rule;
import io.pacekeeper.core.policy.rule.RuleContext;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.Discovery;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The {@link RuleLocation}s that are in force at one moment. */
public record RuleLocations(List<HeldLocation> locations) {

  private static final RuleContext ANY_TIME =
      RuleContext.timeOnly(new RuleTime(0, ZoneOffset.UTC), seconds -> {});

  /**
   * A location with the resources that it is for.
   *
   * @param settled its rule, with the dates evaluated
   */
  public record HeldLocation(String id, List<String> members, RuleLocation location, Rule settled) {
    /** Returns whether the rule or its score reads a node attribute other than the node's name. */
    public boolean readsAttributes() {
      return location.scoreAttribute() != null || readsAttributes(settled);
    }

    private static boolean readsAttributes(Expression expression) {
      return expression instanceof Rule rule
          ? rule.expressions().stream().anyMatch(one -> readsAttributes(one))
          : expression instanceof AttributeExpression one && !one.attribute().startsWith("#");
    }

    private @Nullable Integer score(Map<String, String> attributes) {
      if (!ANY_TIME.withNode(attributes).holds(settled)) {
        return null;
      } else if (location.scoreAttribute() == null) {
        return location.score();
      }
      String value = attributes.get(location.scoreAttribute());
      return Words.isScore(value) ? Words.score(value) : null;
    }
  }

  /**
   * What a location means for one resource on one node.
   *
   * @param probed whether the node may probe the resource
   */
  public record Preference(
      String resource, LocationConstraint location, HeldLocation source, boolean probed) {
    /** Returns the cause in words. */
    public String describe() {
      boolean elsewhere = !probed && source.location().discovery() == Discovery.EXCLUSIVE;
      return "%s %s (%s)"
          .formatted(
              elsewhere ? "resource-discovery is exclusive to" : "rule",
              RuleText.format(source.location().rule()),
              source.id());
    }
  }

  public RuleLocations {
    locations = List.copyOf(locations);
  }

  /** Returns what the locations mean for a node with these attributes. */
  public List<Preference> on(String node, Map<String, String> own) {
    Map<String, String> attributes = new HashMap<>(own);
    attributes.put(RuleText.NODE_NAME, node);
    attributes.put("#kind", "cluster");
    List<Preference> all = new ArrayList<>();
    Map<String, HeldLocation> exclusive = new TreeMap<>();
    Set<String> admitted = new HashSet<>();
    for (HeldLocation held : locations) {
      Integer score = held.score(attributes);
      Discovery discovery = held.location().discovery();
      if (discovery == Discovery.EXCLUSIVE) {
        held.members().forEach(id -> exclusive.putIfAbsent(id, held));
        admitted.addAll(score == null ? List.of() : held.members());
      }
      if (score != null) {
        // A ban of a group holds for each member; a preference must count only once. The others
        // get 0, which admits them to the node if the cluster is not symmetric.
        for (String id : held.members()) {
          boolean counts = score <= -Score.INFINITY || id.equals(held.members().get(0));
          LocationConstraint here =
              new LocationConstraint(node, null, counts ? score : 0, held.location().role());
          all.add(new Preference(id, here, held, discovery != Discovery.NEVER));
        }
      }
    }
    exclusive.keySet().removeAll(admitted);
    exclusive.forEach((id, held) ->
        all.add(new Preference(id, LocationConstraint.onNode(node, -Score.INFINITY), held, false)));
    return all;
  }

  /** Returns whether the date alone bans a resource, or its promotion, from all possible nodes. */
  public boolean pauses(String resource, boolean promoted) {
    return locations.stream()
        .filter(held -> held.members().contains(resource) && holdsAnywhere(held.settled()))
        .map(HeldLocation::location)
        .anyMatch(one ->
            one.scoreAttribute() == null
                && one.score() <= -Score.INFINITY
                && (promoted || one.role() != Role.PROMOTED));
  }

  private static boolean holdsAnywhere(Expression settled) {
    return settled instanceof Rule rule
        && (rule.any()
            ? rule.expressions().stream().anyMatch(RuleLocations::holdsAnywhere)
            : rule.expressions().stream().allMatch(RuleLocations::holdsAnywhere));
  }

  public boolean isEmpty() {
    return locations.isEmpty();
  }
}
