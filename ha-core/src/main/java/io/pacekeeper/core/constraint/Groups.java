package io.pacekeeper.core.constraint;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The members of each group, in the order in which they start: by position, and then by id. */
public final class Groups {
  private final Map<String, ResourceDefinition> definitions;
  private final SortedMap<String, List<String>> members = new TreeMap<>();
  private final Map<String, Seat> seats = new HashMap<>();

  private record Seat(List<String> group, int index, boolean cloned) {}

  /** Finds the groups among these definitions, which are given by id. */
  public Groups(Map<String, ResourceDefinition> definitions) {
    this.definitions = definitions;
    definitions.values().stream()
        .filter(one -> one.group() != null)
        .sorted(
            Comparator.comparingInt((ResourceDefinition one) -> group(one).position())
                .thenComparing(ResourceDefinition::id))
        .collect(Collectors.groupingBy(one -> group(one).name()))
        .forEach(this::add);
  }

  private static GroupMembership group(ResourceDefinition member) {
    return Objects.requireNonNull(member.group());
  }

  private void add(String name, List<ResourceDefinition> all) {
    List<String> ids = all.stream().map(ResourceDefinition::id).toList();
    members.put(name, ids);
    for (int i = 0; i < ids.size(); i++) {
      seats.put(ids.get(i), new Seat(ids, i, all.get(i).cloning() != null));
    }
  }

  /** Returns the members by the name of their group. */
  public SortedMap<String, List<String>> all() {
    return Collections.unmodifiableSortedMap(members);
  }

  /** Returns the resource of this name, or else the members of the group, or else nothing. */
  public List<String> named(String name) {
    return definitions.containsKey(name) ? List.of(name) : members.getOrDefault(name, List.of());
  }

  /** Returns a resource with all other members of its group. */
  public List<String> around(String id) {
    return seat(id).group();
  }

  /** Returns the members of its group that start after a resource. */
  public List<String> after(String id) {
    Seat seat = seat(id);
    return seat.group().subList(seat.index() + 1, seat.group().size());
  }

  /** Returns what the constraints of a resource hold for: itself, or all of its cloned group. */
  public List<String> unit(String id) {
    return seat(id).cloned() ? around(id) : List.of(id);
  }

  private Seat seat(String id) {
    Seat seat = seats.get(id);
    return seat == null ? new Seat(List.of(id), 0, false) : seat;
  }
}
