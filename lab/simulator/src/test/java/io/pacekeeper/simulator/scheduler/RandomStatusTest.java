package io.pacekeeper.simulator.scheduler;

import static io.pacekeeper.simulator.scheduler.RandomCluster.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.whatif.PlayedCib;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Disables each resource of random clusters at rest, and fails if the status overlooks the
 * resources that depend on it.
 */
class RandomStatusTest {
  private static final int MAX_DECISIONS = 10;

  /** Clusters in which what followed a promotion or a member of a group was once missed. */
  private static final long[] FOUND_BEFORE = {223, 539};

  @Test
  void whatNeedsADisabledResourceIsNotMissed() {
    LongStream.concat(LongStream.of(FOUND_BEFORE), Seeds.of(0, 500).stream())
        .forEach(RandomStatusTest::disableEach);
  }

  /** The first has a clone with a number of instances, the second one that runs on every node. */
  @ParameterizedTest
  @CsvSource({"6657, true, p2.notify", "7027, false, c4-clone"})
  void whatCouldStartIfAnotherResourceMovedIsMissed(long seed, boolean sound, String resource) {
    Cib cib = atRest((sound ? RandomCluster.sound(seed) : RandomCluster.any(seed)).cib());

    assertThat(Scheduler.scheduleUnguarded(cib, NOW).actions()).isNotEmpty();
    assertThat(missing(cib)).containsExactly(resource);
  }

  private static void disableEach(long seed) {
    Cib cib = atRest(RandomCluster.withAllFeatures(seed).cib());
    Set<String> before = missing(cib);
    for (ResourceDefinition one : cib.resources().values()) {
      Set<String> dependents = new TreeSet<>();
      cib.resources().values().stream()
          .filter(other -> needs(other, one) && !before.contains(other.id()))
          .forEach(other -> dependents.add(other.id()));
      if (!dependents.isEmpty()) {
        SortedMap<String, ResourceDefinition> resources = new TreeMap<>(cib.resources());
        resources.put(one.id(), Overrides.apply(one, "target-role", "Stopped"));

        assertThat(missing(atRest(cib.withResources(resources))))
            .as("seed %s, with %s disabled", seed, one.id())
            .doesNotContainAnyElementsOf(dependents);
      }
    }
  }

  private static boolean needs(ResourceDefinition one, ResourceDefinition needed) {
    GroupMembership own = one.group();
    GroupMembership other = needed.group();
    return (own != null
            && other != null
            && own.name().equals(other.name())
            && own.position() > other.position())
        || one.constraints().orders().stream()
            .anyMatch(it -> it.kind() == OrderKind.MANDATORY && it.first().equals(needed.id()))
        || one.constraints().colocations().stream()
            .anyMatch(it -> it.score() == Score.INFINITY && it.with().equals(needed.id()));
  }

  private static Cib atRest(Cib cib) {
    Cib then = cib;
    for (int i = 0; i < MAX_DECISIONS; i++) {
      Transition transition = Scheduler.schedule(then, NOW);
      if (transition.actions().isEmpty()) {
        return then;
      }
      then = PlayedCib.of(then, transition, NOW).cib();
    }
    throw new AssertionError("the cluster does not come to rest");
  }

  /** Returns the resources that lack an instance or a promotion, by the status. */
  private static Set<String> missing(Cib cib) {
    return ClusterView.of(documents(cib), NOW).status().instances().stream()
        .filter(count -> count.missing() > 0)
        .map(InstanceCount::resource)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<Stored> documents(Cib cib) {
    ConfigDocument config =
        new ConfigDocument(
            cib.options(),
            ImmutableSortedMap.of("app", new Application(1, cib.resources())),
            ImmutableSortedMap.of(),
            null);
    for (Map.Entry<String, TicketStatus> ticket : cib.tickets().entrySet()) {
      config = config.withTicket(ticket.getKey(), ticket.getValue());
    }
    Map<DocumentKey, Document> documents = new TreeMap<>(Map.of(DocumentKey.CONFIG, config));
    cib.nodes().values().stream()
        .filter(node -> node.membership() == Membership.ONLINE)
        .forEach(node -> add(node, documents));
    return documents.entrySet().stream()
        .map(one -> new Stored(one.getKey(), 1, 1, 0, 1, one.getValue(), null))
        .toList();
  }

  private static void add(NodeState node, Map<DocumentKey, Document> documents) {
    String name = node.name();
    OrderNumber consumed = new OrderNumber(1, 1);
    Duration length = Duration.ofSeconds(20);
    documents.put(
        DocumentKey.member(name),
        new MemberDocument(name, name, 1, "0", NOW, node.agents(), node.attributes()));
    documents.put(
        DocumentKey.node(name),
        new NodeDocument(node.standby(), node.maintenance(), ImmutableSortedMap.of(), null)
            .withCapacity(node.capacity(), new ChangeNote("ann", "pk", NOW)));
    documents.put(
        DocumentKey.lease(name),
        new LeaseDocument(LeaseDocument.State.HELD, name, length, length.dividedBy(10)));
    documents.put(
        DocumentKey.orders(name),
        new OrdersDocument(name, consumed, List.of(), ImmutableSortedSet.of(), false));
    documents.put(
        DocumentKey.report(name), new ReportDocument(name, consumed, false, node.resources()));
  }
}
