package io.pacekeeper.core.status;

import static io.pacekeeper.core.status.SampleDocuments.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.TermDocument;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The status and the explanations advise only what would help, and agree with each other. */
class HelpfulAdviceTest {
  private final SampleDocuments documents =
      SampleDocuments.of("ledger").withNode("node1").withNode("node2");

  @ParameterizedTest
  @ValueSource(strings = {"order", "colocation", "group"})
  void aServiceThatNeedsADisabledOneAdvisesEnablingThat(String tie) {
    Resource.Builder ledger = service("ledger").targetRole(TargetRole.STOPPED);
    Resource.Builder cart = service("cart");
    switch (tie) {
      case "order" -> cart.after("ledger");
      case "colocation" -> cart.colocate("ledger", Score.INFINITY);
      default -> {
        ledger.group("shop", 1);
        cart.group("shop", 2);
      }
    }
    declare(ledger.build().definition(), cart.build().definition());
    documents.with(
        DocumentKey.node("node2"), new NodeDocument(true, false, ImmutableSortedMap.of(), null));

    Explanation why = documents.view().explain("cart");

    assertThat(why.remedy()).startsWith("run pk resource enable ledger");
    assertThat(why.toText()).doesNotContain("unstandby", "put node2 in standby");
  }

  @Test
  void aRestartedNodeIsStillJoining() {
    documents.without(DocumentKey.report("node2"));

    Explanation why = documents.view().explain("ledger");

    assertThat(why.summary()).contains("node2, which is still joining");
    assertThat(why.toText()).doesNotContain("could be active", "active there", "left alone here");
    assertThat(why.assignedTo()).isNull();
  }

  @Test
  void aFailedServiceIsToBeCleanedUp() {
    documents.withNode(
        "node1", Map.of("ledger", SampleDocuments.failed(Phase.STARTED, OnFail.RESTART)));

    assertThat(headline()).endsWith("run pk resource cleanup ledger");

    documents.withNode(
        "node1", Map.of("ledger", SampleDocuments.failed(Phase.FAILED, OnFail.BLOCK)));

    assertThat(headline()).endsWith("run pk resource cleanup ledger");
    assertThat(documents.view().explain("ledger").remedy())
        .endsWith("run pk resource cleanup ledger");
  }

  @Test
  void theLineOfTheHealthIsShortAndItsDetailsFollow() {
    for (int n = 1; n <= 7; n++) {
      String node = "a-node-with-a-rather-long-name-" + n;
      documents.withNode(node).without(DocumentKey.member(node));
    }

    assertThat(status().toText().lines().filter(line -> line.contains("Health:")))
        .singleElement()
        .satisfies(line -> assertThat(line).hasSizeLessThanOrEqualTo(200).contains("failed ("));
    assertThat(status().toText()).contains(status().problems());
  }

  @Test
  void afterARestoreNothingAdvisesFencing() {
    documents
        .without(DocumentKey.member("node1"))
        .without(DocumentKey.member("node2"))
        .with(
            DocumentKey.TERM,
            new TermDocument(9, "node1", "i-0", new StoreRollback(NOW, 9, Duration.ofSeconds(30))));

    assertThat(headline()).contains("pk token raise");
    assertThat(status().toText()).doesNotContain("fence");
    assertThat(status().instances())
        .singleElement()
        .satisfies(count -> assertThat(count.remedy()).isEqualToIgnoringCase(headline()));
  }

  @Test
  void aCrashedPrimaryHasOneRemedy() {
    declare(
        Resource.of("ledger", new AgentDefinition("ocf:heartbeat:pgsqlms"))
            .promotable(clone -> clone.max(2))
            .build()
            .definition());
    String reason = "pg_controldata indicates a running primary instance";
    Failure probe = new Failure(Operation.MONITOR, OnFail.BLOCK, false, reason, NOW);
    documents.withNode("node1", Map.of("ledger", ResourceState.unprobed(1, probe, false)));

    assertThat(headline()).contains("pk-paf start ledger on node1");
    assertThat(status().toText() + documents.view().explain("ledger").toText())
        .doesNotContain("pk resource update", "pk fence confirm");
  }

  private ClusterStatus status() {
    return documents.view().status();
  }

  private String headline() {
    return status().diagnosis().orElseThrow().remedy();
  }

  private void declare(ResourceDefinition... definitions) {
    SortedMap<String, ResourceDefinition> all = new TreeMap<>();
    Stream.of(definitions).forEach(one -> all.put(one.id(), one));
    documents.with(
        DocumentKey.CONFIG,
        new ConfigDocument(
            ClusterOptions.DEFAULTS,
            ImmutableSortedMap.of("shop", new Application(1, all)),
            ImmutableSortedMap.of(),
            null));
  }

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }
}
