package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An explanation begins with the reason that a person would give, and gives it once. */
class ExplanationReasonsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  private final ClusterAdmin ann = cluster.admin().as("ann");
  private final ClusterAdmin bob = cluster.admin().as("bob");

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  private void start(Resource.Builder... services) {
    cluster.start(node -> Stream.of(services).forEach(one -> node.resource(one.build())));
    cluster.advance(MINUTE);
  }

  private void startGroup() {
    start(service("invoices").group("payments", 1), service("billing").group("payments", 2));
  }

  private void apply(Change change) {
    change.applyAndWait(MINUTE);
    cluster.advance(MINUTE);
  }

  private Explanation explain(String resource) {
    return cluster.node("node3").explain(resource);
  }

  private String summary(String resource) {
    return explain(resource).summary().replaceAll("2026-01-01T\\d\\d:\\d\\d:\\d\\dZ", "T");
  }

  private void pushOutTheNotes() {
    for (int i = 0; i < ChangeNote.LIMIT / 2; i++) {
      bob.clusterMaintenance().apply();
      bob.endClusterMaintenance().apply();
    }
  }

  @Test
  void aDisabledServiceSaysWhoWhenAndWhyOnce() {
    start(service("ledger"));

    apply(ann.disable("ledger").because("new schema").lasting(Duration.ofHours(1)));

    assertThat(explain("ledger").toText())
        .matches(
            """
            ann disabled ledger at 2026-01-01T00:01:0\\dZ, until 2026-01-01T01:01:0\\dZ: new schema. \
            ledger runs nowhere.
              node1, node2, node3  -INFINITY  not considered
            To change that: run pk resource enable ledger --everybody.
            """);
  }

  @Test
  void eachOwnerIsNamedUntilTheirRequestEnds() {
    start(service("ledger"));
    apply(ann.disable("ledger").because("100% full!"));
    apply(bob.disable("ledger").lasting(Duration.ofMinutes(5)));

    assertThat(summary("ledger"))
        .isEqualTo(
            "ann disabled ledger at T: 100% full! bob disabled ledger at T, until T. ledger runs nowhere.");

    cluster.advance(Duration.ofMinutes(5));
    assertThat(summary("ledger")).doesNotContain("bob");
    apply(ann.enable("ledger"));
    assertThat(summary("ledger")).isEqualTo("ledger is on node1 and stays there.");
  }

  @Test
  void aJobIsPaused() {
    cluster.start(node ->
        node.resource(
            Job.cron("report", "@daily", ZoneOffset.UTC, run -> {})
                .makesUpForEarlier(true)
                .build()));
    cluster.advance(MINUTE);

    apply(ann.disable("report").because("audit"));

    assertThat(summary("report")).isEqualTo("ann paused report at T: audit. report runs nowhere.");
  }

  @Test
  void aMemberNamesWhoDisabledItsGroupOrWhatItNeeds() {
    startGroup();

    apply(ann.disable("payments"));
    assertThat(summary("billing"))
        .isEqualTo("ann disabled the group payments at T. billing runs nowhere.");

    apply(ann.enable("payments"));
    apply(bob.disable("invoices").because("audit"));
    assertThat(summary("billing"))
        .startsWith(
            "bob disabled invoices, which billing needs, at T: audit. billing runs nowhere");
  }

  @Test
  void aDependentOfADisabledServiceIgnoresAStandby() {
    start(service("books"), service("billing").after("books"));
    apply(bob.standby("node2"));
    apply(ann.disable("books"));

    assertThat(explain("billing").remedy()).isEqualTo("run pk resource enable books --everybody");
    assertThat(explain("billing").toText()).doesNotContain("bob", "unstandby");
  }

  @Test
  void aMoveWithoutAConstraintIsNamedWhileTheServiceStays() {
    start(service("ledger"));

    apply(ann.move("ledger", "node2"));
    assertThat(summary("ledger"))
        .isEqualTo("ann moved ledger to node2 at T. ledger is on node2 and stays there.");

    cluster.crash("node2");
    cluster.advance(MINUTE);
    assertThat(summary("ledger"))
        .isEqualTo(
            "ledger moved from node2 to node1 at T. The reason then: node2 was lost. ledger is on node1 and stays there.");
  }

  @Test
  void anOldMoveDoesNotExplainAReturnToItsNode() {
    start(service("ledger").avoids("node3"));
    apply(ann.move("ledger", "node2"));
    apply(bob.standby("node2"));
    apply(bob.endStandby("node2"));

    cluster.crash("node1");
    cluster.advance(MINUTE);

    assertThat(summary("ledger")).contains("node1 was lost", "is on node2").doesNotContain("ann");
  }

  @Test
  void aMoveThatWasTakenBackLeavesTheEarlierOne() {
    AtomicBoolean fails = new AtomicBoolean();
    start(
        Resource.whileOpen(
            "ledger",
            activation -> {
              if (fails.getAndSet(false)) {
                throw new IOException("no disk");
              }
              return () -> {};
            }));
    apply(ann.move("ledger", "node2").sticky());
    fails.set(true);

    assertThatThrownBy(() -> apply(bob.move("ledger", "node3"))).hasMessageContaining("no disk");
    cluster.advance(MINUTE);

    assertThat(summary("ledger")).startsWith("ann moved ledger to node2").doesNotContain("bob");
  }

  @Test
  void aStickyMoveAdvisesItsEndOnce() {
    start(service("ledger"));

    apply(ann.move("ledger", "node2").sticky(Duration.ofHours(1)));

    assertThat(summary("ledger"))
        .startsWith("ann moved ledger to node2 at T, and that stays in force until T. ledger is");
    assertThat(explain("ledger").remedy()).isNull();
    assertThat(explain("ledger").nodes())
        .extracting(node -> node.remedy())
        .containsOnlyOnce("run pk resource clear ledger");
  }

  @Test
  void aMemberNamesTheMoveOfAnotherMemberOrOfItsGroup() {
    startGroup();

    apply(ann.move("invoices", "node2"));
    assertThat(summary("billing"))
        .startsWith("ann moved invoices with its group payments to node2 at T. billing is");

    apply(bob.move("payments", "node3"));
    assertThat(summary("invoices"))
        .startsWith("bob moved the group payments to node3 at T. invoices is");
  }

  @Test
  void onlyTheShardThatWasMovedNamesTheMove() {
    start(service("tenant").shards(4));
    String to = explain("tenant:1").assignedTo();

    apply(ann.move("tenant:0", String.valueOf(to)).sticky());

    assertThat(summary("tenant:0")).startsWith("ann moved tenant:0 to " + to + " at T");
    assertThat(summary("tenant:1")).doesNotContain("ann");
    apply(bob.disable("tenant"));
    assertThat(summary("tenant:1")).isEqualTo("bob disabled tenant at T. tenant:1 runs nowhere.");
  }

  @Test
  void onlyTheLastSwitchoverExplainsAPrimary() {
    ResourceAgent idle =
        new ResourceAgent() {
          @Override
          public void start(Activation activation) {}

          @Override
          public void stop() {}

          @Override
          public void promote(Activation activation) {}
        };
    start(Resource.of("db", () -> idle).promotable(clone -> {}).avoids("node3"));

    apply(ann.switchover("db", "node2"));
    assertThat(summary("db")).startsWith("ann moved the primary of db to node2 at T. db ");

    apply(bob.switchover("db", "node1"));
    cluster.crash("node1");
    cluster.awaitPrimaryMove("db", "node1");
    assertThat(summary("db")).doesNotContain("moved");
  }

  @Test
  void bansAndStandbysThatLeaveNoNodeAreEachNamedOnce() {
    start(service("ledger"));

    apply(ann.ban("ledger", "node1").lasting(Duration.ofHours(1)));
    apply(ann.ban("ledger", "node2"));
    apply(bob.standby("node3").because("new kernel"));

    assertThat(summary("ledger"))
        .isEqualTo(
            "ann banned ledger from node1 at T, until T. ann banned ledger from node2 at T."
                + " bob put node3 in standby at T: new kernel. ledger runs nowhere: no node can run it.");
    assertThat(explain("ledger").toText())
        .containsOnlyOnce("pk resource clear")
        .containsOnlyOnce("pk node unstandby");
  }

  @Test
  void aStandbyExplainsOnlyTheServicesThatItHasMoved() {
    start(service("ledger"), service("mailer"));

    apply(bob.standby("node1").because("new kernel"));
    assertThat(summary("ledger"))
        .startsWith("bob put node1 in standby at T: new kernel. ledger is");
    assertThat(summary("mailer")).isEqualTo("mailer is on node2 and stays there.");

    apply(bob.endStandby("node1"));
    assertThat(summary("ledger"))
        .startsWith(
            "ledger moved from node1 to node2 at T. The reason then: bob put node1 in standby.");
  }

  @Test
  void aMaintenanceNamesItsOwner() {
    start(service("ledger"));

    apply(ann.resourceMaintenance("ledger").because("repair"));

    assertThat(summary("ledger")).startsWith("ann put ledger in maintenance at T: repair. ledger");
  }

  @Test
  void aConstraintOutlastsTheNoteOfItsAuthor() {
    start(service("ledger"), service("mailer"));
    apply(ann.move("ledger", "node2").sticky());
    apply(ann.ban("mailer", "node1"));

    pushOutTheNotes();

    assertThat(summary("ledger"))
        .startsWith(
            "Somebody moved ledger to node2, and that stays in force. The history no longer says who, or when.");
    assertThat(summary("mailer"))
        .startsWith("Somebody banned mailer from node1. The history no longer says who, or when.");
  }

  @Test
  void aMoveNamesItsAuthorAfterItsNoteIsGone() {
    start(service("ledger"));
    apply(ann.move("ledger", "node2"));

    pushOutTheNotes();

    assertThat(summary("ledger"))
        .startsWith(
            "ledger moved from node1 to node2 at T. The reason then: ann asked to move ledger to node2.")
        .doesNotContain("bob");
  }

  @Test
  void aPreviewDoesNotContradictTheScoresOfTheExplanation() {
    start(service("ledger").prefers("node1", 100));
    assertThat(explain("ledger").toText()).contains("has a lower score than node1");

    assertThat(ann.move("ledger", "node3").sticky().preview())
        .singleElement()
        .asString()
        .contains("node3", "this move")
        .doesNotContain("score");

    apply(ann.move("ledger", "node3").sticky());
    assertThat(ann.clear("ledger").preview())
        .singleElement()
        .asString()
        .contains("node1 would then have a higher score");
  }
}
