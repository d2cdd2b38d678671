package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A command on the group {@code g} holds for the members that later releases give it. */
@Tag("slow")
class ChangingGroupsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Map<String, Integer> POSITIONS = Map.of("pool", 1, "api", 2, "mail", 3);

  enum Kind {
    PLAIN,
    CLONED,
    NUMBERED
  }

  private record Release(int version, List<String> members, List<String> others) {}

  private final TestCluster cluster = TestCluster.inMemory(3);
  private final ClusterAdmin admin = cluster.admin();
  private volatile Release release = new Release(0, List.of(), List.of());

  @AfterEach
  void close() {
    cluster.close();
  }

  private void start(Kind kind, String... members) {
    release = new Release(1, List.of(members), List.of());
    cluster.start(node -> {
      node.application("shop", release.version());
      for (String id : release.members()) {
        node.resource(service(id, kind).group("g", POSITIONS.get(id)).build());
      }
      release.others().forEach(id -> node.resource(service(id, kind).build()));
    });
    cluster.advance(MINUTE);
    assertThat(cluster.activeOn(members[0])).isNotEmpty();
  }

  private static Resource.Builder service(String id, Kind kind) {
    Resource.Builder service = Resource.whileOpen(id, activation -> () -> {}).prefers("node1", 100);
    return switch (kind) {
      case PLAIN -> service;
      case CLONED -> service.cloned(clone -> {});
      case NUMBERED -> service.cloned(clone -> clone.max(2).globallyUnique(true));
    };
  }

  private void deploy(String... members) {
    deploy(List.of(members), List.of());
  }

  private void deploy(List<String> members, List<String> others) {
    release = new Release(release.version() + 1, members, others);
    for (String name : cluster.nodes()) {
      cluster.node(name).close();
      cluster.restart(name);
      cluster.advance(Duration.ofSeconds(20));
    }
    cluster.advance(MINUTE);
  }

  private ClusterStatus.ResourceStatus status(String id) {
    return cluster.node("node1").status().resources().stream()
        .filter(one -> one.id().equals(id) || one.id().startsWith(id + ":"))
        .findFirst()
        .orElseThrow();
  }

  private List<String> active() {
    cluster.advance(MINUTE);
    return POSITIONS.keySet().stream().filter(id -> !cluster.activeOn(id).isEmpty()).toList();
  }

  @ParameterizedTest
  @EnumSource
  void aBanOutlastsTheFirstMember(Kind kind) {
    start(kind, "pool", "api");
    admin.ban("g", "node1").applyAndWait(MINUTE);

    deploy("api");
    assertThat(cluster.activeOn("api")).isNotEmpty().doesNotContain("node1");

    admin.clear("g").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("api")).contains("node1");
  }

  @Test
  void aStickyMoveOutlastsTheFirstMember() {
    start(Kind.PLAIN, "pool", "api");
    admin.move("g", "node3").sticky().applyAndWait(MINUTE);

    deploy("api");

    assertThat(cluster.activeOn("api")).containsExactly("node3");
  }

  @ParameterizedTest
  @EnumSource
  void aNewMemberOfADisabledGroupWaitsUntilTheGroupIsEnabled(Kind kind) {
    start(kind, "api");
    admin.as("alice").disable("g").applyAndWait(MINUTE);

    deploy("pool", "api");
    assertThat(active()).isEmpty();
    assertThat(status("pool").stoppedClaims())
        .extracting(ClusterStatus.Claim::owner)
        .containsExactly("alice");
    assertThat(cluster.node("node1").status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);

    admin.as("alice").enable("g").applyAndWait(MINUTE);
    assertThat(active()).containsExactlyInAnyOrder("pool", "api");
  }

  @Test
  void aNewMemberOfAGroupInMaintenanceIsLeftAlone() {
    start(Kind.PLAIN, "api");
    admin.resourceMaintenance("g").apply();

    deploy("pool", "api");
    assertThat(cluster.activeOn("pool")).isEmpty();
    assertThat(status("pool").maintenanceClaims()).hasSize(1);

    admin.endResourceMaintenance("g").apply();
    assertThat(active()).containsExactlyInAnyOrder("pool", "api");
  }

  @Test
  void aMemberThatLeavesKeepsOnlyWhatNamedIt() {
    start(Kind.PLAIN, "pool", "api", "mail");
    admin.disable("mail").apply();
    admin.disable("g").applyAndWait(MINUTE);

    deploy(List.of("pool"), List.of("api", "mail"));

    assertThat(active()).containsExactly("api");
  }

  @Test
  void aGroupThatComesBackIsStillDisabled() {
    start(Kind.PLAIN, "api");
    admin.disable("g").applyAndWait(MINUTE);
    deploy(List.of(), List.of("api"));

    deploy(List.of("pool"), List.of("api"));

    assertThat(active()).containsExactly("api");
  }

  @Test
  void aGroupCanBeEnabledAndClearedWhileItIsGone() {
    start(Kind.PLAIN, "api");
    admin.ban("g", "node1").apply();
    admin.disable("g").applyAndWait(MINUTE);
    deploy(List.of(), List.of("api"));

    admin.enable("g").apply();
    admin.clear("g").apply();
    deploy("api");

    assertThat(cluster.activeOn("api")).containsExactly("node1");
  }

  @Test
  void theMembersOfADisabledGroupCanBeEnabledOneByOne() {
    start(Kind.PLAIN, "pool", "api", "mail");
    admin.disable("g").applyAndWait(MINUTE);

    admin.enable("pool").applyAndWait(MINUTE);
    assertThat(active()).containsExactly("pool");

    admin.enable("g").applyAndWait(MINUTE);
    assertThat(active()).hasSize(3);
  }

  @Test
  void enablingAMemberDoesNotEndWhatSomebodyElseWantsOfItsGroup() {
    start(Kind.PLAIN, "pool", "api");
    admin.as("alice").disable("g").applyAndWait(MINUTE);

    assertThatThrownBy(() -> admin.as("bob").enable("pool").apply())
        .hasMessageStartingWith("pool stays disabled: requested by alice");
    assertThat(active()).isEmpty();
  }
}
