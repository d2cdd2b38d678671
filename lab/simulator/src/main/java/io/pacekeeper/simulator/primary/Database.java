package io.pacekeeper.simulator.primary;

import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.simulator.primary.Draw.Check;
import io.pacekeeper.simulator.primary.Draw.Scores;
import io.pacekeeper.simulator.primary.Draw.Shape;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the copies of {@code db} know together: their entries, their roles and their sickness. It
 * judges each promotion by itself, and never asks the cluster. Thread-safe.
 */
final class Database {
  /** Five minutes without a failure, less the time that a promotion may take to follow. */
  private static final int STABLE_SECONDS = 240;

  final Draw draw;
  final List<String> nodes;
  private final Consumer<String> trace;
  private final Map<String, Integer> entries = new TreeMap<>();
  private final Map<String, Double> failedAt = new HashMap<>();
  private final Set<Part> running = new HashSet<>();
  private final Set<Part> promoted = new HashSet<>();
  private final Set<String> lost = new HashSet<>();
  private final Set<Property> violated = EnumSet.noneOf(Property.class);

  /** The nodes that have the role or had it last, the oldest first. */
  private final List<String> holders = new ArrayList<>();

  /** The seconds since the sickness began at which the role went to another node. */
  private final List<Double> changes = new ArrayList<>();

  private Set<String> sick = Set.of();
  private @Nullable ServiceTimer clock;
  private @Nullable Double firstFailure;
  private double sickSince;
  private boolean begun;
  private boolean commanded;

  /** A service on a node. */
  record Part(String id, String node) {}

  Database(Draw draw, List<String> nodes, Consumer<String> trace) {
    this.draw = draw;
    this.nodes = nodes;
    this.trace = trace;
    for (int i = 0; i < nodes.size(); i++) {
      entries.put(
          nodes.get(i), draw.scores() == Scores.APART ? List.of(1000, 990, 10, 10).get(i) : 1000);
    }
  }

  synchronized double now() {
    return clock == null ? 0 : clock.nanoTime() / 1e9;
  }

  synchronized void note(String text) {
    if (begun) {
      trace.accept(String.format(Locale.ROOT, "%7.1f %s", now() - sickSince, text));
    }
  }

  synchronized void follow(ServiceTimer timer) {
    clock = timer;
  }

  synchronized void fallSick(Set<String> where) {
    begun = true;
    sickSince = now();
    firstFailure = null;
    changes.clear();
    sick = where;
    note(">> sick: " + where);
  }

  synchronized void heal() {
    sick = Set.of();
    note(">> the cause has ended");
  }

  synchronized void lose(String node) {
    lost.add(node);
    running.removeIf(part -> part.node.equals(node));
    promoted.removeIf(part -> part.node.equals(node));
    note(">> lost: " + node);
  }

  /** From now on, an administrator has chosen the primary. */
  synchronized void command(String command) {
    commanded = true;
    note(">> " + command);
  }

  synchronized boolean isSick(Part part) {
    return part.id.equals(draw.victim())
        && sick.contains(part.node)
        && (!draw.onlyAsPrimary() || promoted.contains(part));
  }

  synchronized double sickSince() {
    return sickSince;
  }

  /** Returns when a primary first failed for the present sickness, or null. */
  synchronized @Nullable Double firstFailure() {
    return firstFailure;
  }

  synchronized int entries(String node) {
    return entries.getOrDefault(node, 0);
  }

  synchronized List<String> holders() {
    return List.copyOf(holders);
  }

  synchronized List<Double> changes() {
    return List.copyOf(changes);
  }

  synchronized Set<Property> violated() {
    return EnumSet.copyOf(violated);
  }

  synchronized void violate(Property property) {
    violated.add(property);
    note("!! " + property);
  }

  synchronized boolean isLost(String node) {
    return lost.contains(node);
  }

  /** Returns the nodes on which the whole copy is promoted. */
  synchronized List<String> primaries() {
    String last = draw.shape() == Shape.GROUP ? "index" : "db";
    return nodes.stream()
        .filter(node -> promoted.containsAll(List.of(new Part("db", node), new Part(last, node))))
        .toList();
  }

  private List<String> workingPrimaries() {
    return primaries().stream()
        .filter(node -> !sick.contains(node) || draw.check() == Check.INTERMITTENT)
        .toList();
  }

  /** Returns whether a part has the primary that its check needs. */
  synchronized boolean hasLink(Part part) {
    if (!begun || !part.id.equals("db") || promoted.contains(part)) {
      return true;
    }
    return switch (draw.link()) {
      case NONE -> true;
      case A_PRIMARY -> promoted.stream().anyMatch(one -> one.id.equals("db"));
      case A_WORKING_PRIMARY -> !workingPrimaries().isEmpty();
    };
  }

  synchronized void failed(Part part, String why) {
    note(part.id + " on " + part.node + " fails: " + why);
    if (!part.id.equals("address")) {
      failedAt.put(part.node, now());
    }
    if (firstFailure == null && isSick(part) && part.node.equals(holders.get(0))) {
      firstFailure = now();
    }
  }

  synchronized void started(Part part) {
    note(part.id + " has started on " + part.node);
    running.add(part);
  }

  synchronized void stopped(Part part) {
    running.remove(part);
    promoted.remove(part);
  }

  synchronized void demoted(Part part) {
    promoted.remove(part);
  }

  synchronized void promoted(Part part) {
    note("PROMOTE " + part.id + " on " + part.node + " " + entries);
    if (!holders.contains(part.node)) {
      if (holders.size() == draw.primaries()) {
        String former =
            holders.stream()
                .filter(node -> !promoted.contains(new Part(part.id, node)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("too many primaries"));
        if (begun) {
          changed(former, part.node);
        }
        holders.remove(former);
      }
      holders.add(part.node);
    }
    promoted.add(part);
  }

  private void changed(String from, String to) {
    changes.add(now() - sickSince);
    boolean pinned = draw.shape() == Shape.PINNED && to.equals(nodes.get(0));
    if (commanded || pinned || !lost.isEmpty()) {
      return;
    }
    int known = entries(to) + (draw.writes() ? 2 * Draw.INTERVAL : 0); // A score is a check old.
    if (nodes.stream().anyMatch(node -> !holders.contains(node) && entries(node) > known)) {
      violate(Property.BEST_COPY);
    }
    if (known < entries(from)
        && now() - failedAt.getOrDefault(to, Double.NEGATIVE_INFINITY) < STABLE_SECONDS
        && draw.check() != Check.NO_START) {
      violate(Property.NO_LOSS);
    }
  }

  /** A working primary writes an entry a second, and the replicas that run copy them. */
  synchronized void write(int seconds) {
    if (!draw.writes() || holders.isEmpty()) {
      return;
    }
    List<String> writers = workingPrimaries();
    int head = holders.stream().mapToInt(this::entries).max().orElseThrow();
    head += writers.isEmpty() ? 0 : seconds;
    for (String node : nodes) {
      int lag =
          draw.scores() == Scores.LAGGING ? 20 + nodes.indexOf(node) : writers.isEmpty() ? 0 : 2;
      if (writers.contains(node)) {
        entries.put(node, head);
      } else if (running.contains(new Part("db", node))) {
        entries.put(node, Math.min(head, Math.max(entries(node), head - lag)));
      }
    }
  }
}
