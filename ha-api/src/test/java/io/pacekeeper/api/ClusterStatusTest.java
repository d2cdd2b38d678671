package io.pacekeeper.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Dc;
import io.pacekeeper.api.ClusterStatus.FencingEvent;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
  private static final String INCARNATION = "d754271b-851b-4f3c-851a-c4af173d02ad";
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  private final List<NodeStatus> nodes = new ArrayList<>(List.of(node(Membership.ONLINE)));
  private final List<ResourceStatus> resources = new ArrayList<>();
  private final List<FencingEvent> fencing = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private boolean dcTakesPart = true;

  private static NodeStatus node(Membership membership) {
    return node("node1", membership, "0.1.0");
  }

  private static NodeStatus node(String name, Membership membership, String version) {
    return new NodeStatus(
        name,
        membership,
        false,
        null,
        false,
        false,
        "host1",
        42L,
        INCARNATION,
        version,
        new TreeMap<>(),
        NodeDetails.NONE);
  }

  private static ResourceStatus resource(String id, TargetRole role, Activity... active) {
    return new ResourceStatus(
        id,
        "shop",
        role,
        /* managed= */ true,
        List.of(active),
        new TreeMap<>(),
        List.of(),
        List.of(),
        /* idleBecause= */ null);
  }

  private static Activity activity(Phase phase, boolean confirmed) {
    return new Activity(
        "node1",
        phase,
        1,
        confirmed,
        /* since= */ null,
        /* reason= */ null,
        Role.STARTED,
        /* unmonitoredPrimary= */ false);
  }

  @Test
  void theDiagnosisSplitsAWarningIntoItsCauseAndItsRemedy() {
    assertThat(status().diagnosis()).isEmpty();
    dcTakesPart = false;
    String cause =
        "the store went back to an earlier state at 2026-01-01T00:00:00Z, so nothing starts";
    ClusterStatus restored =
        status()
            .withWarningDetails(
                List.of(
                    new Warning(
                        Warning.Kind.STORE,
                        null,
                        cause + ": if every node is dead, run pk token raise")));

    assertThat(restored.diagnosis())
        .contains(
            new Diagnosis(
                "T" + cause.substring(1), null, "If every node is dead, run pk token raise"));
    assertThat(restored.problems()).startsWith(cause, "there is no DC");
  }

  @Test
  void aLostNodeExplainsAMissingServiceAndAnOfflineOneDoesNot() {
    resources.add(resource("ledger", TargetRole.STARTED));
    nodes.add(node("node2", Membership.OFFLINE, "0.1.0"));
    assertThat(status().diagnosis().orElseThrow().cause()).isEqualTo("ledger is not active");

    nodes.add(node("node3", Membership.UNCLEAN, "0.1.0"));
    assertThat(status().diagnosis().orElseThrow().cause())
        .isEqualTo("node3 has not reached the store");
  }

  private ClusterStatus status() {
    return new ClusterStatus(
        "ZooKeeper",
        new Dc("node1", INCARNATION, 1, "0.1.0", dcTakesPart),
        AT,
        /* lastChange= */ null,
        resources.size(),
        /* maintenanceMode= */ false,
        List.of(),
        /* stopAllResources= */ false,
        nodes,
        resources,
        List.of(),
        fencing,
        warnings,
        onceEach(resources),
        List.of());
  }

  private void expect(Health health, String... problems) {
    assertThat(status().health()).isEqualTo(health);
    assertThat(status().problems()).containsExactly(problems);
  }

  @Test
  void theTextShowsAsMuchOfAnIncarnationAsTellsItApart() {
    fencing.add(new FencingEvent("node2", INCARNATION, "lease", "node1", AT));

    assertThat(status().toText())
        .contains("* node1  online  host1 pid 42, incarnation d754271b\n")
        .contains("at 2026-01-01 00:00:00 UTC: revoked by node1, incarnation d754271b\n");
  }

  @Test
  void theTextShowsTheVersionOfEachNodeWhileTheyDiffer() {
    nodes.add(node("node2", Membership.ONLINE, "0.1.0"));
    nodes.add(node("node3", Membership.OFFLINE, null));
    assertThat(status().toText()).doesNotContain(", version");

    nodes.set(1, node("node2", Membership.ONLINE, "0.5.0"));
    assertThat(status().toText())
        .containsPattern("node1 .* pid 42, version 0.1.0, ")
        .containsPattern("node2 .* pid 42, version 0.5.0, ")
        .doesNotContainPattern("node3 .*version");
  }

  @Test
  void theTextShowsTheNewestThatWereFencedAndHowManyMoreThereAre() {
    fencing.addAll(
        Collections.nCopies(9, new FencingEvent("node2", INCARNATION, "lease", "node1", AT)));

    assertThat(status().toText().lines().filter(line -> line.contains("lost its lease")))
        .hasSize(5);
    assertThat(status().toText()).endsWith("  * 4 more: see pk fence history\n");
  }

  @Test
  void aClusterIsHealthyIfEverythingThatIsToBeActiveIs() {
    resources.add(resource("ledger", TargetRole.STARTED, activity(Phase.STARTED, true)));
    resources.add(resource("spare", TargetRole.STOPPED));

    expect(Health.HEALTHY);
    assertThat(status().toText()).contains("  * Health: healthy\n");
  }

  @Test
  void aClusterHasFailedIfSomethingThatIsToBeActiveIsNot() {
    resources.add(resource("cart", TargetRole.STARTED));
    resources.add(resource("ledger", TargetRole.STARTED, activity(Phase.STARTED, false)));
    resources.add(resource("mail", TargetRole.STARTED, activity(Phase.BLOCKED, true)));

    expect(Health.FAILED, "cart, ledger, mail are not active");
  }

  @Test
  void aClusterHasFailedIfNobodyDecides() {
    dcTakesPart = false;

    expect(Health.FAILED, "there is no DC");
  }

  @Test
  void aClusterIsDegradedIfSomethingNeedsToBeLookedAt() {
    resources.add(resource("ledger", TargetRole.STARTED, activity(Phase.STOPPING, true)));
    nodes.add(node(Membership.UNCLEAN));
    warnings.add("something");

    expect(Health.DEGRADED, "ledger is being started or stopped", "node1 is UNCLEAN", "1 warning");
    assertThat(status().toText())
        .contains(
            "  * Health: degraded (ledger is being started or stopped; node1 is UNCLEAN; 1"
                + " warning)\n");
  }

  @Test
  void aWarningKeepsItsKindInCopies() {
    Warning late = new Warning(Warning.Kind.LEASE, "node1", "it is late");
    ClusterStatus status = status().withWarningDetails(List.of(late)).at(Instant.EPOCH);

    assertThat(status.warnings()).containsExactly("it is late");
    assertThat(status.withWarnings(List.of("new", "it is late")).warningDetails())
        .containsExactly(new Warning(Warning.Kind.OTHER, null, "new"), late);
  }

  @Test
  void ofManyThatAreNotActiveSomeAreNamed() {
    for (int i = 1; i < 8; i++) {
      resources.add(resource("r" + i, TargetRole.STARTED));
    }

    expect(Health.FAILED, "r1, r2, r3, r4, r5 and 2 more are not active");
  }

  @Test
  void healthAndCapacityAreShownWhereNodesAre() {
    TreeMap<String, ClusterStatus.Capacity> capacity = new TreeMap<>();
    capacity.put("cpu", new ClusterStatus.Capacity(8, 2));
    capacity.put("memory", new ClusterStatus.Capacity(4096, 512));
    NodeDetails details =
        new NodeDetails(
            null,
            null,
            null,
            true,
            null,
            true,
            null,
            List.of(),
            List.of(),
            new ClusterStatus.NodeHealth(
                ClusterStatus.Color.RED, -Score.INFINITY, List.of("#health-heap=red")),
            capacity);
    NodeStatus plain = nodes.get(0);
    nodes.set(
        0,
        new NodeStatus(
            plain.name(),
            plain.membership(),
            false,
            null,
            false,
            false,
            plain.host(),
            plain.pid(),
            plain.incarnation(),
            plain.version(),
            plain.attributes(),
            details));

    assertThat(status().health()).isEqualTo(ClusterStatus.Health.DEGRADED);
    assertThat(status().problems()).containsExactly("the health of node1 is RED");
    assertThat(status().toText())
        .contains(
            "  * node1  online, health is RED  host1 pid 42, guarded, incarnation d754271b,"
                + " #health-heap=red\n",
            "Node Capacity:\n  * node1  cpu 2 of 8 taken, memory 512 of 4096 taken\n");
  }

  @Test
  void theTimeOfTheStartIsNotGivenAsThatOfAStopOrAFailure() {
    resources.add(resource("a", TargetRole.STARTED, since(Phase.STARTED, Role.STARTED)));
    resources.add(resource("b", TargetRole.STARTED, since(Phase.STOPPING, Role.STARTED)));
    resources.add(resource("c", TargetRole.STARTED, since(Phase.FAILED, Role.STARTED)));
    resources.add(resource("d", TargetRole.STARTED, since(Phase.STARTED, Role.PROMOTED)));

    assertThat(status().toText())
        .contains(
            "Started node1 since 20",
            "Stopping node1, active since 20",
            "FAILED node1, active since 20",
            "Promoted node1 since 20");
  }

  private static Activity since(Phase phase, Role role) {
    return new Activity(
        "node1",
        phase,
        1,
        /* confirmed= */ true,
        AT,
        /* reason= */ null,
        role,
        /* unmonitoredPrimary= */ false);
  }

  /** Counts resources of which nothing more is known than their status. */
  private static List<InstanceCount> onceEach(List<ResourceStatus> resources) {
    List<InstanceCount> counts = new ArrayList<>();
    for (ResourceStatus resource : resources) {
      boolean wanted =
          resource.application() != null
              && resource.targetRole() != TargetRole.STOPPED
              && resource.idleBecause() == null;
      int active = places(resource, Phase.STARTED);
      int changing = places(resource, Phase.STARTING) + places(resource, Phase.STOPPING);
      counts.add(
          new InstanceCount(resource.id(), false, false, wanted ? 1 : 0, active, changing, null));
    }
    return counts;
  }

  private static int places(ResourceStatus resource, Phase phase) {
    return (int)
        resource.active().stream()
            .filter(Activity::confirmed)
            .filter(one -> one.phase() == phase)
            .count();
  }
}
