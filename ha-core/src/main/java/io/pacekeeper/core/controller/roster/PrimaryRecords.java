package io.pacekeeper.core.controller.roster;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.Primaries;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ReplicaScores.Absent;
import io.pacekeeper.core.document.ReplicaScores.Vacancy;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.scheduler.facts.AwaitedInstance;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Updates what the DC remembers of each service that sets promotion scores: its {@link
 * LastPrimaries}, and its {@link ReplicaScores}. From these the scheduler finds the {@link
 * AwaitedInstance}.
 *
 * <p>See {@code docs/design/failures.md#waiting-for-the-best-instance}.
 */
public final class PrimaryRecords {
  /** How long a vacant role waits, and how long a primary runs until an absent one is forgotten. */
  static final Duration WAIT = Duration.ofMinutes(5);

  /** The DC has to poll for a node's sign of life, because a renewal triggers no decision. */
  private static final Duration NEXT_LOOK = Duration.ofSeconds(1);

  private final Documents documents;
  private final EffectiveResources effective;
  private final Map<String, NodeFacts> nodes;
  private final Supplier<Cib> cib;
  private final OrderNumber next;
  private final Instant now;

  private final List<LastPrimary> lastPrimaries = new ArrayList<>();
  private final List<ReplicaScores> scores = new ArrayList<>();

  /** The services that should have a primary, and have none. */
  private final List<String> vacant = new ArrayList<>();

  private boolean urgent;
  private @Nullable Instant nextLook;

  /**
   * Works out the records for one snapshot of the cluster.
   *
   * @param next the number of the DC's next orders
   */
  public PrimaryRecords(
      Documents documents,
      EffectiveResources effective,
      Map<String, NodeFacts> nodes,
      Supplier<Cib> cib,
      OrderNumber next,
      Instant now) {
    this.documents = documents;
    this.effective = effective;
    this.nodes = nodes;
    this.cib = cib;
    this.next = next;
    this.now = now;
    ListMultimap<String, LastPrimary> known =
        Multimaps.index(effective.lastPrimaries(), LastPrimary::resource);
    ListMultimap<String, ReplicaScores> stored =
        Multimaps.index(effective.replicaScores(), ReplicaScores::resource);
    for (ResourceDefinition service : effective.definitions().values()) {
      String id = service.id();
      if (Primaries.hasDefaultRules(service) && members(id).getFirst().equals(id)) {
        update(service, known.get(id), ReplicaScores.of(id, known.get(id), stored.get(id)));
      }
    }
    if (!vacant.isEmpty()) {
      compareWaits();
    }
  }

  /**
   * Returns the write that the DC must commit before it orders anything, because it changes whom a
   * vacant role waits for. An ordinary failover needs none.
   */
  public List<Transaction.Step> urgentSteps() {
    return urgent ? steps() : List.of();
  }

  /** Returns the write that updates the stored records, or an empty list if they are up to date. */
  public List<Transaction.Step> steps() {
    Stored stored = documents.get(DocumentKey.DIRECTIVES);
    DirectivesDocument directives =
        stored == null ? DirectivesDocument.EMPTY : stored.as(DirectivesDocument.class);
    if (directives == null
        || (lastPrimaries.equals(directives.lastPrimaries())
            && scores.equals(directives.replicaScores()))) {
      return List.of();
    }
    return List.of(
        Transaction.write(
            DocumentKey.DIRECTIVES, stored, directives.withPrimaries(lastPrimaries, scores)));
  }

  /** Returns when the DC must look again even if no document changes; null for never. */
  public @Nullable Instant nextLook() {
    return nextLook;
  }

  private void update(
      ResourceDefinition service, List<LastPrimary> before, @Nullable ReplicaScores known) {
    String id = service.id();
    InstanceReports reports = new InstanceReports(members(id), documents, nodes, now);
    List<LastPrimary> promoted = LastPrimaries.promoted(reports);
    boolean setsScores =
        promoted.isEmpty()
            ? known != null || nodes.keySet().stream().anyMatch(reports::hasScore)
            : promoted.stream().anyMatch(one -> reports.hasScore(one.node()));
    if (!setsScores) {
      return;
    }
    ReplicaScores stored =
        Objects.requireNonNullElse(known, new ReplicaScores(id, 0, 0, List.of(), null));
    int max = Objects.requireNonNull(Objects.requireNonNull(service.cloning()).promotion()).max();
    List<LastPrimary> last = LastPrimaries.of(reports, before, stored.promotion(), max);
    long promotion = Math.max(stored.promotion(), ReplicaScores.newestToken(last));
    AbsentInstances absentees = new AbsentInstances(reports, stored, before, last);
    List<Absent> absent = absentees.update();
    if (promotion == 0 && absent.isEmpty()) {
      return; // A new cluster has nothing to remember.
    }
    lookAfter(absentees.untilOneIsForgotten(absent));
    long followedUpTo = followedUpTo(reports, stored, last);
    Vacancy vacancy = null;
    if (last.stream().noneMatch(one -> reports.runsAsPrimary(one.node()))) {
      List<String> hosts = reports.online().filter(node -> hasCode(node, id)).toList();
      last = last.stream().filter(one -> !areAllNewer(hosts, one.node())).toList();
      absent =
          absent.stream()
              .map(one -> areAllNewer(hosts, one.node()) ? one.forgotten() : one)
              .toList();
      boolean wanted = isWanted(effective, id);
      if (wanted) {
        vacant.add(id);
      }
      if (wanted && hosts.stream().anyMatch(reports::isUsable)) {
        List<String> gone = new ArrayList<>(Lists.transform(absent, Absent::node));
        gone.removeAll(Lists.transform(stored.absent(), Absent::node));
        vacancy = vacancy(reports, promotion > stored.promotion() ? null : stored.vacancy(), gone);
      }
    }
    lastPrimaries.addAll(last);
    scores.add(new ReplicaScores(id, promotion, followedUpTo, absent, vacancy));
  }

  private Vacancy vacancy(InstanceReports reports, @Nullable Vacancy known, List<String> gone) {
    VacancyClock clock = new VacancyClock(reports, next);
    Vacancy vacancy = clock.update(known, gone);
    if (!clock.isOfThisTerm(vacancy.from())) {
      lookAfter(NEXT_LOOK);
    } else if (!vacancy.over()) {
      nextLook = Claim.earlier(nextLook, vacancy.until());
    }
    return vacancy;
  }

  /** Returns the token of the latest start that a last primary has outlasted. */
  private long followedUpTo(InstanceReports reports, ReplicaScores stored, List<LastPrimary> last) {
    if (stored.followedUpTo() == Long.MAX_VALUE) {
      urgent = true; // The record is of 0.11.0. The starts from now on have to be told apart.
      return next.token() - 1;
    }
    long followed = Math.max(stored.followedUpTo(), ReplicaScores.newestToken(last));
    for (String node : reports.online().toList()) {
      long since = reports.activeSince(node);
      if (since <= followed || !stored.isBeforeTheVacancy(since)) {
        continue;
      }
      if (last.stream()
          .anyMatch(one -> reports.outlastedTheStart(one, node, stored.vacancy() == null))) {
        followed = since;
      } else if (last.stream().anyMatch(one -> reports.runsAsPrimary(one.node()))) {
        lookAfter(NEXT_LOOK);
      }
    }
    return followed;
  }

  /** Finds out whether the update changes a wait, and marks the last primaries that are awaited. */
  private void compareWaits() {
    DecisionIndex before = DecisionIndex.of(cib.get());
    DecisionIndex after = DecisionIndex.of(cib.get().withPrimaries(lastPrimaries, scores));
    Map<String, List<AwaitedInstance>> waits = new HashMap<>();
    for (String id : vacant) {
      waits.put(id, AwaitedInstance.of(id, after));
      urgent |= !AwaitedInstance.of(id, before).equals(waits.get(id));
    }
    for (ReplicaScores updated : scores) {
      List<AwaitedInstance> awaited = waits.getOrDefault(updated.resource(), List.of());
      urgent |= !awaited.isEmpty() && !effective.replicaScores().contains(updated);
      // A DC of 0.11.0 knows only these marks.
      Vacancy vacancy = updated.vacancy();
      lastPrimaries.replaceAll(last ->
          last.resource().equals(updated.resource())
                  && awaited.contains(new AwaitedInstance(last.node(), /* score= */ null))
              ? last.awaited(updated.followedUpTo() + 1, vacancy == null ? null : vacancy.until())
              : last);
    }
  }

  private void lookAfter(@Nullable Duration time) {
    nextLook = time == null ? nextLook : Claim.earlier(nextLook, now.plus(time));
  }

  /** Returns whether only new names have the service, as when pods have replaced all nodes. */
  private boolean areAllNewer(List<String> hosts, String node) {
    KnownNode old = KnownNode.of(documents, node);
    return old != null
        && !hosts.isEmpty()
        && hosts.stream()
            .flatMap(host -> Stream.ofNullable(documents.get(DocumentKey.lease(host))))
            .allMatch(lease -> lease.created() > old.lastSeen());
  }

  private boolean hasCode(String node, String id) {
    return Objects.requireNonNull(cib.get().nodes().get(node)).agents().contains(id);
  }

  private List<String> members(String id) {
    return effective.graph().groups().around(id);
  }

  /** Returns false if the service, a member of its group or something that it needs is disabled. */
  static boolean isWanted(EffectiveResources effective, String id) {
    Set<Act> needed =
        ConstraintGraph.reach(
            effective.graph().groups().around(id).stream()
                .map(member -> Act.reaching(member, /* promoted= */ false))
                .toList(),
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
}
