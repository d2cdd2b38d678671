package io.pacekeeper.core.admin;

import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.OtherMeanings;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sets properties of the cluster.
 *
 * @param values the values by name; an empty one restores the value from code, or else the default
 */
public record SetProperties(SortedMap<String, String> values) implements Verb {
  public SetProperties {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    changed(ConfigDocument.EMPTY, values); // Refuses bad values before anybody connects.
  }

  /** Returns a configuration with these values. */
  public static ConfigDocument changed(ConfigDocument config, SortedMap<String, String> values) {
    return Refusals.checked(
        Reason.INVALID,
        () -> {
          ConfigDocument changed = config;
          for (Map.Entry<String, String> entry : values.entrySet()) {
            changed =
                entry.getValue().isEmpty()
                    ? DeclaredProperties.unset(changed, entry.getKey())
                    : DeclaredProperties.set(changed, entry.getKey(), entry.getValue());
          }
          return changed;
        });
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    ConfigDocument before = ClusterLookup.config(view);
    ConfigDocument after = changed(before, values);
    Edits edits = new Edits(view);
    if (!after.equals(before)) {
      String what =
          values.entrySet().stream()
              .map(one -> one.getKey() + "=" + one.getValue())
              .collect(Collectors.joining(" "));
      edits.config(any -> ConfigChecks.options(view.stored(), after).with(caller.note(view, what)));
    }
    List<String> lines = new ArrayList<>();
    values.keySet().forEach(name -> lines.add(outcome(name, before, after)));
    OtherMeanings.between(before, after).forEach(line -> lines.add("Warning: " + line));
    Plan plan = edits.plan(lines).confirmedBy(node -> true).awaitingIfAsked(caller, Goal::rest);
    return caller.timeout() != null && after.options().stopAllResources()
        ? plan.then(LingeringRuns.awaitStopped(caller.stepTimeout()))
        : plan;
  }

  private static String outcome(String name, ConfigDocument before, ConfigDocument after) {
    String was = ClusterProperty.of(name).value(before.options());
    String value = ClusterProperty.of(name).value(after.options());
    if (!value.equals(was)) {
      return "%s: %s (was %s)".formatted(name, value, was);
    }
    boolean isSet = DeclaredProperties.ofAdministrators(after).containsKey(name);
    if (isSet == DeclaredProperties.ofAdministrators(before).containsKey(name)) {
      return name + " is already " + value + "; nothing changed";
    }
    return "%s is already %s; from now on code %s change it"
        .formatted(name, value, isSet ? "does not" : "can");
  }
}
