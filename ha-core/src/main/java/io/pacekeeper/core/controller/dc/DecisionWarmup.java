package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Decides, on a candidate for DC, what it would order if the DC died now, and discards the result.
 * The first decision of a JVM takes many times as long as the next one, and services would wait for
 * it.
 */
public final class DecisionWarmup {
  /** How many decisions a JVM needs until it is fast. */
  public static final int TIMES = 20;

  private static final long PAUSE_NANOS = Duration.ofMillis(250).toNanos();

  private final NodeContext self;
  private final LeaseObservations observations;
  private final BiFunction<Cib, Instant, Transition> scheduler;
  private final int times;
  private int done;
  private long lastNanos;

  /**
   * Creates the warm-up of a node.
   *
   * @param times how many decisions it makes
   */
  public DecisionWarmup(
      NodeContext self,
      LeaseObservations observations,
      BiFunction<Cib, Instant, Transition> scheduler,
      int times) {
    this.times = times;
    this.self = self;
    this.observations = observations;
    this.scheduler = scheduler;
  }

  /** Makes a decision if one is due and this node has read all documents, as a new DC has. */
  public void advance(Moment now) {
    TermDocument term = self.documents.get(DocumentKey.TERM, TermDocument.class);
    ConfigDocument config = self.config();
    if (term != null && config != null && isDue(now)) {
      done++;
      lastNanos = now.nanos();
      try {
        decide(term, now);
      } catch (OutOfMemoryError e) {
        throw e;
      } catch (RuntimeException | Error e) {
        done = times; // The DC fails in the same way, and says so.
      }
      self.requestRead();
    }
  }

  private boolean isDue(Moment now) {
    long at = wakeAtNanos(now);
    return at != Long.MAX_VALUE && now.nanos() - at >= 0;
  }

  private void decide(TermDocument term, Moment now) {
    EffectiveResources effective = self.effective();
    NodeTracker tracker = new NodeTracker(self, observations);
    SortedMap<String, NodeTracker.Entry> nodes =
        tracker.entries(effective.definitions().keySet(), now);
    nodes.computeIfPresent(term.node(), tracker::revoked);
    SortedMap<String, NodeFacts> facts = new TreeMap<>();
    nodes.forEach((node, entry) -> facts.put(node, entry.facts()));
    Transition transition =
        scheduler.apply(CibAssembly.assemble(effective, facts, now.wall()), now.wall());
    DelayedActions.plan(
            transition, nodes, new OrderNumber(term.term() + 1, 1), effective, OrderNumber.NONE)
        .orders();
  }

  /** Returns when the next decision is due. */
  public long wakeAtNanos(Moment now) {
    boolean can =
        done < times
            && self.observes()
            && self.mayAct(now)
            && self.config() != null
            && self.documents.get(DocumentKey.TERM, TermDocument.class) != null;
    return can ? (done == 0 ? self.joinedNanos() : lastNanos) + PAUSE_NANOS : Long.MAX_VALUE;
  }
}
