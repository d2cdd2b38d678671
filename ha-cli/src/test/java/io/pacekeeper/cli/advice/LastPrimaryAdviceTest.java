package io.pacekeeper.cli.advice;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import org.junit.jupiter.api.Test;

/** Ends the wait for a last primary that does not return after a power cut. */
class LastPrimaryAdviceTest extends AdviceFixture {
  private static Resource.Builder db() {
    return Resource.of(
            "db",
            () ->
                new ResourceAgent() {
                  @Override
                  public void start(Activation activation) {
                    activation.promotionScore(7);
                  }

                  @Override
                  public void stop() {}

                  @Override
                  public void promote(Activation activation) {}
                })
        .promotable(clone -> {});
  }

  private Resource.Builder dbBesideLedger() {
    return db().colocate("ledger", Score.INFINITY, Role.PROMOTED, Role.STARTED);
  }

  private void bringBackOnlyTheReplica(Resource.Builder db) {
    start(service("ledger"), db);
    assertThat(cluster.awaitPrimary("db")).isEqualTo("node1");
    settle();
    cluster.crash("node2");
    cluster.crash("node1");
    cluster.restart("node2");
    cluster.advance(ofMinutes(1));
    assertThat(status()).contains("for its last primary on node1");
  }

  private void expectThePrimaryOnNode2() {
    assertThat(status()).doesNotContain("for its last primary").contains("Promoted");
    assertThat(cluster.awaitPrimary("db")).isEqualTo("node2");
    cluster.restart("node1");
    cluster.advance(ofMinutes(1));
  }

  @Test
  void theSwitchoverEndsTheWait() {
    bringBackOnlyTheReplica(dbBesideLedger());
    assertThat(said("resource explain db")).contains("for its last primary on node1");

    follow("pk resource move", status());

    expectThePrimaryOnNode2();
  }

  @Test
  void ifTheInstancesStartAfterTheirAddressItsMoveEndsTheWait() {
    bringBackOnlyTheReplica(dbBesideLedger().after("ledger"));

    follow("pk resource move", status());

    expectThePrimaryOnNode2();
  }

  @Test
  void theEndOfAStandbyEndsTheWait() {
    start(db());
    settle();
    done("resource disable db");
    settle();
    done("node standby node1");
    done("resource enable db");
    settle();

    follow("pk node unstandby", status());

    assertThat(cluster.awaitPrimary("db")).isEqualTo("node1");
  }

  @Test
  void theRemovalOfTheNodeEndsTheWait() {
    bringBackOnlyTheReplica(db());

    done("cluster node delete node1");

    expectThePrimaryOnNode2();
  }
}
