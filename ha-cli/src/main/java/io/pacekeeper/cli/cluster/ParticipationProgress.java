package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes JVMs join or leave the cluster, and reports the progress of each node. It compares the
 * actual with the wanted state until they agree, so a JVM that restarts in the meantime also gets
 * the request, and an interrupted command can be repeated.
 */
final class ParticipationProgress {
  /** How long to wait by default. */
  static final String DEFAULT_LIMIT = "5m";

  private static final Duration SETTLE_TIME = Duration.ofSeconds(1);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  private final ClusterClient client;
  private final PrintWriter out;
  private final ChangeNote note;
  private final Semaphore changes = new Semaphore(0);

  /** Since when each node has looked absent or blocked; see {@link #hasSettled}. */
  private final Map<String, Long> suspected = new HashMap<>();

  private final Set<String> begun = new LinkedHashSet<>();

  /**
   * The nodes whose JVM has been seen. If such a JVM disappears, the command waits for its return.
   */
  private final Set<String> seen = new HashSet<>();

  private final List<String> failed = new ArrayList<>();

  ParticipationProgress(ClusterClient client, PrintWriter out, ChangeNote note) {
    this.client = client;
    this.out = out;
    this.note = note;
    client.watch(changes::release);
  }

  /**
   * Marks nodes that an earlier step has already asked to start, so that this is not printed again.
   */
  ParticipationProgress begun(Collection<String> nodes) {
    begun.addAll(nodes);
    return this;
  }

  /**
   * Makes the JVMs of nodes join, and waits until they have.
   *
   * @throws HaException with the reason for each node that did not
   */
  void start(Collection<String> nodes, Duration limit) throws InterruptedException {
    requestAndAwait(nodes, true, limit);
  }

  /**
   * Makes the JVMs of nodes leave, and waits until their leases have ended.
   *
   * @throws HaException with the reason for each node that did not
   */
  void stop(Collection<String> nodes, Duration limit) throws InterruptedException {
    requestAndAwait(nodes, false, limit);
  }

  private void requestAndAwait(Collection<String> nodes, boolean started, Duration limit)
      throws InterruptedException {
    Set<String> pending = new LinkedHashSet<>(nodes);
    long until = System.nanoTime() + limit.toNanos();
    while (true) {
      ClusterSnapshot snapshot = ClusterSnapshot.of(client);
      ConfigDocument config = snapshot.config();
      Transfer transfer = config.transfer();
      if (started && transfer != null) {
        throw new HaException("no node can start, because " + transfer.describe());
      }
      List<NodeSnapshot> notYetAsked = new ArrayList<>();
      List<String> beginning = new ArrayList<>();
      for (NodeSnapshot node : snapshot.nodes(List.copyOf(pending))) {
        if (node.process() != null) {
          seen.add(node.name());
        }
        String obstacle = started ? obstacle(node, config) : unstoppable(node);
        if (obstacle != null && hasSettled(node)) {
          pending.remove(node.name());
          failed.add(node.name() + " " + obstacle);
          out.println(node.name() + ": " + obstacle);
        } else if (obstacle == null && isDone(node, started)) {
          pending.remove(node.name());
          out.println(node.name() + ": " + done(node, started));
          node.leftovers().ifPresent(out::println);
        } else {
          if (node.process() != null && node.isWanted() != started) {
            notYetAsked.add(node);
          }
          if (node.process() != null && begun.add(node.name())) {
            beginning.add(node.name());
          }
        }
      }
      out.flush();
      if (pending.isEmpty()) {
        break;
      }
      long left = until - System.nanoTime();
      if (left <= 0) {
        snapshot.nodes(pending).forEach(node -> reportTimeout(node, started, limit));
        break;
      }
      boolean asks = !notYetAsked.isEmpty();
      if (asks) {
        ParticipationChange.want(client, notYetAsked, started, note);
      }
      beginning.forEach(node -> out.println(node + ": " + (started ? "starting" : "stopping")));
      out.flush();
      if (!asks) {
        long pause = suspected.isEmpty() ? left : Math.min(left, LOOK_AGAIN.toNanos());
        if (changes.tryAcquire(pause, TimeUnit.NANOSECONDS)) {
          changes.drainPermits();
        }
      }
    }
    if (!failed.isEmpty()) {
      throw new HaException(String.join("; ", failed));
    }
  }

  private boolean isDone(NodeSnapshot node, boolean started) {
    NodeSnapshot.State state = node.state();
    if (!started && state == NodeSnapshot.State.ABSENT) {
      return hasSettled(node);
    }
    suspected.remove(node.name());
    return state == (started ? NodeSnapshot.State.STARTED : NodeSnapshot.State.WAITING)
        && node.isWanted() == started;
  }

  /**
   * Returns whether a node has looked absent or blocked for long enough to trust it. Documents are
   * read one by one, and between two reads a JVM may take its lease, or release it and start to
   * wait.
   */
  private boolean hasSettled(NodeSnapshot node) {
    long now = System.nanoTime();
    long since = suspected.computeIfAbsent(node.name(), name -> now);
    return now - since >= SETTLE_TIME.toNanos();
  }

  private String done(NodeSnapshot node, boolean started) {
    boolean already = !begun.contains(node.name());
    if (!started && node.state() == NodeSnapshot.State.ABSENT) {
      if (node.isRevoked()) {
        return node.describe();
      }
      return already ? "its JVM is not running" : "stopped, and its JVM has ended";
    }
    return (already ? "already " : "") + (started ? "started" : "stopped");
  }

  /** Returns why a node cannot start however long the command waits, or null if it can. */
  private @Nullable String obstacle(NodeSnapshot node, ConfigDocument config) {
    HostDocument host = node.host();
    if (!seen.contains(node.name())) {
      return node.state() == NodeSnapshot.State.UNCLEAN
          ? "is unclean and its JVM is not running; start the JVM"
          : "has no running JVM; start the application there, pk cannot do that";
    }
    if (node.state() != NodeSnapshot.State.STARTED
        && host != null
        && host.featureSet() < config.featureSet()) {
      return "%s: Pacekeeper %s supports feature sets up to %s"
          .formatted(
              host.waitsFor().isEmpty() ? "is too old" : host.waitsFor(),
              host.version(),
              host.featureSet());
    }
    return null;
  }

  /**
   * Returns why no JVM would obey a request to stop the node, or null if one would or already has.
   */
  private @Nullable String unstoppable(NodeSnapshot node) {
    if (node.state() != NodeSnapshot.State.UNCLEAN || seen.contains(node.name())) {
      return null;
    }
    return "is unclean and its JVM does not answer; wait until it is fenced, or see pk" + " fence";
  }

  private void reportTimeout(NodeSnapshot node, boolean started, Duration limit) {
    String line =
        "has not %s within %s: it %s; the request stays in force"
            .formatted(started ? "started" : "stopped", Durations.format(limit), node.describe());
    out.println(node.name() + ": " + line);
    failed.add(node.name() + " " + line);
  }
}
