package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resources as applications declare them, drawn at random: single ones, groups, clones, promotable
 * clones and cloned groups, with preferences, capacities and constraints between them.
 */
public final class RandomDeclarations {
  /** Endings of names that look like patterns, or like parts of Pacemaker's keys. */
  private static final List<String> ENDINGS =
      List.of("", ".notify", "_monitor_0", "-clone", "_notify_start_0", ".a", "");

  private static final List<Integer> SCORES =
      List.of(1, 5, 50, 100, 100, -5, -100, Score.INFINITY, -Score.INFINITY);
  private static final List<Integer> ABSURD =
      List.of(0, Integer.MAX_VALUE, Integer.MIN_VALUE, 999_999, -999_999);

  private final SeededRandom random;
  private final List<String> nodes;
  private final Function<String, Resource.Builder> builders;
  private final boolean contradictory;
  private final List<ResourceDefinition> drawn = new ArrayList<>();

  /** What constraints can name: resources and groups, and which of them are promotable. */
  private final List<String> names = new ArrayList<>();

  private final List<String> promotable = new ArrayList<>();

  private RandomDeclarations(
      SeededRandom random,
      List<String> nodes,
      Function<String, Resource.Builder> builders,
      boolean contradictory) {
    this.random = random;
    this.nodes = nodes;
    this.builders = builders;
    this.contradictory = contradictory;
  }

  /**
   * Draws declarations that make sense together: constraints name only what is declared before, so
   * that none can contradict itself.
   *
   * @param nodes the names of the nodes that resources may prefer
   * @param builders begins the declaration of a resource with this id
   */
  public static List<ResourceDefinition> sound(
      SeededRandom random, List<String> nodes, Function<String, Resource.Builder> builders) {
    return new RandomDeclarations(random, nodes, builders, false).draw();
  }

  /**
   * Draws declarations that may contradict themselves or each other: constraints that go in a
   * circle, between a group and its own members, or to what nobody declares; absurd numbers.
   *
   * @param nodes the names of the nodes that resources may prefer
   * @param builders begins the declaration of a resource with this id
   */
  public static List<ResourceDefinition> any(
      SeededRandom random, List<String> nodes, Function<String, Resource.Builder> builders) {
    return new RandomDeclarations(random, nodes, builders, true).draw();
  }

  private List<ResourceDefinition> draw() {
    // The order of the names decides where nothing else does, so it is not that of the constraints.
    List<Integer> numbers = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7));
    for (int units = 1 + random.below(6); units > 0; units--) {
      int index = numbers.remove(/* index */ random.below(numbers.size()));
      String stem = index + ENDINGS.get(index - 1);
      switch (random.below(8)) {
        case 0, 1 -> drawGroup(stem, false);
        case 2 -> drawGroup(stem, true);
        case 3 -> drawClone("c" + stem, false);
        case 4 -> drawClone("u" + stem, true);
        case 5 -> drawPromotable("p" + stem);
        default -> declare(constrain(begin("r" + stem), "r" + stem, Role.STARTED), "r" + stem);
      }
    }
    return List.copyOf(drawn);
  }

  private void declare(Resource.Builder resource, String name) {
    drawn.add(resource.build().definition());
    names.add(name);
  }

  private void drawGroup(String stem, boolean cloned) {
    String group = "g" + stem;
    int max = random.pick(List.of(0, 0, 1, 2));
    boolean interleave = random.chance(0.5);
    List<String> members = new ArrayList<>();
    for (int i = 1 + random.below(3); i > 0; i--) {
      String id = group + "-" + (char) ('a' + members.size());
      Resource.Builder member = begin(id).group(group, members.size());
      if (cloned) {
        member.cloned(clone -> clone.max(max).interleave(interleave));
      }
      drawn.add(constrain(member, id, Role.STARTED).build().definition());
      members.add(id);
    }
    names.add(group);
    names.addAll(members);
  }

  private void drawClone(String id, boolean unique) {
    int max = random.pick(List.of(0, 0, 1, 2, 3));
    int nodeMax = unique ? random.pick(List.of(1, 2, 3)) : 1;
    int min = random.pick(List.of(0, 0, 0, 1));
    boolean interleave = random.chance(0.5);
    boolean ordered = random.chance(0.2);
    Resource.Builder clone =
        begin(id)
            .cloned(policy ->
                policy
                    .max(max)
                    .nodeMax(nodeMax)
                    .min(min)
                    .interleave(interleave)
                    .ordered(ordered)
                    .globallyUnique(unique));
    declare(constrain(clone, id, Role.STARTED), id);
  }

  private void drawPromotable(String id) {
    int max = random.pick(List.of(0, 0, 2));
    int promoted = random.pick(List.of(1, 1, 2));
    boolean interleave = random.chance(0.5);
    Resource.Builder clone =
        begin(id)
            .promotable(policy -> policy.max(max).promotedMax(promoted).interleave(interleave));
    if (random.chance(0.3)) {
      clone.prefers(random.pick(nodes), score(), Role.PROMOTED);
    }
    if (random.chance(0.05)) {
      clone.targetRole(TargetRole.UNPROMOTED);
    }
    Role role = random.pick(List.of(Role.STARTED, Role.PROMOTED, Role.UNPROMOTED));
    declare(constrain(clone, id, role), id);
    promotable.add(id);
  }

  private Resource.Builder begin(String id) {
    Resource.Builder resource = builders.apply(id);
    if (random.chance(0.2)) {
      resource.priority(random.pick(List.of(1, 10, -1)));
    }
    if (random.chance(0.5)) {
      resource.stickiness(random.pick(List.of(0, 0, 1, 50, 100, Score.INFINITY)));
    }
    if (random.chance(0.3)) {
      resource.utilization("memory", random.below(6));
    }
    if (random.chance(0.1)) {
      resource.allowUnhealthyNodes(true);
    }
    if (random.chance(0.5)) {
      resource.prefers(random.pick(nodes), score());
    }
    if (random.chance(0.2)) {
      resource.prefers(random.pick(nodes), score());
    }
    if (random.chance(0.2)) {
      resource.prefersWhere(
          random.pick(List.of("zone eq west", "zone ne west", "defined ssd", "disk gt 10")),
          score());
    }
    return resource;
  }

  private int score() {
    return random.pick(contradictory && random.chance(0.1) ? ABSURD : SCORES);
  }

  /** Ties a resource to others. */
  private Resource.Builder constrain(Resource.Builder resource, String id, Role role) {
    for (int i = random.pick(List.of(0, 0, 1, 1, 2)); i > 0; i--) {
      String other = other();
      if (other != null && !other.equals(id)) {
        boolean promoted = promotable.contains(other) && random.chance(0.6);
        if (random.chance(0.6)) {
          resource.colocate(other, score(), role, promoted ? Role.PROMOTED : Role.STARTED);
        }
        if (random.chance(0.6)) {
          OrderKind kind = random.pick(List.of(OrderKind.values()));
          resource.after(
              other,
              kind,
              kind != OrderKind.SERIALIZE && random.chance(0.8),
              promoted ? Role.PROMOTED : Role.STARTED);
        }
      }
    }
    return resource;
  }

  /** Returns what a constraint is to name; null if there is nothing yet. */
  private @Nullable String other() {
    if (contradictory && random.chance(0.5)) {
      String kind = random.pick(List.of("r", "g", "c", "u", "p"));
      return kind + (1 + random.below(7)) + (kind.equals("g") && random.chance(0.5) ? "-a" : "");
    }
    return names.isEmpty() ? null : random.pick(names);
  }
}
