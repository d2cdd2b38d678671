package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AgentValuesFormatTest {
  @Test
  void whatAgentsWriteAndAreToldIsReadAsItWasWritten() {
    CloneView view =
        new CloneView(
            List.of(),
            List.of(
                new OrdersDocument.Planned(Operation.DEMOTE, "db", "a"),
                new OrdersDocument.Planned(Operation.STOP, "db", "b")),
            List.of(new OrdersDocument.Planned(Operation.PROMOTE, "db", "c")));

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
