package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.CloneTransition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Witnesses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AgentValuesFormatTest {
  @Test
  void anOlderToolWaitsForALeaseWithWitnessesLikeAStranger() {
    LeaseDocument lease =
        new LeaseDocument(
                LeaseDocument.State.HELD, "i", Duration.ofSeconds(3), Duration.ofMillis(300))
            .with(
                new Witnesses(
                    Duration.ofSeconds(100),
                    Map.of("n2", "i2"),
                    Set.of("n3"),
                    Machine.UNKNOWN,
                    ""));
    JsonObject json = DocumentFormat.write(lease);

    assertThat(DocumentFormat.read(Kind.LEASE, JsonReader.of(json))).isEqualTo(lease);

    json.remove("witnesses");
    assertThat(((LeaseDocument) DocumentFormat.read(Kind.LEASE, JsonReader.of(json))).longestWait())
        .hasSeconds(110);
  }

  @Test
  void anOlderToolCanReadAndConfirmALeaseWithKeptResources() {
    LeaseDocument kept =
        new LeaseDocument(
                LeaseDocument.State.RELEASED, "i", Duration.ofSeconds(10), Duration.ofSeconds(1))
            .dead(LeaseDocument.Host.KEPT);
    JsonObject json = DocumentFormat.write(kept);

    assertThat(json.has("host")).as("a word that releases refuse").isFalse();
    assertThat(DocumentFormat.read(DocumentFormat.kindOf(kept), JsonReader.of(json)))
        .isEqualTo(kept);

    json.put("host", "off");
    assertThat(DocumentFormat.read(DocumentFormat.kindOf(kept), JsonReader.of(json)))
        .isEqualTo(kept.dead(LeaseDocument.Host.OFF));
  }

  @Test
  void whatAgentsWriteAndAreToldIsReadAsItWasWritten() {
    CloneView view =
        new CloneView(
            List.of(),
            List.of(
                new OrdersDocument.Planned(Operation.DEMOTE, "db", "a"),
                new OrdersDocument.Planned(Operation.STOP, "db", "b")),
            List.of(new OrdersDocument.Planned(Operation.PROMOTE, "db", "c")),
            new CloneTransition(
                List.of(new OrdersDocument.Peer("db", "a", 1, 2)),
                List.of(new OrdersDocument.Planned(Operation.STOP, "db", "b"))));

    for (Document document :
        List.of(
            ConfigDocument.EMPTY.withAgentValues(Map.of("db_REPL_INFO", "a")),
            NodeDocument.EMPTY.withTransients(
                new NodeDocument.Transients("i", Map.of("master-db", "", "pingd", "1"))),
            new OrdersDocument(
                "i",
                new OrderNumber(1, 2),
                List.of(),
                new TreeSet<>(),
                new TreeSet<>(),
                false,
                new TreeMap<>(Map.of("db", view))))) {
      assertThat(
              DocumentFormat.read(
                  DocumentFormat.kindOf(document), JsonReader.of(DocumentFormat.write(document))))
          .isEqualTo(document);
    }
  }
}
