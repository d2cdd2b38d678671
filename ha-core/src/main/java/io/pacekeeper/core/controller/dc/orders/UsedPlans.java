package io.pacekeeper.core.controller.dc.orders;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.history.HistoryWriter;
import io.pacekeeper.core.controller.history.TransitionNotes;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Publishes the events of a failover whose orders a DC had decided in advance (a succession plan),
 * and adds those events to the history. This class can also save the scheduler input from which the
 * plan was made, but only if this DC made the plan, because that input is kept only in memory.
 */
public final class UsedPlans {
  private final Documents documents;
  private final Outbox out;
  private final HistoryWriter history;
  private final SuccessionPlanner planner;

  /** The store's number of the last use that this DC has announced. */
  private long announced;

  public UsedPlans(
      Documents documents, Outbox out, HistoryWriter history, SuccessionPlanner planner) {
    this.documents = documents;
    this.out = out;
    this.history = history;
    this.planner = planner;
  }

  /** Returns the store's numbers of the transactions that used a plan. */
  public static Set<Long> transactions(Documents documents) {
    return documents.all(Kind.PLAN).stream()
        .filter(stored -> stored.document() instanceof PlanDocument plan && plan.isUsed())
        .map(Stored::modified)
        .collect(Collectors.toSet());
  }

  /** Announces what is new. Whichever DC wrote the history had announced every use before that. */
  public void announce() {
    Stored written = documents.get(DocumentKey.HISTORY);
    long known = Math.max(announced, written == null ? 0 : written.modified());
    for (Stored stored : documents.all(Kind.PLAN)) {
      if (stored.modified() > known
          && stored.document() instanceof PlanDocument plan
          && plan.isUsed()) {
        announced = Math.max(announced, stored.modified());
        announce(stored.key().node(), plan);
      }
    }
  }

  private void announce(String node, PlanDocument plan) {
    SortedMap<String, OrdersDocument> orders = new TreeMap<>();
    for (Stored stored : documents.all(Kind.ORDERS)) {
      if (stored.document() instanceof OrdersDocument read && read.number().equals(plan.number())) {
        orders.put(stored.key().node(), read);
      }
    }
    if (orders.isEmpty()) {
      return;
    }
    SchedulerDecision decision = planner.decision(node);
    if (decision != null) {
      out.add(new Effect.Scheduled(decision));
    }
    out.publish(
        TransitionNotes.event(plan.number(), orders, ", as planned for the end of " + node));
    history.planUsed(node, plan.number(), orders).forEach(out::publish);
  }
}
