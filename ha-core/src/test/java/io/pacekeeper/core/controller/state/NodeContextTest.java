package io.pacekeeper.core.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NodeContextTest {
  private static final Instant END = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void expiredClaimsHoldAgainWhenTheClockIsSetBack() {
    DocumentCache documents = new DocumentCache();
    put(documents, DocumentKey.CONFIG, config());
    put(documents, DocumentKey.DIRECTIVES, banUntil(END));
    NodeContext self = new NodeContext(options(), new Outbox("node1", documents), documents);

    self.setWall(END.plusSeconds(1));
    assertThat(locations(self)).isEmpty();
    self.setWall(END.minusSeconds(1));
    assertThat(locations(self)).hasSize(1);
    self.setWall(END.plusSeconds(1));
    assertThat(locations(self)).isEmpty();
  }

  private static List<LocationConstraint> locations(NodeContext self) {
    ResourceDefinition ledger = self.effective().definitions().get("ledger");
    return ledger == null ? List.of() : ledger.locations();
  }

  private static ConfigDocument config() {
    TreeMap<String, ResourceDefinition> resources = new TreeMap<>();
    resources.put("ledger", ResourceDefinition.ofDefaults("ledger"));
    TreeMap<String, ConfigDocument.Application> applications = new TreeMap<>();
    applications.put("default", new ConfigDocument.Application(1, resources));
    return ConfigDocument.EMPTY.withApplications(applications);
  }

  private static DirectivesDocument banUntil(Instant end) {
    LocationConstraint away = LocationConstraint.onNode("node1", -100);
    return DirectivesDocument.EMPTY.withLocations(
        List.of(new ResourceLocation("ban", "ledger", away, end)),
        new ChangeNote("ann", "a test", end));
  }

  private static void put(DocumentCache documents, DocumentKey key, Document document) {
    documents.put(new Stored(key, 0, 1, 0, 1, document, null));
  }

  private static ControllerOptions options() {
    return new ControllerOptions(
        "node1",
        "host",
        1,
        "1",
        () -> "i1",
        List.of(),
        FencingDefinition.NONE,
        NodeOptions.DEFAULTS
            .withLease(LeaseOptions.ofLength(Duration.ofSeconds(20)))
            .withOperationThreads(1)
            .withTiming(
                TimingOptions.DEFAULTS
                    .withDrainTimeout(Duration.ZERO)
                    .withResyncInterval(Duration.ofMinutes(1))));
  }
}
