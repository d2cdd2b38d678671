package io.pacekeeper.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingHints;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code pk cluster destroy}. */
class ClusterDestroyTest extends ClusterFixture {
  @Test
  void stopAndDestroyNameWhatAHostKeepsRunning() {
    pk("cluster", "setup", "shop", "node1");
    LeaseDocument kept =
        new LeaseDocument(
            LeaseDocument.State.RELEASED,
            "a-life",
            TIMEOUT,
            TIMEOUT,
            LeaseDocument.Host.KEPT,
            /* replacedBy= */ null,
            /* renewed= */ 0,
            Witnesses.NONE,
            /* declared= */ 0,
            FencingHints.NONE);
    TreeSet<String> none = new TreeSet<>();
    Probes probes =
        new Probes(
            "host1",
            true,
            new TreeMap<>(Map.of("db", ReportDocument.Probe.PENDING)),
            Machine.UNKNOWN,
            new TreeSet<>(List.of("db")),
            none);
    ReportDocument report =
        new ReportDocument(
            "a-life",
            OrderNumber.NONE,
            true,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            none,
            probes,
            null,
            none,
            null,
            NoQuorumPolicy.STOP,
            null,
            ReportDocument.Jobs.NONE,
            Duration.ZERO);
    try (ZooKeeperClusterClient client = client()) {
      client.write(Transaction.of(new Transaction.Create(DocumentKey.lease("node1"), kept)));
      client.write(Transaction.of(new Transaction.Create(DocumentKey.report("node1"), report)));
    }

    assertThat(pk("cluster", "stop", "node1").out()).contains("node1: its host may still run db");
    assertThat(pk("cluster", "destroy", "--force").out())
        .contains("node1: its host may still run db")
        .endsWith("Cluster shop has been destroyed.\n");
  }

  @Test
  @Tag("slow")
  void aClusterIsDestroyedAfterConfirmationAndItsTermsContinueInTheNextOne() {
    started("node1", "node2");
    long term = term();
    List<Kind> before = kinds("node1");
    assertRefused(
        pkAnswering("shap", "cluster", "destroy"),
        "nothing was destroyed: that is not the name of the cluster");
    assertRefused(
        pk("cluster", "destroy"),
        "nothing was destroyed: cannot ask for confirmation without a terminal; use --force");
    assertThat(kinds("node1")).containsAll(before);

    PkCall destroyed = pkAnswering("shop", "cluster", "destroy");
    assertThat(destroyed.err()).isEmpty();
    assertThat(destroyed.out())
        .contains("node1: stopping", "node1: stopped", "node1: removed", "node2: removed")
        .endsWith("Cluster shop has been destroyed.\n");
    assertThat(documents().stream().map(stored -> stored.key().kind()).distinct())
        .isSubsetOf(Kind.LEASE, Kind.ELECTED, Kind.HOST, Kind.ACCESS);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            documents().stream()
                    .filter(stored -> stored.key().kind() == Kind.HOST)
                    .map(Stored::document)
                    .map(String::valueOf)
                    .filter(host -> host.contains("waits for the cluster to be set up again"))
                    .count()
                == 2);

    assertThat(pk("cluster", "setup", "shop", "node1", "node2", "--start").status())
        .isEqualTo(ExitStatus.DONE);
    awaitStarted("ledger", "node1");
    assertThat(term()).as("fencing tokens grow").isGreaterThan(term);
    assertThat(read(DocumentKey.TERM, TermDocument.class).restored())
        .as("a cluster that was destroyed on purpose has lost nothing")
        .isNull();
  }

  @Test
  @Tag("slow")
  void destroyWaitsForTheLeaseOfADeadJvmEvenWithoutADc() {
    pk("cluster", "setup", "shop", "node1");
    LeaseDocument held =
        new LeaseDocument(
            LeaseDocument.State.HELD, "a-life", Duration.ofSeconds(2), Duration.ofMillis(200));
    try (ZooKeeperClusterClient client = client()) {
      client.write(Transaction.of(new Transaction.Create(DocumentKey.lease("node1"), held)));
    }
    long begun = System.nanoTime();
    PkCall destroyed = pk("cluster", "destroy", "--force");
    assertThat(destroyed.out())
        .contains("node1: its lease was not renewed, and has been revoked")
        .endsWith("Cluster shop has been destroyed.\n");
    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(2200));
    assertThat(lease("node1").state()).isEqualTo(LeaseDocument.State.REVOKED);
  }
}
