package io.pacekeeper.core.controller.history;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why a resource has moved from a node that the DC still takes for online. */
class MoveReasonsTest {
  private record OneLease(LeaseDocument.State state) implements Documents {
    @Override
    public Stored get(DocumentKey key) {
      return new Stored(
          key, 0, 1, 0, 1, new LeaseDocument(state, "i1", ofSeconds(20), ofSeconds(2)), null);
    }

    @Override
    public List<Stored> all(DocumentKey.Kind kind) {
      return List.of();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "HELD, true, n1 is leaving",
    "RELEASED, false, n1 has left",
    "HELD, false, it has stopped on n1"
  })
  void aStopThatThisDcHasNotOrderedHasAReason(
      LeaseDocument.State lease, boolean leaving, String text) {
    MoveReasons reasons = new MoveReasons(new OneLease(lease));
    reasons.look(
        Map.of("n1", new NodeFacts(Membership.ONLINE, null, null, leaving, new TreeMap<>())));
    var start = Fixtures.orderedAction(1, Operation.START, "a", List.of(), OrderedAction.INACTIVE);

    assertThat(reasons.of("n2", start, "n1").text()).isEqualTo(text);
  }
}
