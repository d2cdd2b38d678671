package io.pacekeeper.core.controller.roster;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Primaries;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records on which node each service was last promoted. After an outage of all nodes, the next
 * promotion waits for that node, because it has the newest data. The DC keeps such a {@link
 * LastPrimary} record for each service that sets promotion scores.
 *
 * <p>For example, all hosts lose power while node1 is the primary, and node3 returns first. The DC
 * finds no running instance. Before it orders any start, it records that the promotion waits for
 * node1. The wait ends when an instance is promoted, when node1 is removed, or after five minutes.
 * There is no wait if all nodes that can run the service have new names, as new pods do.
 *
 * <p>After a power cut, the store still shows the dead nodes as members with running instances
 * until their leases expire. So the DC believes only the nodes that have written something since
 * its own node joined.
 *
 * <p>See {@code docs/design/failures.md#the-last-primary}.
 */
public final class LastPrimaries {
  private static final Duration WAIT = Duration.ofMinutes(5);

  /**
   * How often the DC checks again while some member has shown no sign of life. The DC has to poll,
   * because the member may only renew its lease, and a renewal triggers no decision.
   */
  private static final Duration NEXT_LOOK = Duration.ofSeconds(1);

  private final Documents documents;
  private final EffectiveResources effective;
  private final Map<String, NodeFacts> nodes;
  private final String dc;
  private final OrderNumber next;
  private final Instant now;

  /**
   * Creates the updater for one snapshot of the cluster.
   *
   * @param next the sequence number that the DC will give to its next orders to the nodes
   */
  public LastPrimaries(
      Documents documents,
      EffectiveResources effective,
      Map<String, NodeFacts> nodes,
      String dc,
      OrderNumber next,
      Instant now) {
    this.documents = documents;
    this.effective = effective;
    this.nodes = nodes;
    this.dc = dc;
    this.next = next;
    this.now = now;
  }

  /**
   * Returns the nodes of the last primaries for which a promotion is waiting. The cluster must not
   * forget these nodes.
   */
  static Set<String> awaitedNodes(EffectiveResources effective) {
    return effective.lastPrimaries().stream()
        .filter(LastPrimary::isAwaited)
        .map(LastPrimary::node)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the write that makes a promotion wait for the last primary's node, or an empty list if
   * no such wait begins now. The DC must commit this write before it orders any action.
   */
  public List<Transaction.Step> urgentSteps() {
    if (effective.lastPrimaries().isEmpty()) {
      return List.of();
    }
    boolean begins =
        effective.lastPrimaries().stream()
            .filter(last -> (last.isAwaited() && last.awaitedUntil() == null) || !hasInstance(last))
            .anyMatch(last -> !last.equals(withoutPrimary(last)));
    return begins ? steps() : List.of();
  }

  /**
   * Returns the write that updates the stored {@link LastPrimary} records, or an empty list if they
   * are up to date.
   */
  public List<Transaction.Step> steps() {
    Stored stored = documents.get(DocumentKey.DIRECTIVES);
    DirectivesDocument directives =
        stored == null ? DirectivesDocument.EMPTY : stored.as(DirectivesDocument.class);
    if (directives == null) {
      return List.of();
    }
    if (directives.lastPrimaries().isEmpty() && !hasRecordedService()) {
      return List.of();
    }
    ListMultimap<String, LastPrimary> known =
        Multimaps.index(directives.lastPrimaries(), LastPrimary::resource);
    List<LastPrimary> all =
        effective.definitions().values().stream()
            .filter(this::isRecorded)
            .flatMap(service -> current(service, known.get(service.id())))
            .toList();
    return all.equals(directives.lastPrimaries())
        ? List.of()
        : List.of(
            Transaction.write(DocumentKey.DIRECTIVES, stored, directives.withLastPrimaries(all)));
  }

  /**
   * Returns when the DC must check the {@link LastPrimary} records again even if no document
   * changes; null for never.
   */
  public @Nullable Instant nextLook() {
    Instant first = null;
    for (LastPrimary last : effective.lastPrimaries()) {
      first = Claim.earlier(first, last.at(now).awaitedUntil());
    }
    boolean doubts =
        !effective.lastPrimaries().isEmpty()
            && members().keySet().stream().anyMatch(node -> !isAlive(node));
    return doubts ? Claim.earlier(first, now.plus(NEXT_LOOK)) : first;
  }

  private boolean hasRecordedService() {
    for (ResourceDefinition service : effective.definitions().values()) {
      if (isRecorded(service)) {
        return true;
      }
    }
    return false;
  }

  private boolean isRecorded(ResourceDefinition service) {
    return Primaries.hasDefaultRules(service) && group(service.id()).get(0).equals(service.id());
  }

  private Stream<LastPrimary> current(ResourceDefinition service, List<LastPrimary> known) {
    String id = service.id();
    List<LastPrimary> promoted = new ArrayList<>();
    for (String node : living().keySet()) {
      PromotionState role = state(id, node).promotion();
      if (role.stage() == PromotionState.Stage.PROMOTED) {
        promoted.add(LastPrimary.of(id, node, role.token()));
      }
    }
    if (promoted.isEmpty()) {
      return known.stream().flatMap(last -> Stream.ofNullable(withoutPrimary(last)));
    } else if (promoted.stream().noneMatch(this::hasScore)) {
      return Stream.empty();
    }
    // A service may have several primaries. If only some of them are running, also keep the records
    // of the missing ones.
    Stream<LastPrimary> lacking =
        known.stream()
            .filter(last -> nodes.containsKey(last.node()))
            .filter(last -> promoted.stream().noneMatch(one -> one.node().equals(last.node())))
            .sorted(Comparator.comparingLong(LastPrimary::token).reversed())
            .map(LastPrimary::notAwaited);
    return Stream.concat(promoted.stream(), lacking)
        .limit(Objects.requireNonNull(Objects.requireNonNull(service.cloning()).promotion()).max())
        .sorted(Comparator.comparing(LastPrimary::node));
  }

  /**
   * Returns the updated record for a service that has no primary now, or null to delete the record.
   */
  private @Nullable LastPrimary withoutPrimary(LastPrimary last) {
    boolean down = !hasInstance(last);
    if (!nodes.containsKey(last.node()) || (last.isAwaited() ? hasSurvivor(last) : !down)) {
      return last.notAwaited();
    } else if (hasOnlyNewNames(last)) {
      return null;
    }
    // Begin the five-minute wait for the last primary's node if no instance runs and no wait has
    // begun in this term. A wait from an earlier term belongs to an earlier outage.
    boolean begins = down && OrderNumber.ofToken(last.awaitedFrom()).term() != next.term();
    long from = begins ? next.token() : last.awaitedFrom();
    Instant until = begins ? null : last.awaitedUntil();
    if (!canStart(last.resource())) {
      return last.awaited(from, null);
    } else if (until == null || until.isAfter(now.plus(WAIT))) {
      return last.awaited(from, now.plus(WAIT));
    }
    return now.isBefore(until) ? last : null;
  }

  /**
   * Returns whether an instance of the service runs on a living node, or is down there only for a
   * restart or a retry.
   */
  private boolean hasInstance(LastPrimary last) {
    String id = last.resource();
    return living().entrySet().stream()
        .anyMatch(node -> {
          ResourceState state = state(id, node.getKey());
          boolean hasRun = state.failure() != null || state.promotion().replicaScore() != null;
          return state.phase().isPossiblyActive()
              || (hasRun
                  && wasMemberWith(node.getKey(), last)
                  && isUsable(node.getValue())
                  && isWanted(id));
        });
  }

  /**
   * Returns whether {@code node} has been a member without a break since before the last primary
   * was lost. Only then does an instance in its report show that the service has stayed up. A node
   * that has rejoined since, as after an outage of the store, also reports the instance that it ran
   * before.
   */
  private boolean wasMemberWith(String node, LastPrimary last) {
    KnownNode primary = KnownNode.of(documents, last.node());
    Stored member = documents.get(DocumentKey.member(node));
    return primary == null || member == null || member.created() <= primary.lastSeen();
  }

  /**
   * Returns whether an instance has kept running since before the wait for the last primary began.
   * If so, the service was never completely down, and the wait is not needed.
   */
  private boolean hasSurvivor(LastPrimary last) {
    return living().keySet().stream()
        .map(node -> state(last.resource(), node))
        .anyMatch(state ->
            state.phase() == ResourceState.Phase.STARTED && state.token() < last.awaitedFrom());
  }

  private boolean hasOnlyNewNames(LastPrimary last) {
    KnownNode old = KnownNode.of(documents, last.node());
    Set<String> hosts = hostsOf(last.resource()).keySet();
    return old != null
        && !hosts.isEmpty()
        && hosts.stream()
            .flatMap(node -> Stream.ofNullable(documents.get(DocumentKey.lease(node))))
            .allMatch(lease -> lease.created() > old.lastSeen());
  }

  private boolean canStart(String id) {
    return isWanted(id) && hostsOf(id).values().stream().anyMatch(this::isUsable);
  }

  /** Returns false if the service is disabled, or if any resource that it needs is disabled. */
  private boolean isWanted(String id) {
    Set<Act> needed =
        ConstraintGraph.reach(
            List.of(Act.reaching(id, /* promoted= */ false)),
            act ->
                effective
                    .graph()
                    .needs(act)
                    .filter(any -> any.size() == 1)
                    .map(only -> only.get(0)));
    return !effective.options().stopAllResources()
        && Stream.concat(
                needed.stream().map(Act::resource), effective.graph().neededOnItsNode(id).stream())
            .map(one -> effective.definitions().get(one))
            .allMatch(one -> one != null && one.targetRole() != TargetRole.STOPPED);
  }

  private boolean isUsable(NodeFacts node) {
    return !node.leaving() && (node.node() == null || !node.node().isStandby(now));
  }

  private boolean hasScore(LastPrimary primary) {
    return group(primary.resource()).stream()
        .map(member -> state(member, primary.node()).promotion())
        .anyMatch(role -> role.score() != null || role.replicaScore() != null);
  }

  /** Returns the living nodes that have the code of a service. */
  private Map<String, NodeFacts> hostsOf(String id) {
    return Maps.filterValues(
        living(),
        node -> node.member() != null && effective.kinds().runnableOn(node.member()).contains(id));
  }

  private Map<String, NodeFacts> members() {
    return Maps.filterValues(
        nodes,
        node -> node.membership() == Membership.ONLINE || node.membership() == Membership.PENDING);
  }

  private Map<String, NodeFacts> living() {
    return Maps.filterKeys(members(), this::isAlive);
  }

  private boolean isAlive(String node) {
    Stored joined = documents.get(DocumentKey.member(dc));
    return node.equals(dc)
        || joined == null
        || Stream.of(DocumentKey.lease(node), DocumentKey.report(node))
            .flatMap(key -> Stream.ofNullable(documents.get(key)))
            .anyMatch(stored -> stored.modified() > joined.created());
  }

  private List<String> group(String id) {
    return effective.graph().groups().around(id);
  }

  private ResourceState state(String id, String node) {
    return Objects.requireNonNull(nodes.get(node))
        .resources()
        .getOrDefault(id, ResourceState.STOPPED);
  }
}
