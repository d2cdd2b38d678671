package io.pacekeeper.simulator.neighbour;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The first violation of each rule in a history, and the exceptions that the history has needed.
 */
final class Verdicts {
  final Map<String, String> violations = new LinkedHashMap<>();
  final Set<Exemption> used = EnumSet.noneOf(Exemption.class);
  private final Facts facts;

  Verdicts(Facts facts) {
    this.facts = facts;
  }

  void fail(Class<?> rule, String what) {
    violations.putIfAbsent(
        rule.getSimpleName(), "at %s s, %s".formatted(Math.round(facts.now()), what));
  }

  boolean excepts(Exemption exemption, boolean applies) {
    if (applies) {
      used.add(exemption);
    }
    return applies;
  }
}
