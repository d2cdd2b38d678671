package io.pacekeeper.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.protocol.FeatureSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the status warns of. */
class StatusWarningsTest {
  @Test
  void everyDocumentThatCannotBeReadIsNamed() {
    SampleDocuments documents = SampleDocuments.of("ledger").withNode("node1");
    for (DocumentKey.Kind kind : DocumentKey.Kind.values()) {
      boolean global = kind == DocumentKey.Kind.CONFIG || kind == DocumentKey.Kind.TERM;
      DocumentKey key = new DocumentKey(kind, global ? "" : "node1");
      SampleDocuments broken = SampleDocuments.of("ledger").withNode("node1").withUnreadable(key);

      assertThat(broken.view().status().warnings())
          .as("with an unreadable %s", key)
          .containsExactly(key.path() + " cannot be read: no JSON");
    }
    assertThat(documents.view().status().warnings()).isEmpty();
  }

  @Test
  void everyDocumentThatIsMissingIsNamed() {
    Map<DocumentKey, String> expected =
        Map.of(
            DocumentKey.CONFIG,
            "config is missing, though nodes take part",
            DocumentKey.TERM,
            "dc/term is missing, though nodes take part",
            DocumentKey.lease("node1"),
            "leases/node1 is missing, though node1 takes part",
            DocumentKey.report("node1"),
            "reports/node1 is missing, though node1 takes part",
            DocumentKey.orders("node1"),
            "orders/node1 is missing, though node1 has reported orders");
    expected.forEach((key, warning) ->
        assertThat(
                SampleDocuments.of("ledger")
                    .withNode("node1")
                    .without(key)
                    .view()
                    .status()
                    .warnings())
            .containsExactly(warning));
  }

  @Test
  void definitionsThatContradictEachOtherAreNamed() {
    ConfigDocument config =
        (ConfigDocument) SampleDocuments.of("ledger").all().iterator().next().document();
    SampleDocuments documents =
        SampleDocuments.of("ledger")
            .withNode("node1")
            .with(
                DocumentKey.CONFIG,
                new ConfigDocument(
                    config.options(),
                    ImmutableSortedMap.of(
                        "shop",
                        config.applications().get("shop"),
                        "zoo",
                        config.applications().get("shop")),
                    config.overrides(),
                    null));

    assertThat(documents.view().status().warnings())
        .containsExactly(
            "resource ledger is declared by the applications shop and zoo: that of shop holds;"
                + " rename one");
  }

  @Test
  void aFencingDeviceThatCannotBeUsedIsNamed() {
    SampleDocuments documents =
        SampleDocuments.of("cart").withNode("node1").withNode("node2").withNode("node3");
    ConfigDocument config =
        (ConfigDocument) SampleDocuments.of("cart").all().iterator().next().document();
    FencingDefinition devices =
        FencingDefinition.of(
            List.of(FencingDeviceDefinition.builder("ipmi").build()),
            List.of(FencingTopology.forNode("node1").level("gone")));
    ConfigDocument.Application shop =
        new ConfigDocument.Application(1, config.applications().get("shop").resources(), devices);
    MemberDocument plain = SampleDocuments.member("node1");
    documents =
        documents
            .with(
                DocumentKey.CONFIG,
                new ConfigDocument(
                    config.options(),
                    ImmutableSortedMap.of("shop", shop),
                    config.overrides(),
                    null))
            .with(DocumentKey.member("node1"), having(plain, "no route"))
            .with(DocumentKey.member("node2"), having(SampleDocuments.member("node2"), ""));

    assertThat(documents.view().status().warnings())
        .containsExactly(
            "the fencing topology of node1 names the device gone, which no application declares",
            "fencing device ipmi cannot be used from node3, because its code is missing there:"
                + " register it on every node, as any node may become DC",
            "fencing device ipmi cannot be used from node1: no route");
  }

  @Test
  void anUncleanNodeWhoseLeaseIsNotEnoughIsNamed() {
    SampleDocuments documents =
        SampleDocuments.of("cart")
            .withNode("node1")
            .withNode("node2")
            .without(DocumentKey.member("node2"));
    ConfigDocument config =
        (ConfigDocument) SampleDocuments.of("cart").all().iterator().next().document();
    FencingOptions absent = FencingOptions.DEFAULTS;
    ClusterOptions options =
        Fixtures.clusterOptions(
            true,
            false,
            false,
            true,
            config.options().maxLease(),
            new FencingOptions(
                absent.action(),
                absent.timeout(),
                absent.maxAttempts(),
                absent.concurrent(),
                absent.priorityDelay(),
                absent.startup(),
                Means.COMPANION));
    documents =
        documents.with(
            DocumentKey.CONFIG,
            new ConfigDocument(options, config.applications(), config.overrides(), null));

    assertThat(documents.view().status().warnings())
        .containsExactly(
            "fencing is set to companion and no application declares a fencing device: if a host is"
                + " lost, confirm that with pk fence confirm",
            "node2 is unclean, and fencing is set to companion: wait until its companion or a fencing device confirms it dead or, if you are sure that it is, run pk fence confirm node2");
  }

  private static MemberDocument having(MemberDocument member, String problem) {
    return Fixtures.memberDocument(
        member.incarnation(),
        member.host(),
        member.pid(),
        member.version(),
        member.joined(),
        member.agents(),
        member.attributes(),
        null,
        ImmutableSortedMap.of("ipmi", problem),
        "",
        FeatureSet.NEWEST,
        null);
  }
}
