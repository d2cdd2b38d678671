package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.ReportDocument;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What feature set 5 added to the documents, and what older nodes see of it. */
class FullPolicyFormatTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final ConfigDocument CONFIG =
      config(
          resource("cart")
              .migratable(SECOND, SECOND.multipliedBy(2))
              .multipleActive(MultipleActive.BLOCK),
          resource("ledger").ticket("site", LossPolicy.FREEZE),
          resource("store").group("db", 0).promotable(clone -> {}).notifications(SECOND));

  private static Resource.Builder resource(String id) {
    return Resource.whileRunning(id, () -> {});
  }

  private static ConfigDocument config(Resource.Builder... builders) {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>();
    Stream.of(builders)
        .map(Resource.Builder::build)
        .forEach(one -> resources.put(one.id(), one.definition()));
    Application shop =
        new Application(
            1,
            resources,
            FencingDefinition.NONE,
            new TreeMap<>(Map.of("min-members", "2", "migration-limit", "1")));
    return DeclaredProperties.apply(
            DeclaredProperties.set(ConfigDocument.EMPTY, "min-members", "2"),
            new TreeMap<>(Map.of("shop", shop)))
        .withTicket("site", TicketStatus.GRANTED);
  }

  @Test
  void everythingIsReadAsItWasWritten() {
    OrderNumber number = new OrderNumber(1, 2);
    CloneView view =
        new CloneView(
            List.of(new OrdersDocument.Peer("store", "n1", 3, 4)),
            List.of(new OrdersDocument.Planned(Operation.STOP, "store", "n2")));
    Document orders =
        new OrdersDocument(
            "i",
            number,
            List.of(
                new OrderedAction(
                    5,
                    Operation.STOP,
                    "cart",
                    List.of(),
                    "why",
                    /* locks= */ false,
                    /* migrates= */ true,
                    /* state= */ null,
                    /* whenIdle= */ false),
                new OrderedAction(
                    5,
                    Operation.START,
                    "till",
                    List.of(),
                    "why",
                    /* locks= */ false,
                    /* migrates= */ false,
                    "",
                    /* whenIdle= */ false)),
            new TreeSet<>(),
            new TreeSet<>(),
            false,
            new TreeMap<>(Map.of("store", view)));
    Document report =
        new ReportDocument(
                "i",
                number,
                false,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(Map.of("cart", new ReportDocument.Handover(5, "Kg=="))),
                new TreeSet<>(Set.of("store")),
                ReportDocument.Probes.NONE,
                ReportDocument.Confirmed.NOTHING,
                new TreeSet<>(Set.of("cart")))
            .with(
                new ReportDocument.Probes(
                    "host1",
                    true,
                    new TreeMap<>(Map.of("shard", ReportDocument.Probe.PENDING)),
                    new ReportDocument.Machine("", "boot", "net:[1]"),
                    new TreeSet<>(Set.of("shard:1")),
                    new TreeSet<>(Set.of("shard:2"))));
    for (Document document : List.of(CONFIG, orders, report)) {
      assertThat(
              DocumentFormat.read(
                  DocumentFormat.kindOf(document), JsonReader.of(DocumentFormat.write(document))))
          .isEqualTo(document);
    }
  }
}
