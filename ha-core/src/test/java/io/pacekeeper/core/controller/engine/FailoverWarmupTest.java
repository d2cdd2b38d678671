package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** The play in which a node becomes DC and takes over before it has to. */
class FailoverWarmupTest {
  private final List<Transaction> written = new ArrayList<>();

  private static ControllerOptions options(String node, int resources) {
    return new ControllerOptions(
        node,
        "host",
        7,
        "1",
        new Object() {
              private int drawn;

              String draw() {
                return "i" + ++drawn;
              }
            }
            ::draw,
        IntStream.range(0, resources)
            .mapToObj(i -> ResourceDefinition.ofDefaults("r" + i))
            .toList(),
        FencingDefinition.NONE,
        NodeOptions.DEFAULTS
            .withLease(LeaseOptions.ofLength(Duration.ofSeconds(20)))
            .withOperationThreads(32)
            .withTiming(
                TimingOptions.DEFAULTS
                    .withDrainTimeout(Duration.ofMinutes(1))
                    .withResyncInterval(Duration.ofMinutes(1))));
  }

  private <D> List<D> written(Class<D> type) {
    List<D> documents = new ArrayList<>();
    for (Transaction transaction : written) {
      for (Transaction.Step step : transaction.steps()) {
        Object document =
            step instanceof Transaction.Set set
                ? set.document()
                : step instanceof Transaction.Create create ? create.document() : null;
        if (type.isInstance(document)) {
          documents.add(type.cast(document));
        }
      }
    }
    return documents;
  }

  @Test
  void becomesDcAndStartsWhatTheDeadOneRan() {
    FailoverWarmup.play(options("n1", 10), written::add, () -> true, Assertions::fail);
    assertThat(written(TermDocument.class))
        .extracting(TermDocument::node)
        .startsWith("other", "n1");
    assertThat(written(OrdersDocument.class))
        .flatExtracting(OrdersDocument::actions)
        .filteredOn(action -> action.operation() == Operation.START)
        .extracting(action -> action.resource())
        .hasSizeGreaterThanOrEqualTo(5);
    assertThat(written(PlanDocument.class)).isNotEmpty();
  }

  @Test
  void aNodeNamedOtherWarmsUpWithAnother() {
    FailoverWarmup.play(options("other", 1), written::add, () -> true, Assertions::fail);
    assertThat(written(TermDocument.class))
        .extracting(TermDocument::node)
        .startsWith("another", "other");
  }

  @Test
  void theWarmupStopsWhenItIsAskedTo() {
    FailoverWarmup.play(options("n1", 10), written::add, () -> false, Assertions::fail);
    assertThat(written).isEmpty();
  }
}
