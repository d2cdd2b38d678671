package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrdersDocument;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the instances of a promotable agent learn of each other, and do to each other. */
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
}
