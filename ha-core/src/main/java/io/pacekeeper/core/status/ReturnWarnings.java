package io.pacekeeper.core.status;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.DroppedStops;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Warns of a resource that stays stopped because of an old request. For example, an operator
 * disables a service, a release {@linkplain DroppedStops drops} the service, and a later release
 * declares it again. The old request then keeps the service disabled. There is no warning if
 * anybody has made a newer request to stop it, because the stop is then clearly intended.
 */
record ReturnWarnings(GroupSettings groups, DirectivesDocument directives, Cib cib, Instant now) {
  static void addTo(
      Warnings warnings,
      ConfigDocument config,
      DirectivesDocument directives,
      Cib cib,
      Instant now) {
    if (directives.stopped().values().stream().flatMap(List::stream).anyMatch(Claim::outlived)) {
      ReturnWarnings all = new ReturnWarnings(GroupSettings.of(config), directives, cib, now);
      warnings.addAll(Kind.RESOURCE, all.problems());
    }
  }

  private List<Problem> problems() {
    SortedMap<String, List<Claim>> returned = new TreeMap<>();
    for (String id : cib.resources().keySet()) {
      List<Claim> claims = new ArrayList<>(holding(id));
      claims.addAll(holding(groups.groupOf(id)));
      if (!claims.isEmpty() && claims.stream().allMatch(Claim::outlived)) {
        returned.put(id, claims);
      }
    }
    // Give a group's members one shared warning, because one command enables the whole group.
    for (String group : groups.names()) {
      List<String> members = groups.members(group);
      if (!holding(group).isEmpty() && returned.keySet().containsAll(members)) {
        List<Claim> claims = new ArrayList<>();
        members.forEach(id -> claims.addAll(Objects.requireNonNull(returned.remove(id))));
        returned.put(group, claims);
      }
    }
    return returned.entrySet().stream().map(one -> problem(one.getKey(), one.getValue())).toList();
  }

  private List<Claim> holding(@Nullable String name) {
    return name == null
        ? List.of()
        : Claim.holding(DirectivesDocument.of(directives.stopped(), name), now);
  }

  private Problem problem(String name, List<Claim> all) {
    ResourceDefinition resource = cib.resources().get(name);
    boolean job = resource != null && resource.handling().job();
    List<Claim> claims = Claim.longest(List.of(), all);
    return Problem.of(
        "%s is back after a deployment, but is still %s by %s"
            .formatted(
                name,
                job ? "paused" : "disabled",
                claims.stream().map(ReturnWarnings::describe).collect(Collectors.joining(" and "))),
        "if it should run again, use %s %s %s; if it should stay stopped, repeat %s %2$s"
            .formatted(
                job ? "pk job resume" : "pk resource enable",
                name,
                claims.size() == 1 ? claims.get(0).ownerOption() : "--everybody",
                job ? "pk job pause" : "pk resource disable"));
  }

  private static String describe(Claim claim) {
    return claim.owner() + (claim.reason().isEmpty() ? "" : " (" + claim.reason() + ")");
  }
}
