package io.pacekeeper.core.cib;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.Groups;
import io.pacekeeper.core.document.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that all members of a group are cloned in the same way. Each member has its own settings,
 * but a group is cloned as a whole.
 */
final class ClonedGroups {

  private ClonedGroups() {}

  /**
   * Has the members of each group say the same: what the first does if all are cloned, and else
   * that they are not, because what says nothing of clones must not be active twice.
   *
   * @param warnings is added a sentence for each group of which the members said different things
   */
  static void unify(Map<String, ResourceDefinition> definitions, List<Problem> warnings) {
    SortedMap<String, List<String>> groups = new Groups(definitions).all();
    groups.forEach((name, ids) -> {
      List<ResourceDefinition> members =
          new ArrayList<>(ids.stream().map(definitions::get).toList());
      if (members.stream().anyMatch(member -> member.cloning() != null)) {
        if (members.stream().map(ClonedGroups::kind).distinct().count() > 1) {
          leaveAlone(name, members, definitions, warnings);
        }
        ClonePolicy all = cloning(name, members, warnings);
        members.forEach(member -> definitions.put(member.id(), with(member, all)));
      }
    });
  }

  /** Returns what members cannot be made to share, because their code has to support it. */
  private static List<Boolean> kind(ResourceDefinition member) {
    return List.of(member.isPromotable(), member.isGloballyUnique());
  }

  /** Leaves all members alone, and takes those out of the group that are not like the first. */
  private static void leaveAlone(
      String group,
      List<ResourceDefinition> members,
      Map<String, ResourceDefinition> definitions,
      List<Problem> warnings) {
    warnings.add(
        Problem.of(
                "only some members of group %s are promotable or globally unique, so all are left alone"
                    .formatted(group),
                "clone them in the same way")
            .holdingBack(members.stream().map(ResourceDefinition::id).collect(Collectors.toSet())));
    List<Boolean> first = kind(members.get(0));
    members.replaceAll(member -> {
      EditedDefinition edited = new EditedDefinition(member);
      edited.managed = false;
      edited.group = kind(member).equals(first) ? member.group() : null;
      return edited.build();
    });
    members.forEach(member -> definitions.put(member.id(), member));
    members.removeIf(member -> member.group() == null);
  }

  private static @Nullable ClonePolicy cloning(
      String group, List<ResourceDefinition> members, List<Problem> warnings) {
    ResourceDefinition first = members.get(0);
    for (ResourceDefinition member : members) {
      if (member.cloning() == null) {
        warnings.add(
            Problem.of(
                "group %s has members that are cloned, but %s is not: nothing of the group is cloned"
                    .formatted(group, member.id()),
                "; ",
                "clone every member, or none"));
        return null;
      }
    }
    for (ResourceDefinition member : members) {
      if (!ClonePolicy.DEFAULTS.equals(member.cloning())
          && !withoutFrom(with(member, first.cloning())).equals(withoutFrom(member))) {
        warnings.add(
            Problem.of(
                "group %s has members that are cloned in different ways: what %s says holds, not what %s does"
                    .formatted(group, first.id(), member.id()),
                "; ",
                "let them say the same"));
        break;
      }
    }
    return first.cloning();
  }

  /** Members may have had different numbers of shards. */
  private static ResourceDefinition withoutFrom(ResourceDefinition member) {
    return DefinitionChanges.withNumbers(member, Objects.requireNonNull(member.cloning()));
  }

  private static ResourceDefinition with(ResourceDefinition member, @Nullable ClonePolicy cloning) {
    if (Objects.equals(member.cloning(), cloning)) {
      return member;
    }
    EditedDefinition edited = new EditedDefinition(member);
    edited.cloning = cloning;
    ClonePolicy own = member.cloning();
    PromotionPolicy operations = own == null ? null : own.promotion();
    PromotionPolicy numbers = cloning == null ? null : cloning.promotion();
    if (operations != null && numbers != null) {
      edited.promoting(
          new PromotionPolicy(
              numbers.max(), numbers.nodeMax(), operations.promote(), operations.demote()));
    }
    if (cloning == null) {
      edited.handling = edited.handling.withNotifyTimeout(null);
    }
    return edited.build();
  }
}
