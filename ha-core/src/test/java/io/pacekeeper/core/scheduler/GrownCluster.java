package io.pacekeeper.core.scheduler;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.correction.SupposedSteps;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Draws a cluster of services, jobs, groups, primaries and shards from a seed. Some of its nodes
 * have joined after everything had started, so that a rebalance has work to do.
 */
final class GrownCluster {
  private static final String LATE = " late=yes";

  private final Random random;
  private final int nodes;
  private final List<String> lines = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final List<String> withoutCode = new ArrayList<>();
  private final Map<String, Instant> delays = new HashMap<>();

  /** The higher, the rarer is anything unusual. Most moves in a calm cluster have a small part. */
  private final int calm;

  GrownCluster(long seed) {
    // Consecutive seeds would begin with nearly the same number.
    this.random = new Random(new Random(seed).nextLong());
    this.nodes = 2 + random.nextInt(4);
    this.calm = 3 + random.nextInt(20);
    if (oneIn(6)) {
      lines.add("options placement=" + oneOf("utilization", "balanced", "minimal"));
    }
    lines.add("ticket site " + oneOf("granted", "granted", "revoked"));
    for (int i = 3 + random.nextInt(14); i > 0; i--) {
      draw(name(i));
    }
    for (int n = 1; n <= nodes; n++) {
      String late = n == nodes || (n > 2 && oneIn(2)) ? LATE : "";
      String without =
          n > 1 && !withoutCode.isEmpty() && oneIn(2)
              ? " without=" + String.join(",", withoutCode)
              : "";
      // Nodes come first, because other lines name them.
      lines.add(
          n - 1,
          "node n%s capacity=cpu:%s zone=%s%s%s"
              .formatted(n, 9 + n, oneOf("a", "b"), without, late));
    }
  }

  /** Returns the cluster after the last nodes have joined. It rests, unless it never does. */
  Cib cib() {
    Cib before = atRest(parse(toString().replace(LATE, " standby")));
    Cib joined = parse(toString());
    SortedMap<String, NodeState> all = new TreeMap<>(joined.nodes());
    all.replaceAll((name, node) ->
        node.withResources(Objects.requireNonNull(before.nodes().get(name)).resources()));
    return atRest(
        joined.withNodes(all).withShards(new ShardPlacement(Set.of(), List.of(), delays)));
  }

  /** Returns the cluster with each node in turn in standby, and then emptied. */
  List<Cib> disturbed() {
    Cib cib = cib();
    List<Cib> all = new ArrayList<>();
    for (NodeState node : cib.nodes().values()) {
      for (NodeState other : List.of(node.inStandby(), node.withResources(new TreeMap<>()))) {
        SortedMap<String, NodeState> changed = new TreeMap<>(cib.nodes());
        changed.put(node.name(), other);
        all.add(cib.withNodes(changed));
      }
    }
    return all;
  }

  static Cib parse(String text) {
    return Scenario.parse(text).cib(Comparator.naturalOrder());
  }

  static Cib atRest(Cib start) {
    Cib cib = start;
    for (int i = 0; i < 12; i++) {
      SchedulingResult decided = new Search(Scenario.NOW, false).decide(cib);
      if (decided.steps().isEmpty()) {
        break;
      }
      cib = SupposedSteps.after(cib, decided.steps(), decided.decisionIndex());
    }
    return cib;
  }

  private void draw(String id) {
    switch (random.nextInt(12)) {
      case 0, 1 -> resource(id, "job");
      case 2, 3 -> {
        resource(id, "");
        for (int i = random.nextInt(2); i >= 0; i--) {
          String job = name(i) + id;
          resource(job, "job=" + id);
          lines.add("colocate " + job + " " + id + " INFINITY");
          lines.add("after " + job + " " + id);
          if (oneIn(calm)) {
            tie(job);
          }
        }
      }
      case 4, 5 -> {
        String group = "group=" + name(0) + id + "g:";
        resource(id, group + 0);
        resource(id + "m", group + 1);
      }
      case 6 -> {
        resource(id, oneOf("promotable", "promotable cloned=2"));
        if (oneIn(2)) {
          resource(id + "f", oneOf("", "job=" + id));
          lines.add("colocate " + id + "f " + id + " INFINITY started promoted");
          lines.add("after " + id + "f " + id + " promoted");
        }
        if (oneIn(calm)) {
          lines.add("last-primary " + id + " " + node() + " 5" + oneOf("", " awaited"));
        }
      }
      case 7 -> resource(id, oneOf("cloned", "cloned=2", "cloned interleave", "unique=3:2"));
      case 8 -> {
        resource(id, "shards=" + (2 + random.nextInt(7)));
        delays.put(id, Scenario.NOW.plusSeconds(oneIn(3) ? -30 : 30));
      }
      default -> resource(id, "");
    }
    if (oneIn(2)) {
      tie(id);
    }
    names.add(id);
  }

  private void tie(String id) {
    if (names.isEmpty()) {
      return;
    }
    String other = names.get(random.nextInt(names.size()));
    String both = id + " " + other + " ";
    lines.add(
        switch (random.nextInt(7)) {
          case 0, 1, 2 -> "colocate " + both + oneOf("INFINITY", "50", "-50", "-INFINITY");
          case 3 ->
              "constraint %s order %s first-action=%s then-action=%s"
                  .formatted(id, other, oneOf("start", "stop"), oneOf("start", "stop"));
          default -> "after " + both + oneOf("mandatory", "mandatory", "optional", "serialize");
        });
  }

  private void resource(String id, String kind) {
    lines.add(
        "resource "
            + id
            + " "
            + kind
            + (oneIn(3) ? " stickiness=" + oneOf("5", "100", "100", "INFINITY") : "")
            + rarely(" stickiness=0")
            + rarely(" priority=" + (random.nextInt(5) - 2))
            + (oneIn(3) ? rarely(oneOf(" stopped", " unmanaged")) : "")
            + (oneIn(2) ? " takes=cpu:" + random.nextInt(3) : ""));
    if (oneIn(5)) {
      lines.add("location " + id + " " + node() + " " + oneOf("3", "50", "-1", "-INFINITY"));
    }
    if (oneIn(2 * calm)) {
      lines.add("location " + id + " " + oneOf("20", "-INFINITY") + " if zone eq a");
    }
    if (oneIn(2 * calm)) {
      lines.add("needs " + id + " site " + oneOf("stop", "freeze"));
    }
    if (oneIn(2 * calm)) {
      withoutCode.add(id);
    }
    if (oneIn(calm) && !kind.startsWith("shards") && !kind.startsWith("unique")) {
      lines.add(
          "state %s n1 %s"
              .formatted(
                  id,
                  oneOf(
                      "started",
                      "started failcount=1",
                      "started failcount=2",
                      "stopped failcount=1 failed=monitor:standby",
                      "started failed=monitor:restart",
                      "stopped failcount=INFINITY failed=start:restart retry",
                      "blocked failcount=INFINITY failed=stop:block")));
    }
  }

  private String name(int number) {
    return (char) ('a' + random.nextInt(26)) + "" + number;
  }

  private String node() {
    return "n" + (1 + random.nextInt(nodes));
  }

  private String rarely(String words) {
    return oneIn(calm) ? words : "";
  }

  private boolean oneIn(int chances) {
    return random.nextInt(chances) == 0;
  }

  private String oneOf(String... words) {
    return words[random.nextInt(words.length)];
  }

  @Override
  public String toString() {
    return String.join("\n", lines);
  }
}
