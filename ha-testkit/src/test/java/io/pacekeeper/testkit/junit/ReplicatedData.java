package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Score;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a replicated service on each host, counted without asking the cluster. It judges
 * each promotion: no instance may be promoted while another has more entries, unless the role has
 * waited five minutes for that one, or an exemption at {@link #isExempt} applies. Thread-safe.
 */
final class ReplicatedData {
  /** Five minutes, less the time that the DC may take to see a vacancy before this class does. */
  private static final int WAIT = 270;

  /** The wait, and a failover: a lease, an election, the longest backoff, and a slow start. */
  private static final int WAIT_AND_FAILOVER = 420;

  /** The seconds after which the cluster knows of a start or a score. */
  private static final double ON_ITS_WAY = 0.5;

  /** The data on one host. It outlives the host's JVMs. */
  static final class Copy {
    final String node;
    int entries;

    /** A copy that is stalled takes no new entries. */
    boolean stalled;

    boolean sick;
    int startSeconds;

    /** Whether its JVM runs, reaches the store, and is not in standby. */
    boolean eligible = true;

    private boolean running;
    private boolean promoted;

    /** What the cluster can know that it has: its last score as a replica, or its successor's. */
    private int known;

    private int knownBefore;
    private double scoredAt;
    private double startedAt;

    /** Since when it has been starting, running or merely restarting; null if it is down. */
    private @Nullable Double upSince;

    /** When a primary first ran without it, or null. */
    private @Nullable Double missedSince;

    /** Whether the cluster cannot know of its entries, or may forget them, until it runs again. */
    private boolean forgotten;

    /** Whether it has not started since a wipe of the store, so that no DC may have seen it. */
    private boolean onlyItsJvmKnows;

    private Copy(String node, int entries) {
      this.node = node;
      this.entries = entries;
    }
  }

  private final Map<String, Copy> copies = new TreeMap<>();
  private final List<String> trace = new ArrayList<>();
  private final DoubleSupplier clock;
  private final List<String> violations = new ArrayList<>();
  private @Nullable Copy lastPrimary;
  private boolean lastPrimaryHasScored;
  private double primaryEndedAt;

  /** Since when some host could have had a primary, and none had; null otherwise. */
  private @Nullable Double vacantSince;

  /** Since when an eligible replica has run without a primary; null otherwise. */
  private @Nullable Double waitingSince;

  private boolean enabled = true;

  ReplicatedData(DoubleSupplier clock) {
    this.clock = clock;
  }

  synchronized Copy add(String node, int entries) {
    return copies.computeIfAbsent(node, _ -> new Copy(node, entries));
  }

  synchronized Collection<Copy> copies() {
    return List.copyOf(copies.values());
  }

  synchronized @Nullable Copy primary() {
    return copies.values().stream().filter(copy -> copy.promoted).findAny().orElse(null);
  }

  synchronized void note(String text) {
    trace.add(String.format(Locale.ROOT, "%7.1f %s", clock.getAsDouble(), text));
  }

  synchronized List<String> violations() {
    return List.copyOf(violations);
  }

  synchronized String trace() {
    return String.join("\n", trace);
  }

  /** The instance is down for more than a restart. */
  synchronized void down(Copy copy) {
    copy.upSince = null;
  }

  /** A standby stops nothing while the cluster has no DC. */
  synchronized void downUnlessRunning(Copy copy) {
    copy.upSince = copy.running ? copy.upSince : null;
  }

  synchronized void wiped() {
    copies.values().forEach(copy -> copy.onlyItsJvmKnows = true);
  }

  synchronized void jvmEnded(Copy copy) {
    copy.forgotten |= copy.onlyItsJvmKnows;
    copy.eligible = false;
    stopped(copy);
    down(copy);
  }

  synchronized void forget(Copy copy) {
    copy.forgotten |= !copy.running;
  }

  synchronized void enable(boolean wanted) {
    enabled = wanted;
    copies.values().stream().filter(_ -> !wanted).forEach(this::down);
  }

  /** Lets a second pass, in which a primary takes a write, and its replicas copy it. */
  synchronized void tick() {
    double now = clock.getAsDouble();
    for (Copy copy : copies.values()) {
      copy.forgotten &= !copy.running || now - copy.startedAt < ON_ITS_WAY;
    }
    Copy primary = primary();
    if (primary != null) {
      primary.entries++;
      for (Copy copy : copies.values()) {
        if (copy.running) {
          copy.entries = copy.stalled ? Math.min(copy.entries, primary.entries) : primary.entries;
        } else if (copy.missedSince == null) {
          copy.missedSince = now;
        } else if (now - copy.missedSince >= WAIT) {
          copy.forgotten = true;
        }
      }
    }
    boolean vacant = primary == null && enabled;
    vacantSince = vacant && eligible().findAny().isPresent() ? since(vacantSince) : null;
    boolean ready = eligible().anyMatch(copy -> copy.running) && eligible().noneMatch(c -> c.sick);
    waitingSince = vacant && ready ? since(waitingSince) : null;
    if (waitingSince != null && now - waitingSince > WAIT_AND_FAILOVER) {
      violate("a replica has run for seven minutes without a primary");
      waitingSince = null;
    }
  }

  private Double since(@Nullable Double known) {
    return Objects.requireNonNullElse(known, clock.getAsDouble());
  }

  private Stream<Copy> eligible() {
    return copies.values().stream().filter(copy -> copy.eligible);
  }

  private void violate(String text) {
    violations.add(text);
    note("!! " + text);
  }

  private synchronized void starts(Copy copy) {
    copy.upSince = since(copy.upSince);
  }

  private synchronized void started(Copy copy) {
    copy.running = true;
    copy.onlyItsJvmKnows = false;
    copy.startedAt = clock.getAsDouble();
    copy.missedSince = null;
    note(copy.node + " has started with " + copy.entries);
  }

  private synchronized int scored(Copy copy) {
    if (copy.known != copy.entries) {
      copy.knownBefore = copy.known;
      copy.scoredAt = clock.getAsDouble();
    }
    copy.known = copy.entries;
    lastPrimaryHasScored |= copy.equals(lastPrimary);
    return copy.entries;
  }

  private synchronized void demoted(Copy copy) {
    primaryEndedAt = copy.promoted ? clock.getAsDouble() : primaryEndedAt;
    copy.promoted = false;
  }

  private synchronized void stopped(Copy copy) {
    demoted(copy);
    copy.running = false;
    waitingSince = copies.values().stream().anyMatch(one -> one.running) ? waitingSince : null;
  }

  private synchronized void promoted(Copy copy) {
    note("PROMOTE " + copy.node + " with " + copy.entries);
    for (Copy other : copies.values()) {
      if (visibleEntries(other) > Math.max(copy.entries, copy.known) && !other.equals(copy)) {
        if (!isExempt(other, copy)) {
          violate(
              "%s is promoted with %s entries, although %s has %s"
                  .formatted(copy.node, copy.entries, other.node, other.entries));
        }
        other.forgotten = true; // It is passed over.
      }
      other.forgotten |= !other.running && hasWaited();
    }
    if (lastPrimary != null && !lastPrimary.running && !lastPrimaryHasScored) {
      lastPrimary.known = Math.min(lastPrimary.entries, Math.max(lastPrimary.known, copy.known));
    }
    lastPrimary = copy;
    lastPrimaryHasScored = false;
    copy.promoted = true;
  }

  /** Leaves out a replica's entries since its last score, or since one that is still on its way. */
  private int visibleEntries(Copy copy) {
    if (copy.equals(lastPrimary) && !lastPrimaryHasScored) {
      return copy.entries;
    }
    boolean onItsWay = copy.running && clock.getAsDouble() - copy.scoredAt < ON_ITS_WAY;
    return Math.min(copy.entries, onItsWay ? copy.knownBefore : copy.known);
  }

  private boolean hasWaited() {
    return vacantSince != null && clock.getAsDouble() - vacantSince >= WAIT;
  }

  private boolean isExempt(Copy better, Copy chosen) {
    if (better.equals(lastPrimary)) {
      // An ordinary failover, to a replica that has outlived it, or that is no better than such a
      // one.
      return better.forgotten
          || hasWaited()
          || copies.values().stream()
              .filter(copy -> copy.upSince != null && copy.upSince <= primaryEndedAt)
              .anyMatch(copy -> copy.equals(chosen) || copy.entries >= chosen.known);
    }
    // A primary that merely restarts has the entries that count, because it has overwritten others.
    boolean restarts = chosen.equals(lastPrimary) && since(chosen.upSince) <= primaryEndedAt;
    return better.forgotten || hasWaited() || restarts;
  }

  /** Returns an agent that sets its score as the manual's example does. */
  ResourceAgent agent(Copy copy) {
    return new ResourceAgent() {
      private volatile @Nullable Activation activation;

      @Override
      public void start(Activation granted) throws InterruptedException {
        activation = granted;
        starts(copy);
        granted.timer().pause(Duration.ofSeconds(copy.startSeconds));
        granted.promotionScore(scored(copy));
        started(copy);
      }

      @Override
      public void promote(Activation granted) {
        promoted(copy);
        granted.promotionScore(Score.INFINITY);
      }

      @Override
      public void demote() {
        demoted(copy);
      }

      @Override
      public void stop() {
        stopped(copy);
      }

      @Override
      public boolean monitor() {
        Activation current = Objects.requireNonNull(activation);
        if (!copy.promoted && current.isValid()) {
          current.promotionScore(scored(copy));
        }
        return !copy.sick;
      }
    };
  }
}
