package io.pacekeeper.core.controller.dc.orders;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly;
import io.pacekeeper.core.cib.SchedulerInput;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a succession plan for each of the nodes that run the most resources. A plan contains the
 * orders for the failover of one node, decided in advance. The DC makes the plans one at a time,
 * once the cluster has been at rest for a second, and writes each to {@code plans/<node>}.
 *
 * <p>See {@code docs/design/plans.md}.
 */
public final class SuccessionPlanner {
  private static final long QUIET = Duration.ofSeconds(1).toNanos();

  /** The wait doubles up to this while documents keep changing and nothing has to be ordered. */
  private static final long MAX_QUIET = Duration.ofMinutes(1).toNanos();

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final TermDocument term;
  private final DecisionRequests requests;
  private final Deque<String> waiting = new ArrayDeque<>();

  /** The decision behind each plan that was written for the cluster as it is. */
  private final Map<String, SchedulerDecision> decisions = new HashMap<>();

  /**
   * The documents that plans in the store may rest on, as they were first read. Those plans outlive
   * a pause, until the election record changes.
   */
  private final Map<DocumentKey, Stored> compared = new HashMap<>();

  private @Nullable RestingCluster cluster;
  private @Nullable SchedulerInput input;

  /** What the scheduler has decided from that input, or null if it is still at work. */
  private Input.@Nullable Decided loss;

  /** When the first plan ends. */
  private @Nullable Instant until;

  private OrderNumber number = OrderNumber.NONE;
  private boolean tidy;
  private boolean waited;
  private long quiet = QUIET;
  private long plannedNanos;
  private long dueAtNanos = Long.MAX_VALUE;

  public SuccessionPlanner(
      NodeIdentity self, ClusterDocuments documents, TermDocument term, DecisionRequests requests) {
    this.self = self;
    this.documents = documents;
    this.term = term;
    this.requests = requests;
  }

  /** The cluster has something to do. */
  public void pause() {
    cluster = null;
    dueAtNanos = Long.MAX_VALUE;
    decisions.clear();
  }

  /** A decision has found nothing to do. The next orders will have this number. */
  public void rests(SortedMap<String, NodeTracker.Entry> nodes, OrderNumber next, Moment now) {
    RestingCluster read = RestingCluster.of(self, documents, nodes);
    if (read == null) {
      pause();
      return;
    }
    if (isPlanned(read, now)) {
      return;
    }
    if (!next.equals(number) || now.nanos() - plannedNanos > MAX_QUIET) {
      quiet = QUIET;
    } else if (!decisions.isEmpty()) {
      quiet = Math.min(2 * quiet, MAX_QUIET);
    }
    cluster = read;
    number = next;
    input = null;
    loss = null;
    tidy = false;
    until = NodeTracker.nextEnd(documents, nodes, now.wall());
    decisions.clear();
    waiting.clear();
    waiting.addAll(read.fullestNodes());
    dueAtNanos = now.nanos() + (waited ? 0 : quiet);
    waited = false;
  }

  private boolean isPlanned(RestingCluster read, Moment now) {
    return cluster != null
        && cluster.basis().equals(read.basis())
        && (until == null || now.wall().isBefore(until))
        && documents.all(DocumentKey.Kind.PLAN).stream()
            .allMatch(stored -> !tidy || stored.document() != null);
  }

  /**
   * Returns whether a document that a plan compares was deleted and created again. Its versions
   * repeat, so the plan may pass its check although it is outdated.
   */
  public boolean restsOnReplacedDocument() {
    DocumentKey key = DocumentKey.elected(self.node());
    if (!Objects.equals(compared.get(key), documents.get(key))) {
      compared.clear();
    }
    return compared.values().stream().anyMatch(this::isReplaced);
  }

  private boolean isReplaced(Stored before) {
    Stored now = documents.get(before.key());
    return now != null && now.created() != before.created();
  }

  /** Returns the place in the term of the highest number that a plan may have. */
  public long reserved() {
    return number.number();
  }

  /** Returns the decision behind the plan of a node, if this DC has made it. */
  @Nullable SchedulerDecision decision(String node) {
    return decisions.get(node);
  }

  /** Returns what is to be written now; mostly nothing. */
  public List<Transaction.Step> advance(Moment now) {
    RestingCluster resting = cluster;
    if (resting == null || wakeAtNanos() == Long.MAX_VALUE || now.nanos() - dueAtNanos < 0) {
      return List.of();
    }
    if (!tidy) {
      tidy = true;
      List<Transaction.Step> missing = waiting.isEmpty() ? List.of() : resting.missingDocuments();
      if (!missing.isEmpty()) {
        pause(); // The plans must rest on these, too.
        waited = true;
        return missing;
      }
      return unwantedPlans();
    }
    String node = waiting.peek();
    if (node == null) {
      dueAtNanos = Long.MAX_VALUE;
      return List.of();
    }
    try {
      return plan(resting, node, now);
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (RuntimeException | Error e) {
      return finish(node, null); // The real decision fails in the same way, and says so.
    }
  }

  private List<Transaction.Step> unwantedPlans() {
    return documents.all(DocumentKey.Kind.PLAN).stream()
        .filter(stored -> stored.document() == null || !waiting.contains(stored.key().node()))
        .<Transaction.Step>map(stored -> new Transaction.Delete(stored.key(), stored.version()))
        .toList();
  }

  private List<Transaction.Step> plan(RestingCluster resting, String node, Moment now) {
    SchedulerInput asked = input != null ? input : resting.without(node, now.wall());
    if (asked == null) {
      return finish(node, null);
    }
    input = asked;
    if (loss == null) {
      Cib cib = CibAssembly.assemble(resting.effective(), asked.nodes(), asked.now());
      loss = requests.get(cib, asked.now(), now);
    }
    Transition decided = loss == null ? null : loss.transition();
    if (decided == null) {
      return loss == null ? List.of() : finish(node, null);
    }
    boolean forLeave = false;
    if (resting.stopsInAnyOrder(node)) {
      Input.Decided leave = requests.get(resting.leaving(node, asked.now()), asked.now(), now);
      if (leave == null) {
        return List.of();
      }
      forLeave = leave.transition() != null && beginsOnlyOn(node, leave.transition());
    }
    until = Claim.earlier(until, decided.recheckAt());
    plannedNanos = now.nanos();
    decisions.put(node, new SchedulerDecision(self.node(), asked, decided, number.toString()));
    resting.basis().forEach(stored -> compared.putIfAbsent(stored.key(), stored));
    return finish(node, resting.plan(node, decided, term, number, until, forLeave));
  }

  /**
   * A node that leaves by its plan stops its resources before anything else happens. That is what
   * the DC would order only if no other node had anything to do meanwhile.
   */
  private static boolean beginsOnlyOn(String node, Transition leave) {
    return leave.actions().stream()
        .allMatch(action -> action.node().equals(node) || !action.after().isEmpty());
  }

  private List<Transaction.Step> finish(String node, @Nullable PlanDocument plan) {
    waiting.remove(node);
    input = null;
    loss = null;
    DocumentKey key = DocumentKey.plan(node);
    Stored stored = documents.get(key);
    if (plan != null) {
      return List.of(Transaction.write(key, stored, plan));
    }
    return stored == null ? List.of() : List.of(new Transaction.Delete(key, stored.version()));
  }

  public long wakeAtNanos() {
    return requests.isUnderWay() ? Long.MAX_VALUE : dueAtNanos;
  }
}
