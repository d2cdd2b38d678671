package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A JVM starts on a machine where earlier ones have died with their companions. */
class PredecessorsTest {
  private static final ResourceDefinition LEDGER = ResourceDefinition.ofDefaults("ledger");

  private final TinyCluster cluster = new TinyCluster();
  private Node first;

  @BeforeEach
  void theLedgerRunsOnTheOnlyNode() {
    first = cluster.join("n1", LEDGER);
    cluster.pass(Duration.ofSeconds(5));
  }

  private Node succeed(String name, String ended) {
    Node next = cluster.add(name, LEDGER);
    next.tell(new Input.ProcessesEnded(Set.of(ended)));
    next.connect();
    return next;
  }

  @ParameterizedTest
  @CsvSource({"n1, false, 500", "n1, true, 500", "other, false, 1500", "other, true, 1500"})
  void theServiceRunsAgainWithoutWaitingForTheLease(
      String name, boolean sessionHasEnded, int millis) {
    first.kill();
    if (sessionHasEnded) {
      first.expireSession();
    }

    Node next = succeed(name, first.controller.process());
    cluster.pass(Duration.ofMillis(millis));

    assertThat(next.active).containsOnlyKeys("ledger");
    assertThat(next.events).noneMatch(ClusterEvent.JoinDelayed.class::isInstance);
    assertThat(cluster.writes)
        .anyMatch(write -> write.toString().contains(FencingDocument.Confirmation.SUCCESSOR));
  }

  @ParameterizedTest
  @CsvSource({"n1, false", "other, false", "n1, true"})
  void aGraceEndsAlthoughTheLeaseWasRevokedBefore(String name, boolean forgotten) {
    cluster.join("n2", LEDGER);
    Grace grace = new Grace("n1", cluster.lease("n1").incarnation(), Duration.ofMinutes(10));
    first.kill();
    first.expireSession();
    cluster.pass(Duration.ofSeconds(40));
    if (forgotten) {
      cluster.join("n3", LEDGER);
      cluster.pass(Duration.ofSeconds(5));
      assertThat(cluster.store).doesNotContainKey(DocumentKey.fencing("n1"));
    }
    assertThat(cluster.lease("n1").state()).isEqualTo(LeaseDocument.State.REVOKED);
    assertThat(grace.isProvedOver(key -> cluster.store.get(key))).isFalse();

    succeed(name, first.controller.process());
    cluster.pass(Duration.ofSeconds(5));

    assertThat(grace.isProvedOver(key -> cluster.store.get(key))).isTrue();
  }

  @Test
  void theEndOfAnotherProcessProvesNothing() {
    LeaseDocument before = cluster.lease("n1");

    succeed("n1", "an earlier one");
    cluster.pass(Duration.ofSeconds(2));

    assertThat(cluster.lease("n1")).isEqualTo(before);
  }

  @Test
  void aNodeWithAgentsIsLeftToItsCompanionAndTheLease() {
    first.kill();
    DocumentKey report = DocumentKey.report("n1");
    cluster.write(
        report,
        cluster
            .read(report, ReportDocument.class)
            .with(new ReportDocument.Probes("host", true, ImmutableSortedMap.of())));

    succeed("other", first.controller.process());
    cluster.pass(Duration.ofSeconds(2));

    assertThat(cluster.lease("n1").state()).isEqualTo(LeaseDocument.State.HELD);
    assertThat(cluster.store).containsKey(DocumentKey.member("other"));
  }

  @Test
  void aNodeJoinsThoughTheStoreRefusesItsEvidence() {
    first.kill();

    succeed("other", first.controller.process()).fate =
        write -> TinyStore.keys(write).contains(DocumentKey.lease("n1")) ? Fate.REFUSED : Fate.DONE;
    cluster.pass(Duration.ofSeconds(4));

    assertThat(cluster.store).containsKey(DocumentKey.member("other"));
  }
}
