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
import org.jspecify.annotations.Nullable;

/**
 * Keeps the number of instances that is in force. Shard 3 of 32 and shard 35 of 64 may work on the
 * same data, so another number needs the user's word: {@code from} for shards, and another version
 * for other numbered instances. Shards that are not in force have the number of their checkpoints.
 */
final class Numbers {
  private Numbers() {}

  /** Returns declarations with the numbers in force, unless they ask for others. */
  static Release asInForce(
      ConfigDocument config, DeclaredDocument document, StoredCheckpoints checkpoints) {
    Application declared = document.declarations();
    Release release = new Release(document.application(), declared);
    SortedMap<String, ClonePolicy> numbers = disputed(config, declared);
    for (ResourceDefinition service : declared.resources().values()) {
      ClonePolicy known = ofShards(config, service, checkpoints);
      if (known != null && isUnasked(service, ResourceKind.of(service).numbers(), known)) {
        numbers.put(service.id(), known);
      }
    }
    if (numbers.isEmpty()) {
      return release;
    }
    // A new member gets the number of its group.
    for (List<ResourceDefinition> members : release.groups().values()) {
      members.stream()
          .map(member -> numbers.get(member.id()))
          .filter(Objects::nonNull)
          .findFirst()
          .ifPresent(number ->
              members.stream()
                  .filter(ResourceDefinition::isGloballyUnique)
                  .forEach(member -> numbers.putIfAbsent(member.id(), number)));
    }
    SortedMap<String, ResourceDefinition> services = new TreeMap<>(declared.resources());
    numbers.forEach((id, number) ->
        services.computeIfPresent(id, (same, one) -> DefinitionChanges.withNumbers(one, number)));
    return new Release(
        document.application(),
        new Application(
            declared.version(),
            services,
            declared.fencing(),
            declared.properties(),
            declared.withheld(),
            declared.refused()));
  }

  /** Returns the number that shards have had so far. Null if they are new, or are no shards. */
  static @Nullable ClonePolicy ofShards(
      ConfigDocument config, ResourceDefinition service, StoredCheckpoints checkpoints) {
    if (!service.isSharded()) {
      return null;
    }
    for (Application application : config.applications().values()) {
      ResourceDefinition inForce = application.resources().get(service.id());
      if (inForce != null && inForce.isGloballyUnique()) {
        ClonePolicy number = Objects.requireNonNull(inForce.cloning());
        return needsFrom(Objects.requireNonNull(service.cloning()), number) ? number : null;
      }
    }
    return checkpoints.shards(service.id());
  }

  /** Returns whether a number would replace the known one without the word of these shards. */
  static boolean isUnasked(ResourceDefinition shards, int number, ClonePolicy known) {
    return number != known.max() && Objects.requireNonNull(shards.cloning()).from() != known.max();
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
          if (ResourceKind.of(inForce).renumbers(ResourceKind.of(service))) {
            ClonePolicy number = Objects.requireNonNull(inForce.cloning());
            ClonePolicy own = Objects.requireNonNull(service.cloning());
            boolean asked =
                needsFrom(own, number)
                    ? own.from() == number.max()
                    : application.version() != declared.version()
                        || application.withheld().contains(service.id())
                        || application.refused().containsKey(service.id());
            if (!asked) {
              numbers.put(service.id(), number);
            }
          }
          break;
        }
      }
    }
    return numbers;
  }

  /** What is in force need not be marked as shards: an older node may have written it. */
  static boolean needsFrom(ClonePolicy declared, ClonePolicy inForce) {
    return declared.sharded() && DefinitionChanges.fitsShards(inForce);
  }
}
