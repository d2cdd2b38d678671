package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ResourceLocation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The caller of a switchover may be lost with its target, and then withdraws nothing. */
class AbandonedSwitchoverTest {
  private final TinyHosts hosts = new TinyHosts();

  @Test
  void theOldNodeIsPromotedAgainWhenTheNewOneIsLost() {
    hosts.declare(Resource.of("db", new AgentDefinition("ocf:test:Agent")).promotable(clone -> {}));
    hosts.start("n1", "n2");
    hosts.cluster.write(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY.withLocations(
            List.of(
                promotion("cli-prefer-db", "n2", Score.INFINITY),
                promotion("cli-demote-db-on-n1", "n1", -Score.INFINITY)),
            new ChangeNote("test", "pk", hosts.cluster.now().wall(), null, "switchover")));
    hosts.pass(2);
    assertThat(hosts.state("db", "n2").isPossiblyPromoted()).isTrue();

    hosts.kill("n2", LeaseDocument.Host.OFF);
    hosts.pass(3);

    assertThat(hosts.state("db", "n1").isPossiblyPromoted()).as("n1 is promoted again").isTrue();
  }

  private ResourceLocation promotion(String id, String node, int score) {
    return new ResourceLocation(
        id,
        "db",
        new LocationConstraint(node, null, score, Role.PROMOTED),
        hosts.cluster.now().wall().plusSeconds(180));
  }
}
