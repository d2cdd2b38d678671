package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Participation;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cluster is deleted under its nodes. {@link TinyCluster} fails if anything runs twice. */
@Tag("slow")
class VanishedClusterTest {
  private final TinyCluster cluster = new TinyCluster();
  private final ResourceDefinition ledger = ResourceDefinition.ofDefaults("ledger");
  private final TinyCluster.Node active = cluster.join("n1", ledger);
  private TinyCluster.Node idle;

  @BeforeEach
  void startTheLedger() {
    cluster.pass(Duration.ofSeconds(2));
    idle = cluster.join("n2", ledger);
    cluster.pass(Duration.ofSeconds(2));
    assertThat(active.active).containsKey("ledger");
  }

  @Test
  void aNodeWaitsForTheLeaseOfOneThatHasNotNoticed() {
    active.disconnect();
    delete(key -> true);

    assertWaitsAndThenRuns();
  }

  @Test
  void itWaitsBeforeTheDeletionHasReachedTheConfiguration() {
    active.disconnect();
    delete(key -> !key.equals(DocumentKey.CONFIG));

    assertWaitsAndThenRuns();
  }

  @Test
  void itWaitsByItselfIfTheRecordsOfElectionsAreLeft() {
    active.disconnect();
    delete(key -> key.kind() != DocumentKey.Kind.ELECTED);

    cluster.pass(Duration.ofSeconds(65));

    assertThat(cluster.store).doesNotContainKeys(DocumentKey.TERM, DocumentKey.lease("n2"));
  }

  @Test
  void itWaitsIfItsOwnLeaseWasOverBefore() {
    idle.disconnect();
    cluster.pass(Duration.ofSeconds(15));
    active.disconnect();
    delete(key -> true);
    idle.beginSession();

    assertWaitsAndThenRuns();
  }

  @Test
  void itWaitsAlthoughTheClusterIsSetUpAndStartedAgain() {
    active.disconnect();
    delete(key -> true);
    cluster.settle();
    ConfigDocument fresh = ConfigDocument.EMPTY.withNodes(new TreeMap<>(Map.of("n1", 1, "n2", 2)));

    cluster.write(
        DocumentKey.CONFIG,
        fresh.withParticipation(new TreeMap<>(Map.of("n2", new Participation(false, null)))));
    cluster.pass(Duration.ofMillis(500));
    cluster.write(DocumentKey.CONFIG, fresh);

    assertWaitsAndThenRuns();
  }

  @Test
  void aNodeThatWasOnlyForgottenJoinsAtOnce() {
    idle.disconnect();
    cluster.pass(Duration.ofSeconds(15));
    delete(key -> key.node().equals("n2"));
    idle.beginSession();
    cluster.pass(Duration.ofSeconds(1));

    assertThat(cluster.store).containsKey(DocumentKey.member("n2"));
  }

  private void delete(Predicate<DocumentKey> which) {
    cluster.store.keySet().stream().filter(which).toList().forEach(cluster::delete);
  }

  private void assertWaitsAndThenRuns() {
    cluster.pass(Duration.ofSeconds(65));
    assertThat(idle.active).isEmpty();
    assertThat(idle.events)
        .anyMatch(event -> event.describe().contains("the cluster was deleted while it ran"));

    cluster.pass(Duration.ofSeconds(5));
    assertThat(idle.active).containsKey("ledger");
  }
}
