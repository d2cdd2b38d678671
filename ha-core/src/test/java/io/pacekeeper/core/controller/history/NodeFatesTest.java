package io.pacekeeper.core.controller.history;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What has become of a node that the DC still takes for online. */
class NodeFatesTest {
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

  private static NodeFates fates(LeaseDocument.State lease, boolean leaving) {
    return new NodeFates(
        new OneLease(lease),
        Map.of("n1", new NodeFacts(Membership.ONLINE, null, null, leaving, new TreeMap<>())));
  }

  @ParameterizedTest
  @CsvSource({
    "HELD, true, n1 is leaving",
    "RELEASED, false, n1 has left",
    "REVOKED, false, n1 was lost",
    "DEAD, true, n1 was lost",
    "HELD, false,"
  })
  void theLeaseDecides(LeaseDocument.State lease, boolean leaving, @Nullable String words) {
    assertThat(fates(lease, leaving).of("n1", "i1", null).map(Fact::words))
        .isEqualTo(Optional.ofNullable(words));
  }

  @Test
  void aRevocationCountsBeforeItIsStored() {
    NodeFates fates = fates(LeaseDocument.State.HELD, false);

    fates.fenced("n1");

    assertThat(fates.of("n1", "i1", null).map(Fact::words)).contains("n1 was lost");
  }
}
