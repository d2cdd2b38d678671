package io.pacekeeper.core.admin;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a command names: a resource, or a group with all its members. A clone can also be named as
 * in {@code pcs}: {@code cache-clone}.
 *
 * @param name its name
 * @param isGroup whether it is a group
 * @param members the resource, or the members of the group in the order in which they start
 */
public record ResourceTarget(String name, boolean isGroup, List<ResourceDefinition> members) {
  private static final String CLONE = "-clone";

  public ResourceTarget {
    members = List.copyOf(members);
  }

  /**
   * Returns what has this name.
   *
   * @throws ChangeRefusedException if nothing has, with the resources and groups that there are
   */
  public static ResourceTarget of(ClusterView view, String name) {
    // What cannot be read would show no resource at all.
    ClusterLookup.config(view);
    ResourceTarget found = orNull(view, name);
    ResourceTarget clone = found == null ? find(view, InstanceName.resource(name)) : null;
    if (clone != null && clone.first().cloning() != null) {
      throw new ChangeRefusedException(
          ChangeRefusedException.Reason.UNKNOWN_NAME,
          "%s names one instance, and this works only for a whole resource: name %s"
              .formatted(name, clone.name()));
    }
    if (found == null) {
      TreeSet<String> known = new TreeSet<>(view.cib().resources().keySet());
      view.cib().resources().values().stream()
          .map(ResourceDefinition::group)
          .filter(group -> group != null)
          .forEach(group -> known.add(group.name()));
      ClusterLookup.requireNoDevice(view, name);
      ClusterLookup.requireNotTurnedOff(view, name);
      throw ClusterLookup.unknown("resource", name, known);
    }
    return found;
  }

  /** Like {@link #of}, for the commands that also take one shard, such as {@code tenant:7}. */
  public static ResourceTarget orShard(ClusterView view, String name) {
    ResourceTarget all = find(view, InstanceName.resource(name));
    if (all == null || !all.first().isSharded() || !InstanceName.isNumbered(name)) {
      return of(view, name);
    }
    ResourceTarget shard = new ResourceTarget(name, all.isGroup, all.members);
    if (!ShardPlacement.isShard(shard.firstId(), view.cib().resources())) {
      throw new ChangeRefusedException(
          ChangeRefusedException.Reason.UNKNOWN_NAME,
          "unknown shard %s: name one of %s:0 to %2$s:%3$s"
              .formatted(name, all.name, Objects.requireNonNull(all.first().cloning()).max() - 1));
    }
    return shard;
  }

  /** Returns whether this is one shard of a resource or group. */
  boolean isShard() {
    return InstanceName.isNumbered(name);
  }

  /** Returns an id, with the number if this is a shard. */
  private String numbered(String id) {
    return id + name.substring(InstanceName.resource(name).length());
  }

  /** Returns what has this name, or null. */
  public static @Nullable ResourceTarget orNull(ClusterView view, String name) {
    ResourceTarget found = find(view, name);
    if (found == null && name.endsWith(CLONE)) {
      found = find(view, name.substring(0, name.length() - CLONE.length()));
      return found == null || found.first().cloning() == null ? null : found;
    }
    return found;
  }

  private static @Nullable ResourceTarget find(ClusterView view, String name) {
    ResourceDefinition resource = view.cib().resources().get(name);
    if (resource != null) {
      return new ResourceTarget(name, false, List.of(resource));
    }
    List<ResourceDefinition> members = members(view, name);
    return members.isEmpty() ? null : new ResourceTarget(name, true, members);
  }

  private static List<ResourceDefinition> members(ClusterView view, String group) {
    return view.cib().resources().values().stream()
        .filter(member -> group.equals(groupOf(member)))
        .sorted(
            Comparator.comparingInt(ResourceTarget::position).thenComparing(ResourceDefinition::id))
        .toList();
  }

  private static @Nullable String groupOf(ResourceDefinition member) {
    GroupMembership group = member.group();
    return group == null ? null : group.name();
  }

  private static int position(ResourceDefinition member) {
    GroupMembership group = member.group();
    return group == null ? 0 : group.position();
  }

  /** Returns the resource, or the first member: what is said of its place holds for the group. */
  public ResourceDefinition first() {
    return members.get(0);
  }

  /** Returns the first of the {@link #ids}. */
  public String firstId() {
    return numbered(first().id());
  }

  /** Returns the ids of the resource or the members; of a shard, with its number. */
  public List<String> ids() {
    return members.stream().map(member -> numbered(member.id())).toList();
  }

  /**
   * Returns the names under which a claim or setting is stored: that of a group, so that it holds
   * for later members, or the ids of its members while nodes may not understand that.
   */
  public List<String> holders(ClusterView view) {
    return view.groups().names().contains(name) ? List.of(name) : ids();
  }

  /** Returns the name under which a constraint is stored. See {@link #holders}. */
  public String holder(ClusterView view) {
    return isShard() ? whole(view).firstId() : holders(view).get(0);
  }

  /** Returns the group that this is or belongs to; itself if there is none. */
  public ResourceTarget whole(ClusterView view) {
    String group = groupOf(first());
    return isGroup || group == null
        ? this
        : new ResourceTarget(numbered(group), true, members(view, group));
  }

  /**
   * Returns the id of the only resource.
   *
   * @param why why it cannot be a group, as a part of a sentence
   * @throws ChangeRefusedException if this is a group, with its members
   */
  public String single(String why) {
    if (isGroup) {
      throw Refusals.notPossible(
          "%s is a group, %s: name one of its members: %s"
              .formatted(name, why, String.join(", ", ids())));
    }
    return first().id();
  }
}
