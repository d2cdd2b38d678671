package io.pacekeeper.core.controller.dc.orders;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.SchedulerInput;
import io.pacekeeper.core.constraint.Edge.Wait;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a cluster in which the DC has nothing left to order. From this snapshot, the DC
 * makes succession plans: failovers that are decided in advance, each for the loss of one node.
 *
 * <p>A plan contains only the first orders of the failover. It leaves out the actions that have to
 * wait for another node, and the starts and promotions that exceed its size limit. The DC orders
 * those during the failover. Stops and demotions are never left out for size: if they exceed the
 * limit, the node gets no plan.
 *
 * @param basis the documents from which the DC's decision was made. A plan is valid only while
 *     their versions are unchanged
 */
record RestingCluster(
    NodeIdentity self,
    Documents documents,
    ConfigDocument config,
    DirectivesDocument directives,
    EffectiveResources effective,
    SortedMap<String, NodeTracker.Entry> nodes,
    List<Stored> basis) {

  /** A companion has to hold a plan in its small heap. */
  private static final int MAX_ACTIONS = 1_000;

  /** Returns the cluster, or null if it cannot have plans now. */
  static @Nullable RestingCluster of(
      NodeIdentity self, ClusterDocuments documents, SortedMap<String, NodeTracker.Entry> nodes) {
    ConfigDocument config = documents.get(DocumentKey.CONFIG, ConfigDocument.class);
    if (config == null || !nodes.values().stream().allMatch(RestingCluster::rests)) {
      return null;
    }
    List<DocumentKey> keys =
        new ArrayList<>(
            List.of(
                DocumentKey.CONFIG,
                DocumentKey.TERM,
                DocumentKey.DIRECTIVES,
                DocumentKey.elected(self.node())));
    nodes.forEach((node, entry) ->
        keys.addAll(
            List.of(
                DocumentKey.node(node),
                DocumentKey.orders(node),
                DocumentKey.report(node),
                isOnline(entry) ? DocumentKey.member(node) : DocumentKey.lease(node))));
    List<Stored> basis =
        keys.stream().flatMap(key -> Stream.ofNullable(documents.get(key))).toList();
    // A plan could not compare the member document of a node that is online without its session.
    boolean lacksMember =
        keys.stream().anyMatch(key -> key.kind() == DocumentKey.Kind.MEMBER && !documents.has(key));
    return lacksMember || basis.stream().anyMatch(stored -> stored.document() == null)
        ? null
        : new RestingCluster(
            self, documents, config, documents.directives(), documents.effective(), nodes, basis);
  }

  private static boolean rests(NodeTracker.Entry entry) {
    MemberDocument member = entry.facts().member();
    return entry.facts().membership() == Membership.OFFLINE
        || (isOnline(entry)
            && member != null
            && !entry.facts().leaving()
            && (entry.consumed() || entry.orders() == null)
            && entry.facts().resources().values().stream()
                .noneMatch(state ->
                    state.phase() == ResourceState.Phase.STARTING
                        || state.needsStopAfterFailedStart()
                        || state.needsStopAfterFailure()));
  }

  private static boolean isOnline(NodeTracker.Entry entry) {
    return entry.facts().membership() == Membership.ONLINE;
  }

  /** Returns the nodes that get a plan, the fullest first. */
  List<String> fullestNodes() {
    SortedMap<String, NodeTracker.Entry> online =
        Maps.filterValues(nodes, RestingCluster::isOnline);
    return online.entrySet().stream()
        .filter(node -> !node.getValue().facts().resources().isEmpty())
        .sorted(Comparator.comparingInt(node -> -node.getValue().facts().resources().size()))
        .limit(online.size() > 1 ? self.options.settings().successionPlans() : 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the steps that create what a plan has to compare, because no transaction can check that
   * a document is absent.
   */
  List<Transaction.Step> missingDocuments() {
    List<Transaction.Step> steps = new ArrayList<>();
    if (!documents.has(DocumentKey.DIRECTIVES)) {
      steps.add(new Transaction.Create(DocumentKey.DIRECTIVES, DirectivesDocument.EMPTY));
    }
    for (Stored stored : basis) {
      DocumentKey settings = DocumentKey.node(stored.key().node());
      if (stored.key().kind() == DocumentKey.Kind.MEMBER && !documents.has(settings)) {
        // Settings would bring back a node that has just been deleted.
        steps.add(new Transaction.Check(stored.key(), stored.version()));
        steps.add(new Transaction.Create(settings, NodeDocument.EMPTY));
      }
    }
    return steps;
  }

  /**
   * Returns what the scheduler would be told after the end of a node's JVM, or null if something
   * may outlive it.
   */
  @Nullable SchedulerInput without(String node, Instant now) {
    SortedMap<String, NodeFacts> facts =
        Maps.transformValues(after(node), NodeTracker.Entry::facts);
    return facts.values().stream().anyMatch(one -> one.membership() == Membership.UNCLEAN)
        ? null
        : new SchedulerInput(config, directives, new TreeMap<>(facts), now);
  }

  /** Returns the cluster as it would be if a node asked to leave. */
  Cib leaving(String node, Instant now) {
    SortedMap<String, NodeFacts> facts =
        new TreeMap<>(Maps.transformValues(nodes, NodeTracker.Entry::facts));
    facts.computeIfPresent(
        node,
        (name, was) ->
            new NodeFacts(
                was.membership(),
                was.node(),
                was.member(),
                true,
                was.resources(),
                was.released(),
                was.restarting()));
    return CibAssembly.assemble(effective, facts, now);
  }

  private SortedMap<String, NodeTracker.Entry> after(String node) {
    SortedMap<String, NodeTracker.Entry> after = new TreeMap<>(nodes);
    after.computeIfPresent(
        node,
        (name, entry) ->
            new NodeTracker.Entry(entry.reading().revoked(documents, name, config), false, null));
    return after;
  }

  /**
   * Returns the plan for what the scheduler decided without a node, or null if it can have none. It
   * holds the orders that the DC would write first.
   */
  @Nullable PlanDocument plan(
      String node,
      Transition decided,
      TermDocument term,
      OrderNumber number,
      @Nullable Instant until,
      boolean forLeave) {
    List<Transition.Action> actions = decided.actions();
    // The next decision repeats a start that is left out here. It does not repeat the stop of a
    // restart, because what caused it is running again by then.
    if (actions.stream().skip(MAX_ACTIONS).anyMatch(action -> !activates(action))) {
      return null;
    }
    Transition first =
        new Transition(actions.stream().limit(MAX_ACTIONS).toList(), decided.assignment(), until);
    SortedMap<String, OrdersDocument> orders =
        DelayedActions.plan(first, after(node), number, effective, OrderNumber.NONE).orders();
    NodeTracker.Entry lost = Objects.requireNonNull(nodes.get(node));
    String incarnation = lost.incarnation();
    if (incarnation == null
        || orders.isEmpty()
        || orders.values().stream().anyMatch(one -> !one.clones().isEmpty())) {
      return null;
    }
    SortedMap<DocumentKey, Integer> versions = new TreeMap<>();
    basis.forEach(stored -> versions.put(stored.key(), stored.version()));
    versions.remove(DocumentKey.member(node));
    return new PlanDocument(incarnation, term, number, versions, orders, until, forLeave);
  }

  private static boolean activates(Transition.Action action) {
    return action instanceof Transition.ResourceAction it && it.activates();
  }

  /**
   * Returns whether a node may stop all its resources at once. That follows from the configuration
   * and the node's own report alone, so the node can tell whether it still holds.
   */
  boolean stopsInAnyOrder(String node) {
    TransitionOptions options = effective.options().transition();
    Set<String> ids = Objects.requireNonNull(nodes.get(node)).facts().resources().keySet();
    return !options.shutdownLock()
        && options.batchLimit() == 0
        && options.nodeActionLimit() == 0
        && ids.stream().allMatch(id -> effective.graph().ties(id, Wait.class).findAny().isEmpty())
        && ids.stream().allMatch(id -> stopsAlone(effective.definitions().get(id)));
  }

  private static boolean stopsAlone(@Nullable ResourceDefinition one) {
    return one != null
        && one.group() == null
        && one.cloning() == null
        && one.agent() == null
        && one.handling().migration() == null;
  }
}
