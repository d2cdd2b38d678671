package io.pacekeeper.core.controller.roster;

import com.google.common.collect.Maps;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ReplicaScores.Absent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the last score of each instance that does not run, until a primary has run for five
 * minutes without it, or a worse instance has been promoted.
 *
 * @param stored the record before this update
 * @param before the last primaries before this update
 * @param last the last primaries now
 */
record AbsentInstances(
    InstanceReports reports,
    ReplicaScores stored,
    List<LastPrimary> before,
    List<LastPrimary> last) {

  /** Returns the updated list, sorted by node. */
  List<Absent> update() {
    Map<String, Absent> known = Maps.uniqueIndex(stored.absent(), Absent::node);
    Set<String> nodes = new TreeSet<>(reports.nodes().keySet());
    KnownNode primary = runningPrimary();
    // A node that the cluster no longer lists may come back in time.
    known.values().stream()
        .filter(one -> one.score() != null)
        .forEach(one -> nodes.add(one.node()));
    Stream.concat(before.stream(), last.stream()).forEach(one -> nodes.add(one.node()));
    List<Absent> all = new ArrayList<>();
    for (String node : nodes) {
      if (!reports.mayComeBack(node)) {
        if (isAmong(last, node)) {
          all.add(new Absent(node, /* score= */ null, /* forgetAt= */ 0));
        }
        continue;
      }
      Absent absent = isAmong(last, node) ? null : remembered(node, known.get(node));
      if (absent != null) {
        all.add(isPassedOver(absent) ? absent.forgotten() : counted(absent, primary));
      }
    }
    return all;
  }

  /** Returns how long it takes until the next of these is forgotten, or null if none will be. */
  @Nullable Duration untilOneIsForgotten(List<Absent> all) {
    KnownNode primary = runningPrimary();
    return primary == null
        ? null
        : all.stream()
            .filter(absent -> absent.forgetAt() > 0)
            .map(absent ->
                primary.renewal().multipliedBy(absent.forgetAt() - primary.stored().version()))
            .min(Duration::compareTo)
            .orElse(null);
  }

  private @Nullable Absent remembered(String node, @Nullable Absent known) {
    if (reports.runs(node)) {
      return null;
    } else if (reports.membership(node) == Membership.PENDING
        || (known != null && known.score() == null)) {
      return known;
    } else if (known == null && last.isEmpty() && reports.role(node).replicaScore() == null) {
      return null; // In a new cluster, an instance may set its score before its start has ended.
    }
    Long score = max(reports.replicaScore(node), known == null ? null : known.score());
    if (isAmong(before, node) || reports.role(node).token() > 0) {
      score = max(score, successorsScore()); // Its successor has copied all that from it.
    }
    boolean counts = known != null && !hasNewPrimary();
    return score == null
        ? null
        : new Absent(node, score, counts && known != null ? known.forgetAt() : 0);
  }

  /**
   * Returns whether a worse instance has just been promoted, although the role had to wait for this
   * one. An ordinary failover does not pass over the last primary, because it is never awaited.
   */
  private boolean isPassedOver(Absent absent) {
    if (ReplicaScores.newestToken(last) <= stored.promotion()) {
      return false;
    }
    for (LastPrimary former : before) {
      if (former.node().equals(absent.node())) {
        return former.isAwaited() || stored.hasWaitedEnough();
      }
    }
    Long promoted = successorsScore();
    return (hasNewPrimary() || stored.hasWaitedEnough())
        && absent.score() != null
        && promoted != null
        && absent.score() > promoted;
  }

  /** Begins or ends the five minutes, in renewals of the primary's lease. */
  private static Absent counted(Absent absent, @Nullable KnownNode primary) {
    if (primary == null || absent.score() == null) {
      return absent;
    }
    long version = primary.stored().version();
    long latest = version + PrimaryRecords.WAIT.dividedBy(primary.renewal());
    if (absent.forgetAt() == 0 || absent.forgetAt() > latest) {
      return new Absent(absent.node(), absent.score(), latest);
    }
    return version < absent.forgetAt() ? absent : absent.forgotten();
  }

  /** Returns the node whose lease counts the time, if a primary runs there. */
  private @Nullable KnownNode runningPrimary() {
    return last.isEmpty() || !reports.runsAsPrimary(last.getFirst().node())
        ? null
        : KnownNode.of(reports.documents(), last.getFirst().node());
  }

  private boolean hasNewPrimary() {
    return last.stream().anyMatch(one -> !isAmong(before, one.node()));
  }

  /** Returns the score that the last primary had before its promotion, if a report still has it. */
  private @Nullable Long successorsScore() {
    return last.stream()
        .filter(one -> reports.role(one.node()).stage().isPossiblyPromoted())
        .map(one -> reports.replicaScore(one.node()))
        .filter(Objects::nonNull)
        .max(Long::compare)
        .orElse(null);
  }

  private static boolean isAmong(List<LastPrimary> primaries, String node) {
    return primaries.stream().anyMatch(one -> one.node().equals(node));
  }

  private static @Nullable Long max(@Nullable Long one, @Nullable Long other) {
    return one == null || (other != null && other > one) ? other : one;
  }
}
