package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A resource that moves for ever, though nothing fails and nobody changes anything. */
@Tag("slow")
class OscillationLimitTest {
  private static final ResourceDefinition A = ResourceDefinition.ofDefaults("a");
  private static final int LIMIT = 3;

  private final TinyCluster cluster = new TinyCluster();
  private int starts;

  @BeforeEach
  void aDcAndTwoNodesForTheResource() {
    for (String node : List.of("n1", "n2", "n3")) {
      cluster.add(node, LeaseOptions.ofLength(Duration.ofMinutes(1)), A).connect();
      cluster.settle();
      cluster.node(node).service =
          call -> {
            starts += call.operation() == Operation.START ? 1 : 0;
            return null;
          };
      standby(node, node.equals("n1"));
    }
    pass(5);
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    TransitionOptions limit = Fixtures.transitionOptions(0, 0, false, Duration.ZERO, LIMIT);
    cluster.write(DocumentKey.CONFIG, config.withOptions(config.options().withTransition(limit)));
    pass(5);
    starts = 0;
  }

  private void pass(long seconds) {
    cluster.pass(Duration.ofSeconds(seconds));
  }

  private void standby(String node, boolean standby) {
    cluster.write(
        DocumentKey.node(node), new NodeDocument(standby, false, ImmutableSortedMap.of(), null));
  }

  /** Has the resource prefer the nodes for which this is true. */
  private void prefer(BiPredicate<NodeState, Instant> preferred) {
    cluster.scheduler =
        (cib, now) -> {
          Resource.Builder a = Resource.of("a", () -> null);
          cib.nodes().values().stream()
              .filter(node -> preferred.test(node, now))
              .forEach(node -> a.prefers(node.name(), 100));
          SortedMap<String, ResourceDefinition> resources = new TreeMap<>(cib.resources());
          resources.put("a", a.build().definition());
          Transition decided = Scheduler.schedule(cib.withResources(resources), now);
          return new Transition(decided.actions(), decided.assignment(), now.plusSeconds(60));
        };
    // Without a change, the DC would keep its last decision.
    cluster.write(
        DocumentKey.node("n1"),
        new NodeDocument(true, false, ImmutableSortedMap.of("rack", "1"), null));
  }

  private static boolean isFree(NodeState node) {
    return node.resource("a").phase() == Phase.STOPPED;
  }

  private List<String> warnings() {
    return cluster.node("n1").events.stream()
        .filter(ClusterEvent.Warned.class::isInstance)
        .map(ClusterEvent::describe)
        .filter(text -> text.contains("again and again"))
        .toList();
  }

  private String notice() {
    return String.valueOf(cluster.read(DocumentKey.member("n1"), MemberDocument.class).notice());
  }

  @Test
  void itIsLeftWhereItIsAndTheStatusSaysSo() {
    prefer((node, now) -> isFree(node));
    pass(60);

    assertThat(starts).isEqualTo(LIMIT);
    assertThat(cluster.activeTimes()).containsEntry("a", 1);
    assertThat(warnings()).singleElement().asString().contains("a moved or restarted");
    assertThat(notice()).contains("a moved or restarted");
    assertThat(cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .filteredOn(entry -> entry.text().contains("again and again"))
        .hasSize(1);
  }

  @Test
  void itsExplanationSaysWhyItStaysAndWhatReleasesIt() {
    prefer((node, now) -> isFree(node));
    pass(60);
    String home = cluster.home("a").name;
    String other = home.equals("n2") ? "n3" : "n2";
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    ResourceLocation preference =
        new ResourceLocation("p", "a", LocationConstraint.onNode(other, 100), null);
    Explanation why =
        ClusterView.of(cluster.store.values(), cluster.now().wall())
            .with(DocumentKey.CONFIG, config.withConstraints(List.of(preference)))
            .explain("a");

    assertThat(why.assignedTo()).isEqualTo(home);
    assertThat(why.summary())
        .endsWith(
            "a is left on %s, because it moved or restarted again and again although nothing had failed or changed; it would move to %s."
                .formatted(home, other));
    assertThat(why.remedy()).contains("a higher stickiness", "after a failure");
  }

  @Test
  void itMovesAgainWhenSomethingHasChanged() {
    prefer((node, now) -> isFree(node));
    pass(60);
    cluster.scheduler = Scheduler::schedule;
    String home = cluster.home("a").name;
    standby(home, true);
    pass(5);

    assertThat(cluster.home("a").name).isNotEqualTo(home);
    assertThat(notice()).doesNotContain("again and again");
  }

  /** Adds a service that fails on every node, by its start or else soon after it. */
  private void addFailing(Resource.Builder service, boolean atStart) {
    ResourceDefinition definition = service.build().definition();
    for (String name : List.of("n4", "n5")) {
      TinyCluster.Node node =
          cluster.add(name, LeaseOptions.ofLength(Duration.ofMinutes(1)), definition);
      Operation failing = atStart ? Operation.START : Operation.MONITOR;
      node.service = call -> call.operation() == failing ? "connection refused" : null;
      node.connect();
    }
    pass(5);
  }

  /** Has the resource prefer another node every 40 s, which is slower than the failures come. */
  private void wander() {
    prefer((node, now) -> node.name().equals(now.getEpochSecond() / 40 % 2 == 0 ? "n2" : "n3"));
    for (int i = 0; i < 600 / 5; i++) {
      cluster.nanos += 5_000_000_000L;
      cluster.settle();
    }
  }

  private static Resource.Builder outbox() {
    return Resource.of("outbox", () -> null).monitor(Duration.ofSeconds(20), Duration.ofSeconds(5));
  }

  @Test
  void theAttemptsToStartAnotherServiceDoNotHideIt() {
    addFailing(outbox().colocate("a", 1), true);

    wander();

    assertThat(starts).isLessThanOrEqualTo(2 * LIMIT + 1);
    assertThat(notice()).contains(": a moved or restarted");
  }

  @Test
  void theFailuresOfAnUnrelatedServiceDoNotHideAnOscillation() {
    addFailing(outbox(), false);

    wander();

    assertThat(starts).isLessThanOrEqualTo(2 * LIMIT + 1);
    assertThat(notice()).contains(": a moved or restarted");
  }

  @Test
  void itMayRestartAsOftenAsWhatItNeedsFails() {
    addFailing(outbox(), false);
    cluster.write(
        DocumentKey.CONFIG,
        cluster
            .read(DocumentKey.CONFIG, ConfigDocument.class)
            .withOverrides(
                ImmutableSortedMap.of("a", ImmutableSortedMap.of("constraint.o", "after outbox"))));

    pass(200);

    assertThat(starts).isGreaterThan(2 * LIMIT);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void itMayMoveNowAndThen() {
    prefer((node, now) -> node.name().equals(now.getEpochSecond() / 1500 % 2 == 0 ? "n2" : "n3"));
    for (int i = 0; i < 3 * 3600 / 5; i++) {
      cluster.nanos += 5_000_000_000L; // less than a lease allows
      cluster.settle();
    }

    assertThat(starts).isGreaterThan(LIMIT + 2);
    assertThat(warnings()).isEmpty();
  }
}
