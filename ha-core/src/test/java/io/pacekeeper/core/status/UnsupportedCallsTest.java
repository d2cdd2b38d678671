package io.pacekeeper.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnsupportedCallsTest {
  @Test
  void theCallIsNamedWhileTheNodeHasTheResource() {
    MemberDocument member =
        new MemberDocument(
            "i-node1",
            "host1",
            1,
            "0.1.0",
            SampleDocuments.NOW,
            ImmutableSortedSet.of("ledger"),
            ImmutableSortedMap.of(
                "#unsupported-ledger", "crm_mon -1", "#unsupported-deleted", "cibadmin -Q"));
    SampleDocuments documents =
        SampleDocuments.of("ledger")
            .withNode("node1", Map.of("ledger", SampleDocuments.state(Phase.STARTED)))
            .with(DocumentKey.member("node1"), member);

    assertThat(documents.view().status().warnings())
        .singleElement()
        .asString()
        .startsWith("ledger may not work on node1, because its agent has called crm_mon -1,");
  }
}
