package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.TermDocument;
import java.time.Duration;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides, on a candidate for DC, what it would order if the DC died now, and discards the result.
 * The first decision of a JVM takes many times as long as the next one, and services would wait for
 * it.
 */
public final class DecisionWarmup {
  /** How many decisions a JVM needs until it is fast. */
  public static final int TIMES = 20;

  private static final long PAUSE_NANOS = Duration.ofMillis(250).toNanos();

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final LeaseObservations observations;
  private final DecisionRequests decisions;
  private final int times;
  private int done;
  private long lastNanos;
  private @Nullable Draft waiting;

  /**
   * Creates the warm-up of a node.
   *
   * @param times how many decisions it makes
   */
  public DecisionWarmup(
      NodeIdentity self,
      ClusterDocuments documents,
      ReadState reads,
      NodeLifecycle lifecycle,
      LeaseObservations observations,
      DecisionRequests decisions,
      int times) {
    this.times = times;
    this.self = self;
    this.documents = documents;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.observations = observations;
    this.decisions = decisions;
  }

  /** Makes a decision if one is due and this node has read all documents, as a new DC has. */
  public void advance(Moment now) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    ConfigDocument config = documents.config();
    try {
      if (term != null && config != null && isDue(now)) {
        done++;
        lastNanos = now.nanos();
        reads.requestRead();
        waiting = draft(config, term, now);
      }
      if (waiting != null && !decisions.isUnderWay()) {
        complete(waiting, now);
      }
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (RuntimeException | Error e) {
      done = times; // The DC fails in the same way, and says so.
      waiting = null;
    }
  }

  private boolean isDue(Moment now) {
    long at = wakeAtNanos(now);
    return at != Long.MAX_VALUE && now.nanos() - at >= 0;
  }

  private Draft draft(ConfigDocument config, TermDocument term, Moment now) {
    NodeTracker tracker = new NodeTracker(self, documents, observations);
    SortedMap<String, NodeTracker.Entry> nodes =
        tracker.entries(documents.effective().definitions().keySet(), now);
    nodes.computeIfPresent(term.node(), tracker::revoked);
    OrderNumber first = new OrderNumber(term.term() + 1, 1);
    return new Draft(documents, config, nodes, FencingCoordinator.NOTHING, first, now);
  }

  private void complete(Draft draft, Moment now) {
    Input.Decided decided = decisions.get(draft.cib(), draft.input().now(), now);
    if (decided == null) {
      return;
    }
    waiting = null;
    if (decided.transition() == null) {
      done = times;
    } else {
      DelayedActions.plan(
              decided.transition(), draft.nodes, draft.number, draft.effective, OrderNumber.NONE)
          .orders();
    }
  }

  /** Returns when the next decision is due. */
  public long wakeAtNanos(Moment now) {
    boolean can =
        done < times
            && !decisions.isUnderWay()
            && reads.observes()
            && lifecycle.mayAct(now)
            && documents.config() != null
            && documents.get(DocumentKey.TERM, TermDocument.class) != null;
    return can ? (done == 0 ? lifecycle.joinedNanos() : lastNanos) + PAUSE_NANOS : Long.MAX_VALUE;
  }
}
