package io.pacekeeper.core.controller.resources;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.lease.GraceObservation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Delays the start of a job while an earlier run may still be in its grace period on another node.
 * The job's checkpoints record that period. The wait ends when the other node has stored the end of
 * the run, when its JVM is confirmed dead, or when the grace period has passed on this node's
 * clock. If the job moves again during the wait, the next node waits from the beginning.
 *
 * <p>See {@code docs/design/grace.md}.
 */
final class AwaitedGraces {
  /** The wait for one activation. It outlasts an order, which a new DC may replace. */
  private static final class Wait {
    GraceObservation seen;
    boolean proved;
    int looks;

    /** When to read the checkpoints again; MAX_VALUE while they are read. */
    long readAtNanos = Long.MAX_VALUE;

    Wait(GraceObservation seen) {
      this.seen = seen;
    }
  }

  private final LocalResourceTable table;

  /** By the job, so there are no more than were declared. */
  private final Map<String, Wait> waits = new HashMap<>();

  private final Map<OwnedCheckpoints, Wait> waiting = new LinkedHashMap<>();
  private final Set<String> readNodes = new HashSet<>();

  AwaitedGraces(LocalResourceTable table) {
    this.table = table;
  }

  /**
   * Takes in what a start has read, and has it wait if it must.
   *
   * @param lookEveryNanos how often it looks for an earlier end
   */
  void read(OwnedCheckpoints own, long lookEveryNanos, Moment now) {
    Grace grace = own.graceOfPredecessor();
    if (grace == null) {
      if (own.isBeingTaken()) {
        waits.remove(own.service.id);
      }
      over(own);
      return;
    }
    Wait known = waits.get(own.service.id);
    GraceObservation seen =
        GraceObservation.of(
            known == null ? null : known.seen, own.tokenOfPredecessor(), grace, now.nanos());
    Wait wait = known != null && known.seen.token() == seen.token() ? known : new Wait(seen);
    wait.seen = seen;
    waits.put(own.service.id, wait);
    if (wait.proved || seen.hasLapsed(now.nanos())) {
      over(own);
      return;
    }
    own.awaitRun(seen.sinceNanos());
    wait.readAtNanos = WakeTimes.earlier(now.nanos() + lookEveryNanos, seen.dueAtNanos());
    waiting.put(own, wait);
    // Most waits are over at the second look, and are no news.
    if (++wait.looks > 1 && !own.service.awaitsRun()) {
      own.service.setAwaitsRun(true);
      table.markChanged();
      table.out.publish(
          new ClusterEvent.Warned(table.node, warning(own, wait), Warning.Kind.RESOURCE));
    }
    if (readNodes.add(grace.node())) {
      table.out.read(
          new Effect.Interest(grace.node(), false),
          (found, later) -> proofs(grace.node(), found.orElse(List.of()), later));
    }
  }

  private void proofs(String node, List<Stored> found, Moment now) {
    readNodes.remove(node);
    Map<DocumentKey, Stored> read = Maps.uniqueIndex(found, Stored::key);
    for (Wait wait : waiting.values()) {
      Grace grace = wait.seen.grace();
      if (grace.node().equals(node) && grace.isProvedOver(read::get)) {
        wait.proved = true;
        wait.readAtNanos = now.nanos();
      }
    }
  }

  /** The start of a job waits no longer, or was withdrawn. */
  void over(OwnedCheckpoints own) {
    if (waiting.remove(own) != null && own.service.awaitsRun()) {
      own.service.setAwaitsRun(false);
      table.markChanged();
    }
  }

  /** Has the starts read again whose time has come. */
  void advance(Moment now) {
    waiting.forEach((own, wait) -> {
      if (wait.readAtNanos != Long.MAX_VALUE && now.nanos() - wait.readAtNanos >= 0) {
        wait.readAtNanos = Long.MAX_VALUE;
        own.readAgain();
      }
    });
  }

  /** Returns what the status says of the waits. */
  List<String> warnings() {
    return waiting.entrySet().stream()
        .filter(one -> one.getKey().service.awaitsRun())
        .map(one -> warning(one.getKey(), one.getValue()))
        .toList();
  }

  private String warning(OwnedCheckpoints own, Wait wait) {
    return StoredText.awaitsRun(own.service.id)
        + table.node
        + ", because "
        + wait.seen.grace().problem().text();
  }

  long wakeAtNanos() {
    long wake = Long.MAX_VALUE;
    for (Wait wait : waiting.values()) {
      wake = WakeTimes.earlier(wake, wait.readAtNanos);
    }
    return wake;
  }
}
