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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The simulated state of all instances of {@code db}: their entries, their roles, and which of them
 * are failing. It checks each promotion against that state, without asking the cluster.
 * Thread-safe.
 */
final class Database {
  /**
   * How long a replica must have run without a failure before it may replace a primary that has
   * more entries. The cluster requires five minutes. This check requires only four, to leave a
   * minute for the promotion itself.
   */
  private static final int STABLE_SECONDS = 240;

  /** A service that ran for this long before it failed still counts as doing useful work. */
  private static final int WORKING_SECONDS = 60;

  /** How long the cluster waits for the last primary after all instances were down. */
  static final int WAIT_SECONDS = 300;

  private static final int STRAGGLERS_LAG = 300;

  final Draw draw;
  final List<String> nodes;
  private final Consumer<String> trace;
  private final Map<String, Integer> entries = new TreeMap<>();
  private final Map<String, Double> failedAt = new HashMap<>();

  /** When each {@link Part} was last started or promoted. A failure removes the entry. */
  private final Map<Part, Double> activeSince = new HashMap<>();

  /**
   * For each node, how many seconds its service had run before its last failure. The value is 0 if
   * that failure was a failed start or a hung check.
   */
  private final Map<String, Double> lasted = new HashMap<>();

  private final Set<Part> hiccups = new HashSet<>();

  /**
   * The nodes that were primaries when the whole cluster went down. After the restart, the cluster
   * must wait for them before it promotes another instance. A node is removed from this set when
   * its instances have started again.
   */
  private final Set<String> awaited = new HashSet<>();

  private final Set<Part> running = new HashSet<>();
  private final Set<Part> promoted = new HashSet<>();
  private final Set<String> lost = new HashSet<>();
  private final Set<Property> violated = EnumSet.noneOf(Property.class);

  /**
   * The nodes of the current primaries, in the order of their promotions. A demoted primary stays
   * in the list until another node replaces it.
   */
  private final List<String> holders = new ArrayList<>();

  /** When the primary changed to another node, in seconds since the fault began. */
  private final List<Double> changes = new ArrayList<>();

  private Set<String> sick = Set.of();
  private @Nullable ServiceTimer clock;
  private @Nullable Double firstFailure;
  private @Nullable String straggler;
  private double backSince;
  private boolean anyLost;
  private double sickSince;
  private boolean begun;
  private boolean commanded;

  /** The instance of a service on one node. */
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
    anyLost = true;
    activeSince.keySet().removeIf(part -> part.node.equals(node));
    running.removeIf(part -> part.node.equals(node));
    promoted.removeIf(part -> part.node.equals(node));
    note(">> lost: " + node);
  }

  /**
   * Records that a node is back. If all nodes were down, the cluster's wait for the last primary
   * begins now.
   */
  synchronized void regain(String node) {
    if (lost.size() == nodes.size() && draw.scores() != Scores.NONE) {
      backSince = now();
      awaited.addAll(holders);
    }
    lost.remove(node);
    note(">> back: " + node);
  }

  /** Makes a replica lag far behind the primary from now on. */
  synchronized void fallBehind(String node) {
    straggler = node;
    entries.put(node, Math.max(0, entries(node) - STRAGGLERS_LAG));
    note(">> behind: " + node);
  }

  /** Makes the next check of an instance fail, once. */
  synchronized void hiccup(Part part) {
    hiccups.add(part);
  }

  synchronized boolean hasHiccup(Part part) {
    return hiccups.remove(part);
  }

  /**
   * Returns whether a node's service ran long enough before its last failure to count as working.
   */
  synchronized boolean mayWork(String node) {
    return lasted.getOrDefault(node, 0.0) >= WORKING_SECONDS - 1;
  }

  synchronized boolean isCommanded() {
    return commanded;
  }

  /**
   * Records an administrator's command. Later changes of the primary are not checked, because the
   * administrator may have asked for them.
   */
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

  /**
   * Returns the time of the primary's first failure from the current fault, or null if it has not
   * failed yet.
   */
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

  /**
   * Returns the nodes on which {@code db} is promoted. If {@code db} is in a group, {@code index}
   * must be promoted there too.
   */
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

  /**
   * Returns whether an instance's check finds the primary that it needs. In some scenarios, a
   * replica's check fails while there is no primary (see {@code Draw.Link}).
   */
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

  /**
   * Records a failure of an instance.
   *
   * @param returns whether the failure is a check that has returned a bad result, as opposed to a
   *     failed start or a hung check
   */
  synchronized void failed(Part part, String why, boolean returns) {
    note(part.id + " on " + part.node + " fails: " + why);
    Double since = activeSince.remove(part);
    lasted.put(part.node, returns && since != null ? now() - since : 0);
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
    activeSince.put(part, now());
    if (partsOn(part.node).allMatch(running::contains)) {
      awaited.remove(part.node);
    }
  }

  synchronized void stopped(Part part) {
    running.remove(part);
    activeSince.remove(part);
    promoted.remove(part);
  }

  synchronized void demoted(Part part) {
    promoted.remove(part);
    write(0); // Lets the replicas catch up, now that the writes have ended.
  }

  synchronized void promoted(Part part) {
    note("PROMOTE " + part.id + " on " + part.node + " " + entries);
    if (!awaited.isEmpty() && now() - backSince < WAIT_SECONDS - 1 && !isChosen(part.node)) {
      violate(Property.LAST_PRIMARY);
    }
    awaited.clear();
    activeSince.put(part, now());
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
    if (isChosen(to)) {
      return;
    }
    // The cluster chooses by the scores from the last check, and cannot know of entries written
    // since. So credit the new primary with the entries of two check intervals.
    int known = entries(to) + (draw.writes() ? 2 * Draw.INTERVAL : 0);
    if (lost.contains(from)) {
      if (nodes.stream().anyMatch(node -> isReadyReplica(node) && entries(node) > known)) {
        violate(Property.BEST_HEIR);
      }
    } else if (known < entries(from) && lasted.getOrDefault(from, 0.0) > WORKING_SECONDS + 1) {
      violate(Property.WORKING_PRIMARY);
    }
    if (anyLost) {
      return;
    }
    if (nodes.stream().anyMatch(node -> !holders.contains(node) && entries(node) > known)) {
      violate(Property.BEST_REPLICA);
    }
    if (known < entries(from)
        && now() - failedAt.getOrDefault(to, Double.NEGATIVE_INFINITY) < STABLE_SECONDS
        && draw.check() != Check.NO_START) {
      violate(Property.NO_LOSS);
    }
  }

  /**
   * Returns whether an administrator's command or a location constraint may have chosen this node
   * as the primary.
   */
  private boolean isChosen(String node) {
    return commanded || (draw.shape() == Shape.PINNED && node.equals(nodes.get(0)));
  }

  /**
   * Returns whether a node has a replica that has run for at least a second, which is long enough
   * for the cluster to know of it.
   */
  private boolean isReadyReplica(String node) {
    return !holders.contains(node)
        && partsOn(node).allMatch(part -> now() - activeSince.getOrDefault(part, now()) >= 1);
  }

  private Stream<Part> partsOn(String node) {
    return (draw.shape() == Shape.GROUP ? Stream.of("db", "index") : Stream.of("db"))
        .map(id -> new Part(id, node));
  }

  /**
   * Advances the data by some seconds. A working primary writes one entry a second, and the running
   * replicas copy the entries.
   */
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
      lag += node.equals(straggler) ? STRAGGLERS_LAG : 0;
      if (writers.contains(node)) {
        entries.put(node, head);
      } else if (running.contains(new Part("db", node))) {
        entries.put(node, Math.min(head, Math.max(entries(node), head - lag)));
      }
    }
  }
}
