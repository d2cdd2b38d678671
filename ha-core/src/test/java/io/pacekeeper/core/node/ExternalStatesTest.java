package io.pacekeeper.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalStatesTest {
  private static final ResourceState STARTED =
      new ResourceState(ResourceState.Phase.STARTED, 1, 0, null);
  private static final OrderNumber ORDER = new OrderNumber(1, 1);

  private final DocumentCache documents = new DocumentCache();

  @ParameterizedTest
  @CsvSource({
    "REVOKED,UNKNOWN,address unprobed",
    "DEAD,UNKNOWN,address unprobed",
    "DEAD,STOPPING,address unprobed",
    "DEAD,STOPPED,unprobed",
    "RELEASED,UNKNOWN,unprobed",
    "DEAD,OFF,''"
  })
  void onlyAProofForTheHostEndsWhatAgentsMayHaveStarted(
      LeaseDocument.State state, LeaseDocument.Host host, String left) {
    NodeReading node = read(state, host);

    assertThat(String.join(" ", node.leftovers())).isEqualTo(left);
    assertThat(node.facts().membership())
        .isEqualTo(left.isEmpty() ? NodeState.Membership.OFFLINE : NodeState.Membership.UNCLEAN);
  }

  @ParameterizedTest
  @CsvSource({"DEAD,UNKNOWN", "DEAD,STOPPED", "RELEASED,UNKNOWN"})
  void withoutTheReportNobodyKnowsWhatWasLeft(LeaseDocument.State state, LeaseDocument.Host host) {
    read(state, host);
    documents.put(new Stored(DocumentKey.report("node1"), 1, 1, 0, 2, null, "it is garbage"));

    NodeReading node = read();

    assertThat(node.leftovers()).containsExactly("address", "idle", "new", "unprobed");
    assertThat(ExternalStates.isSpared(documents, "node1", node.leftovers()))
        .isEqualTo(state == LeaseDocument.State.RELEASED);
  }

  @ParameterizedTest
  @CsvSource({"DEAD,UNKNOWN", "DEAD,STOPPED", "RELEASED,UNKNOWN"})
  void theReportOfAnEarlierIncarnationProvesNothing(
      LeaseDocument.State state, LeaseDocument.Host host) {
    read(state, host);
    put(
        DocumentKey.lease("node1"),
        Fixtures.leaseDocument(state, "i2", Duration.ofSeconds(20), Duration.ZERO, host));

    assertThat(read().leftovers()).containsExactly("address", "idle", "new", "unprobed");
  }

  @Test
  void whatAMemberHasNotProbedCouldBeActiveThere() {
    put(
        DocumentKey.member("node1"),
        new MemberDocument("i1", "host1", 1, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>()));

    assertThat(read(LeaseDocument.State.HELD, LeaseDocument.Host.UNKNOWN).facts().resources())
        .containsOnlyKeys("address", "java", "unprobed", "new");
  }

  private NodeReading read(LeaseDocument.State state, LeaseDocument.Host host) {
    Probes probes =
        new Probes(
            "host1",
            true,
            new TreeMap<>(
                Map.of(
                    "address",
                    Probe.INSTALLED,
                    "idle",
                    Probe.INSTALLED,
                    "unprobed",
                    Probe.PENDING)));
    put(
        DocumentKey.lease("node1"),
        Fixtures.leaseDocument(state, "i1", Duration.ofSeconds(20), Duration.ZERO, host));
    put(
        DocumentKey.orders("node1"),
        new OrdersDocument("i1", ORDER, List.of(), new TreeSet<>(), false));
    put(
        DocumentKey.report("node1"),
        new ReportDocument(
                "i1", ORDER, false, new TreeMap<>(Map.of("address", STARTED, "java", STARTED)))
            .with(probes));
    return read();
  }

  private NodeReading read() {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>();
    for (String id : List.of("address", "idle", "unprobed", "new")) {
      resources.put(id, Resource.of(id, new AgentDefinition("systemd:" + id)).build().definition());
    }
    ConfigDocument config =
        ConfigDocument.EMPTY.withApplications(
            new TreeMap<>(Map.of("shop", new ConfigDocument.Application(1, resources))));
    return NodeReading.of(documents, "node1", config, resources.keySet(), EarlierReadings.NONE);
  }

  private void put(DocumentKey key, Document document) {
    documents.put(new Stored(key, 0, 1, 0, 1, document, null));
  }
}
