package io.pacekeeper.core.cib;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DeclaredKinds;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What places shards, besides their definitions.
 *
 * @param stopped the shards that are to stop, such as {@code tenant:7}
 * @param locations the constraints of single shards
 * @param balancedFrom when the shards of each resource may move for balance; at once if it is
 *     missing
 */
public record ShardPlacement(
    Set<String> stopped, List<ResourceLocation> locations, Map<String, Instant> balancedFrom) {
  public static final ShardPlacement NONE = new ShardPlacement(Set.of(), List.of(), Map.of());

  /** A node that has joined may be one step of a deployment, whose next step fills it. */
  private static final Duration AFTER_JOIN = Duration.ofSeconds(30);

  /** Different releases are a sure sign of a deployment, but a canary may stay for days. */
  private static final Duration BETWEEN_RELEASES = Duration.ofMinutes(15);

  public ShardPlacement {
    stopped = ImmutableSortedSet.copyOf(stopped);
    locations = List.copyOf(locations);
    balancedFrom = ImmutableSortedMap.copyOf(balancedFrom);
  }

  /** Returns what administrators want of single shards. */
  static ShardPlacement of(DirectivesDocument directives, Instant now) {
    Set<String> stopped = new HashSet<>();
    directives
        .stopped()
        .forEach((name, claims) -> {
          if (InstanceName.isNumbered(name) && Claim.anyHolds(claims, now)) {
            stopped.add(name);
          }
        });
    return new ShardPlacement(stopped, List.of(), Map.of())
        .with(directives.locations().stream().filter(one -> one.holds(now)).toList());
  }

  /** Returns whether a name is that of a shard of these resources. */
  public static boolean isShard(String name, Map<String, ResourceDefinition> resources) {
    String id = InstanceName.resource(name);
    ResourceDefinition definition = resources.get(id);
    ClonePolicy cloning = definition == null ? null : definition.cloning();
    int number = InstanceName.instance(name);
    return cloning != null
        && cloning.sharded()
        && number >= 0
        && number < cloning.max()
        && name.equals(InstanceName.of(id, number));
  }

  /** Returns a copy that has those of these constraints, too, that name a shard. */
  ShardPlacement with(List<ResourceLocation> more) {
    List<ResourceLocation> all = new ArrayList<>(locations);
    more.stream().filter(one -> InstanceName.isNumbered(one.resource())).forEach(all::add);
    return new ShardPlacement(stopped, all, balancedFrom);
  }

  /** Returns until when the shards of a resource wait for a deployment, or null if they do not. */
  public @Nullable Instant delayedUntil(String resource, Instant now) {
    Instant from = balancedFrom.get(resource);
    return from != null && now.isBefore(from) ? from : null;
  }

  /** Returns a copy that waits for no deployment. */
  public ShardPlacement withoutDelay() {
    return new ShardPlacement(stopped, locations, Map.of());
  }

  /** Returns a copy that waits for the deployment which these nodes may be in. */
  ShardPlacement delayedBy(
      Collection<CibAssembly.NodeFacts> nodes,
      Collection<ResourceDefinition> resources,
      Instant now) {
    Map<String, Instant> times = new HashMap<>();
    for (ResourceDefinition resource : resources) {
      if (resource.isSharded()) {
        List<MemberDocument> members =
            nodes.stream()
                .map(CibAssembly.NodeFacts::member)
                .filter(Objects::nonNull)
                .filter(member -> member.agents().contains(resource.id()))
                .toList();
        Duration delay = differ(members) ? BETWEEN_RELEASES : AFTER_JOIN;
        members.stream()
            .map(MemberDocument::joined)
            // A clock that is far ahead must not hold the shards back for as long.
            .filter(joined -> joined.isBefore(now.plus(BETWEEN_RELEASES)))
            .max(Comparator.naturalOrder())
            .ifPresent(last -> times.put(resource.id(), last.plus(delay)));
      }
    }
    return new ShardPlacement(stopped, locations, times);
  }

  /** A member has a notice while its declarations are not those in force. */
  private static boolean differ(List<MemberDocument> members) {
    return members.stream().map(member -> member.notice() == null).distinct().count() > 1
        || members.stream()
                .map(MemberDocument::kinds)
                .filter(Objects::nonNull)
                .map(DeclaredKinds::version)
                .distinct()
                .count()
            > 1;
  }
}
