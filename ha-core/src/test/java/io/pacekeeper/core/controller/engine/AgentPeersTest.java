package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ResourceLocation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the instances of a promotable agent learn of each other, and do to each other. */
@Tag("slow")
class AgentPeersTest {
  private final TinyHosts hosts = new TinyHosts();

  @BeforeEach
  void joinBesideAPrimary() {
    hosts.declare(
        Resource.of("db", new AgentDefinition("ocf:test:Agent"))
            .promotable(clone -> {})
            .notifications(Duration.ofSeconds(5)));
    hosts.start("n1");
    hosts.pass(5);
    hosts.start("n2");
  }

  @Test
  void aStartIsToldOfThePrimary() {
    assertThat(hosts.told.get("START db@n2").peers().active())
        .singleElement()
        .matches(peer -> peer.node().equals("n1") && peer.promotion() != 0);
  }

  @Test
  void aScoreAmongTheAttributesMovesTheRoleAndTheDemotionIsToldWhere() {
    hosts.cluster.write(
        DocumentKey.node("n2"),
        NodeDocument.EMPTY.withTransients(
            new NodeDocument.Transients(
                hosts.cluster.lease("n2").incarnation(), Map.of("master-db", "1000"))));
    hosts.pass(5);

    assertThat(hosts.state("db", "n2").isPossiblyPromoted()).isTrue();
    assertThat(hosts.told.get("DEMOTE db@n1").peers().later())
        .containsExactly(new OrdersDocument.Planned(Operation.PROMOTE, "db", "n2"));
  }

  /** The primary is on n2. The instance on n1 is banned, and its next start takes long. */
  private static TinyHosts withSlowReplica() {
    TinyHosts three = new TinyHosts();
    three.declare(
        Resource.of("db", new AgentDefinition("ocf:test:Agent"))
            .promotable(clone -> {})
            .notifications(Duration.ofSeconds(5)),
        Resource.of("other", new AgentDefinition("ocf:test:Agent")).cloned(clone -> {}));
    three.start("n2", "n3");
    place(three, LocationConstraint.onNode("n1", -Score.INFINITY));
    three.start("n1");
    three.troubles.put("db@n1", TinyHosts.Trouble.SLOW_START);
    assertThat(three.state("db", "n2").isPossiblyPromoted()).isTrue();
    return three;
  }

  private static void place(TinyHosts three, LocationConstraint location) {
    three.configure(config ->
        config.withConstraints(List.of(new ResourceLocation("only", "db", location, null))));
    three.pass(3);
  }

  @Test
  void aPromotionWaitsForAStartThatBeganWithoutAPrimary() {
    TinyHosts three = withSlowReplica();
    place(three, new LocationConstraint("n3", null, Score.INFINITY, Role.PROMOTED));
    three.override("other", "target-role", "Stopped"); // This replaces the orders of n1.
    three.pass(2);
    assertThat(three.told)
        .containsKeys("DEMOTE db@n2", "START db@n1")
        .doesNotContainKey("PROMOTE db@n3");

    three.troubles.clear();
    three.pass(2);
    assertThat(three.told).containsKey("PROMOTE db@n3");
  }

  @Test
  void aStartThatBeganUnderThePrimaryDoesNotHoldUpTheFailover() {
    TinyHosts three = withSlowReplica();
    place(three, LocationConstraint.onNode("n1", 0));
    assertThat(three.told).containsKey("START db@n1");

    three.kill("n2", LeaseDocument.Host.STOPPED);
    three.pass(4);

    assertThat(three.told).containsKey("PROMOTE db@n3");
  }
}
