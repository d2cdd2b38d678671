package io.pacekeeper.core.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.Stored;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClusterDocumentsTest {
  private static final Instant END = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void expiredClaimsHoldAgainWhenTheClockIsSetBack() {
    DocumentCache documents = new DocumentCache();
    put(documents, DocumentKey.CONFIG, config());
    put(documents, DocumentKey.DIRECTIVES, banUntil(END));
    ClusterDocuments read = new ClusterDocuments(documents);

    read.setWall(END.plusSeconds(1));
    assertThat(locations(read)).isEmpty();
    read.setWall(END.minusSeconds(1));
    assertThat(locations(read)).hasSize(1);
    read.setWall(END.plusSeconds(1));
    assertThat(locations(read)).isEmpty();
  }

  private static List<LocationConstraint> locations(ClusterDocuments read) {
    ResourceDefinition ledger = read.effective().definitions().get("ledger");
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
}
