package io.pacekeeper.core.policy.assign;

import io.pacekeeper.core.policy.working.PlacementStrategy;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The free capacity of each node, and what each resource needs. Attribute names are numbered once,
 * so that comparing nodes compares arrays.
 */
final class Capacity {
  /** The resource does not need this attribute. */
  private static final int NOT_NAMED = Integer.MIN_VALUE;

  private final boolean counts;
  private final Map<String, Integer> names = new HashMap<>();
  private final int[][] free;
  private final int[] @Nullable [] needs;
  private boolean anythingNeeded;

  Capacity(WorkingSet working) {
    counts = working.options().placementStrategy() != PlacementStrategy.DEFAULT;
    int nodes = working.nodes().size();
    free = new int[nodes][];
    needs = new int[working.everyResource().size()][];
    if (counts) {
      number(working);
      read(working);
    }
  }

  private Capacity(Capacity other) {
    counts = other.counts;
    names.putAll(other.names);
    free = Arrays.stream(other.free).map(int[]::clone).toArray(int[][]::new);
    needs = other.needs;
    anythingNeeded = other.anythingNeeded;
  }

  private void number(WorkingSet working) {
    for (WorkingNode node : working.nodes()) {
      node.utilization().keySet().forEach(this::number);
    }
    for (WorkingResource resource : working.everyResource()) {
      if (resource instanceof WorkingPrimitive primitive) {
        primitive.utilization().keySet().forEach(this::number);
      }
    }
  }

  private void number(String name) {
    names.putIfAbsent(name, names.size());
  }

  private int place(String name) {
    return names.getOrDefault(name, 0);
  }

  private void read(WorkingSet working) {
    for (WorkingNode node : working.nodes()) {
      int[] values = new int[names.size()];
      node.utilization().forEach((name, value) -> values[place(name)] = value);
      free[node.index()] = values;
    }
    for (WorkingResource resource : working.everyResource()) {
      if (resource instanceof WorkingPrimitive primitive && !primitive.utilization().isEmpty()) {
        int[] values = nothing();
        primitive.utilization().forEach((name, value) -> values[place(name)] = value);
        needs[primitive.index()] = values;
        anythingNeeded = true;
      }
    }
  }

  /** Returns whether the placement strategy considers capacity. */
  boolean counts() {
    return counts;
  }

  /** Returns whether any resource needs capacity. */
  boolean anythingNeeded() {
    return anythingNeeded;
  }

  /** Returns an empty requirement. */
  int[] nothing() {
    int[] values = new int[names.size()];
    Arrays.fill(values, NOT_NAMED);
    return values;
  }

  /** Adds the needs of a primitive to a requirement. */
  void addNeeds(int[] sum, WorkingPrimitive primitive) {
    int[] added = needs[primitive.index()];
    if (added == null) {
      return;
    }
    for (int name = 0; name < sum.length; name++) {
      if (added[name] != NOT_NAMED) {
        sum[name] = sum[name] == NOT_NAMED ? added[name] : sum[name] + added[name];
      }
    }
  }

  /** Returns what a resource and its members need. */
  int[] needs(WorkingResource resource) {
    int[] sum = nothing();
    if (resource instanceof WorkingPrimitive primitive) {
      addNeeds(sum, primitive);
    }
    resource.children().forEach(member -> addNeeds(sum, (WorkingPrimitive) member));
    return sum;
  }

  /** Returns a copy, to try things on. */
  Capacity copy() {
    return new Capacity(this);
  }

  /** Returns how often a requirement fits on a node. */
  int times(int node, int[] needed) {
    int times = Integer.MAX_VALUE;
    for (int name = 0; name < needed.length; name++) {
      if (needed[name] > 0) {
        times = Math.min(times, Math.max(0, free[node][name]) / needed[name]);
      }
    }
    return times;
  }

  boolean fits(int node, int[] needed) {
    int[] values = free[node];
    for (int name = 0; name < needed.length; name++) {
      if (needed[name] != NOT_NAMED && needed[name] > values[name]) {
        return false;
      }
    }
    return true;
  }

  /** Returns the largest share of a requirement that a node lacks. */
  double missingShare(int node, int[] needed) {
    double share = 0;
    for (int name = 0; name < needed.length; name++) {
      if (needed[name] > 0) {
        share = Math.max(share, 1 - (double) free[node][name] / needed[name]);
      }
    }
    return share;
  }

  /** Describes which attributes a node has too little of, and how much is left. */
  String shortage(int node, int[] needed) {
    List<String> lacking = new ArrayList<>();
    for (String name : new TreeSet<>(names.keySet())) {
      int place = place(name);
      int left = free[node][place];
      if (needed[place] != NOT_NAMED && needed[place] > left) {
        lacking.add("%s %s needed, %s left".formatted(needed[place], name, left));
      }
    }
    return String.join(", ", lacking);
  }

  /**
   * Compares two nodes by the number of attributes of which each has more left. A negative result
   * means that the first has more.
   */
  int compare(int one, int other) {
    int[] values = free[one];
    int[] otherValues = free[other];
    int result = 0;
    for (int name = 0; name < values.length; name++) {
      result += Integer.compare(otherValues[name], values[name]);
    }
    return result;
  }

  /** Subtracts the needs of a primitive from a node. */
  void consume(int node, WorkingPrimitive primitive) {
    change(node, primitive, -1);
  }

  /** Returns to a node what a primitive had taken. */
  void release(int node, WorkingPrimitive primitive) {
    change(node, primitive, 1);
  }

  private void change(int node, WorkingPrimitive primitive, int sign) {
    int[] values = needs[primitive.index()];
    if (values != null) {
      add(node, values, sign);
    }
  }

  /** Adds a requirement so many times to what a node has left. */
  void add(int node, int[] values, int times) {
    for (int name = 0; name < values.length; name++) {
      if (values[name] != NOT_NAMED) {
        free[node][name] += times * values[name];
      }
    }
  }
}
