package io.pacekeeper.core.admin;

import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Spared;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * Confirms on an administrator's word that a node is dead. A node that renews its lease is alive,
 * so the lease is observed for two renewal periods, and the confirmation is stored only if it has
 * not changed.
 *
 * @param message words the result, from who is dead and its incarnation
 */
public record ConfirmDead(String node, BinaryOperator<String> message) implements Verb {
  /** Extra time for a slow server or disk, on top of the renewal periods. */
  private static final Duration GRACE = Duration.ofMillis(500);

  /** The readable lease of a node that is not yet known to be dead. */
  private record Held(Stored stored, LeaseDocument lease) {
    boolean hasMoved(ClusterView view) {
      Stored now = ClusterLookup.stored(view, stored.key());
      return now == null || now.version() != stored.version() || now.created() != stored.created();
    }
  }

  public ConfirmDead(String node) {
    this(node, (who, incarnation) -> who + " is now confirmed dead, incarnation " + incarnation);
  }

  /** Returns how long the lease is observed. Refuses a node that has nothing to confirm. */
  public Duration watchFor(ClusterView view) {
    LeaseDocument lease = held(view).lease();
    Duration usual = ClusterOptions.DEFAULTS.maxLease();
    // Nobody renews a substitute, and with peers it is as long as the outage limit.
    boolean tooLong = lease.isOfNobody() && lease.length().compareTo(usual) > 0;
    return (tooLong ? usual : lease.length()).dividedBy(4).plus(GRACE);
  }

  @Override
  public boolean needsCheckpoints() {
    return true;
  }

  /** Returns whether it would only end the graces of runs, whose leases are over already. */
  public boolean isOnlyForRuns(ClusterView view) {
    return !isInDoubt(view) && !runs(view).isEmpty();
  }

  /** Returns whether anything waits for the death of the node, even if its lease is over. */
  private boolean isInDoubt(ClusterView view) {
    NodeState state = view.cib().nodes().get(node);
    Stored fencing = ClusterLookup.stored(view, DocumentKey.fencing(node));
    return (state != null && state.membership() == NodeState.Membership.UNCLEAN)
        || view.sparedOn(node) != null
        || (fencing != null
            && fencing.document() instanceof FencingDocument known
            && known.request() != null);
  }

  private List<LingeringRuns.Run> runs(ClusterView view) {
    return LingeringRuns.in(view).stream().filter(run -> run.grace().node().equals(node)).toList();
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    if (isOnlyForRuns(view)) {
      // In the checkpoints, because the cluster may have forgotten the node.
      List<LingeringRuns.Run> runs = runs(view);
      return Plan.writing(
          runs.stream().map(LingeringRuns.Run::end).toList(),
          runs.stream()
              .map(
                  run -> "the run of job %s on %s is now confirmed over".formatted(run.job(), node))
              .toList());
    }
    Held seen = held(view);
    return Plan.saying()
        .awaiting(
            new Goal(watchFor(view), later -> Map.of(), seen::hasMoved, null, id -> true),
            (later, by) -> {
              if (seen.hasMoved(later)) {
                return confirmEarlierJvms(later, by);
              }
              requireNoWitnessAtWork(seen.lease(), view, later);
              return confirm(later, by, seen);
            });
  }

  /** A node on promises does not renew. Only its witnesses know whether it lives. */
  private void requireNoWitnessAtWork(LeaseDocument lease, ClusterView before, ClusterView after) {
    Stored term = ClusterLookup.stored(after, DocumentKey.TERM);
    String dc = term != null && term.document() instanceof TermDocument read ? read.node() : node;
    for (String witness : lease.witnesses().listed().keySet()) {
      Stored stored = ClusterLookup.stored(before, DocumentKey.lease(witness));
      boolean revokes = dc.equals(node) || dc.equals(witness);
      if (revokes
          && stored != null
          && stored.document() instanceof LeaseDocument own
          && new Held(stored, own).hasMoved(after)) {
        throw Refusals.notPossible(
            "nothing was confirmed: %s may run on the promises of %s, which ends its lease soon; try again after that if it is still unclean"
                .formatted(node, witness));
      }
    }
  }

  private Plan confirm(ClusterView view, Requester caller, Held seen) {
    String incarnation = seen.lease().incarnation();
    List<Transaction.Step> steps = new ArrayList<>();
    steps.add(
        Transaction.write(
            seen.stored().key(), seen.stored(), seen.lease().dead(LeaseDocument.Host.OFF)));
    steps.add(confirmation(view, caller, incarnation));
    Stored member = ClusterLookup.stored(view, DocumentKey.member(node));
    if (member != null
        && member.document() instanceof MemberDocument shown
        && shown.incarnation().equals(incarnation)) {
      steps.add(new Transaction.Delete(member.key(), member.version()));
    }
    return Plan.writing(steps, List.of(message.apply(node, incarnation)));
  }

  /** Of a node that lives, only the JVMs that were lost before it can be confirmed dead. */
  private Plan confirmEarlierJvms(ClusterView view, Requester caller) {
    ReportDocument report =
        ClusterLookup.readable(view, DocumentKey.report(node), ReportDocument.class);
    Spared spared = view.sparedOn(node);
    if (spared == null || report == null || !spared.equals(report.spared())) {
      throw Refusals.notPossible(
          held(view).lease().state() == LeaseDocument.State.HELD
              ? "nothing was confirmed: %s is alive and has just renewed its lease; stop it first"
                  .formatted(node)
              : "nothing was confirmed: the data of %s has just changed; check the node and try again"
                  .formatted(node));
    }
    return Plan.writing(
        List.of(confirmation(view, caller, spared.incarnation())),
        List.of(message.apply("an earlier JVM of " + node, spared.incarnation())));
  }

  private Transaction.Step confirmation(ClusterView view, Requester caller, String incarnation) {
    DocumentKey key = DocumentKey.fencing(node);
    Stored stored = ClusterLookup.stored(view, key);
    FencingDocument known =
        stored == null ? FencingDocument.EMPTY : stored.as(FencingDocument.class);
    if (known == null) {
      throw Refusals.notPossible(
          key.path()
              + " cannot be read, so nothing was confirmed; delete it, with the history in it");
    }
    return Transaction.write(
        key,
        stored,
        known.with(new Confirmation(incarnation, Means.HAND, caller.name(), view.now())));
  }

  private Held held(ClusterView view) {
    ClusterLookup.requireNode(view.stored(), node);
    Stored stored = ClusterLookup.stored(view, DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (stored == null || lease == null) {
      throw Refusals.notPossible(
          "the lease of "
              + node
              + " cannot be read, so there is no incarnation to confirm; the cluster waits max-lease plus 10% for it to end");
    }
    if (lease.state().isOver() && !isInDoubt(view)) {
      throw Refusals.notPossible(
          "nothing to confirm: the lease of "
              + node
              + " is "
              + AttributeValue.wordOf(lease.state()));
    }
    return new Held(stored, lease);
  }
}
