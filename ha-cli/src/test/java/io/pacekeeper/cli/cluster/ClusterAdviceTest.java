package io.pacekeeper.cli.cluster;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.document.DocumentKey;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice on the way from a waiting JVM to a member, and back. */
@Tag("slow")
class ClusterAdviceTest extends ClusterFixture {
  private void follow(String beginning, String text, String... own) {
    assertThat(pk(advised(beginning, text, own)).err()).isEmpty();
  }

  private String status(String expected) {
    return await().atMost(TIMEOUT).until(() -> pk("status").out(), text -> text.contains(expected));
  }

  @Test
  void theStatusLeadsFromAWaitingJvmToARunningCluster() {
    start("node1");
    awaitWaiting("node1");

    follow("pk cluster setup", status("wait for the cluster"), "shop", "node1");
    follow("pk cluster start", status("is disabled"));

    awaitStarted("ledger", "node1");
  }

  @Test
  void theLogLeadsAStrangerInAndRefusalsLeadItOut() {
    started("node1");
    List<String> log = new CopyOnWriteArrayList<>();
    nodes.add(builder("node2").listener(event -> log.add(event.describe() + "\n")).start());
    awaitWaiting("node2");

    follow(
        "pk cluster node add",
        await().atMost(TIMEOUT).until(log::toString, it -> it.contains("not one of")));
    String disabled =
        await().atMost(TIMEOUT).until(log::toString, it -> it.contains("is disabled"));
    follow("pk cluster start", disabled);
    follow("pk cluster enable", disabled);
    assertThat(status("Health: healthy")).contains("node2  online");
    assertThat(config().participation("node2").enabled()).isTrue();

    assertThat(pk("cluster", "stop", "node1").err()).isEmpty();
    follow("pk cluster node delete", pk("verify").out().replaceAll("\n {5,}", " "), "node1");
    awaitStarted("ledger", "node2");
    nodes.get(0).close();
    status("Health: healthy");

    String last = pk("cluster", "node", "delete", "node2").err();
    assertThat(pkAnswering("shop", advised("pk cluster destroy", last)).err()).isEmpty();
    assertThat(stored(DocumentKey.CONFIG)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "add"})
  void aNodeThatWasDeletedFromAnOpenClusterIsLedBackBy(String command) {
    nodes.add(builder("node1").awaitSetup(false).join());
    nodes.add(builder("node2").awaitSetup(false).join());
    String deleted = pk("cluster", "node", "delete", "node2", "--force").out();
    awaitWaiting("node2");

    follow(
        "pk cluster start",
        command.equals("add") ? pk("cluster", "node", "add", "node2").out() : deleted);

    assertThat(status("Health: healthy")).contains("node2  online");
  }

  @Test
  void aSetupThatComesAfterItsNodesMustNameThemAllAndStopsNothing() {
    joined("node1", "node2");
    String life = lease("node1").incarnation();

    String refusal = pk("cluster", "setup", "shop", "node2", "node3").err();
    assertThat(config().nodes()).isNull();
    follow("pk cluster setup", refusal);

    assertThat(config().nodes()).containsOnlyKeys("node1", "node2", "node3");
    assertThat(config().participation("node1").enabled()).isTrue();
    assertThat(config().participation("node3").enabled()).isFalse();
    assertThat(lease("node1").incarnation()).isEqualTo(life);
    assertThat(active("ledger")).isEqualTo("node1");
  }

  @Test
  void aSetupLeavesOutANodeThatWasRemovedAsAdvised() {
    joined("node1", "node2");

    follow("pk cluster node delete", pk("cluster", "setup", "shop", "node1").err(), "node2");

    assertThat(pk("cluster", "setup", "shop", "node1").out())
        .startsWith("node1: takes part (host ")
        .endsWith("Cluster shop has been set up. It was open, and now admits only these nodes.\n");
    status("Health: healthy");
  }
}
