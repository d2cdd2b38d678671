package io.pacekeeper.core.release;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.ResourceKind;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps the number of instances that is in force, unless the version changes. Shard 3 of 32 and
 * shard 35 of 64 may work on the same data, so another number needs the user's word.
 */
final class Numbers {
  private Numbers() {}

  /** Returns declarations with the numbers that the same version has in force. */
  static Release asInForce(ConfigDocument config, DeclaredDocument document) {
    Application declared = document.declarations();
    Release release = new Release(document.application(), declared);
    SortedMap<String, ClonePolicy> numbers = disputed(config, declared);
    if (numbers.isEmpty()) {
      return release;
    }
    // A new member gets the number of its group.
    for (List<ResourceDefinition> members : release.groups().values()) {
      members.stream()
          .map(member -> numbers.get(member.id()))
          .filter(Objects::nonNull)
          .findFirst()
          .ifPresent(
              number ->
                  members.stream()
                      .filter(ResourceDefinition::isGloballyUnique)
                      .forEach(member -> numbers.putIfAbsent(member.id(), number)));
    }
    SortedMap<String, ResourceDefinition> services = new TreeMap<>(declared.resources());
    numbers.forEach(
        (id, number) ->
            services.computeIfPresent(
                id, (same, one) -> DefinitionChanges.withNumbers(one, number)));
    return new Release(
        document.application(),
        new Application(declared.version(), services, declared.fencing(), declared.properties()));
  }

  /** Returns the number in force of each service that is declared with another one. */
  static SortedMap<String, ClonePolicy> disputed(ConfigDocument config, Application declared) {
    SortedMap<String, ClonePolicy> numbers = new TreeMap<>();
    for (ResourceDefinition service : declared.resources().values()) {
      if (!service.isGloballyUnique()) {
        continue;
      }
      for (Application application : config.applications().values()) {
        ResourceDefinition inForce = application.resources().get(service.id());
        if (inForce != null) {
          ResourceKind kind = ResourceKind.of(inForce);
          if (application.version() == declared.version()
              && !application.withheld().contains(service.id())
              && kind.renumbers(ResourceKind.of(service))) {
            numbers.put(service.id(), Objects.requireNonNull(inForce.cloning()));
          }
          break;
        }
      }
    }
    return numbers;
  }
}
