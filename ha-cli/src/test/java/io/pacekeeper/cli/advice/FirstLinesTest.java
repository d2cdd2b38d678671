package io.pacekeeper.cli.advice;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.testkit.junit.VirtualCluster;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first two lines of the status in outages that do not fit {@code StatusTableTest}. */
@Tag("slow")
class FirstLinesTest {
  private final VirtualCluster virtual = new VirtualCluster(3);
  private final TestCluster cluster = virtual.cluster();
  private volatile boolean sick;

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resource maintenance shop --owner ann",
        "resource maintenance api --owner ann",
        "resource meta shop maintenance=true",
        "resource meta ledger maintenance=true",
        "resource unmanage shop",
        "resource unmanage ledger"
      })
  void oneCommandHandsAGroupBackHoweverItWasTaken(String command) {
    start(service("ledger").group("shop", 1), service("api").group("shop", 2));
    String home = cluster.awaitActive("ledger");
    pk(command);
    cluster.crash(home);
    pass(5);
    cluster.restart(home);
    pass(60);

    follow();

    assertThat(status().diagnosis()).isEmpty();
  }

  @Test
  void oneCommandEndsTheBansOfAGroup() {
    start(service("ledger").group("shop", 1), service("api").group("shop", 2));
    cluster.nodes().forEach(node -> pk("resource ban shop " + node));
    pass(20);

    follow();

    assertThat(status().diagnosis()).isEmpty();
  }

  @Test
  void aBanIsNotHiddenByAnEarlierFailureOnItsNode() {
    start(checked(OnFail.RESTART));
    String home = cluster.awaitActive("ledger");
    sick = true;
    while (cluster.activeOn("ledger").stream().allMatch(home::equals)) {
      pass(1);
    }
    sick = false;
    pass(100);

    cluster.nodes().forEach(node -> pk("resource ban ledger " + node));
    pass(20);

    assertThat(diagnosis().cause()).contains(home + ": banned").doesNotContain("failed");
  }

  @Test
  void aFailureThatIsIgnoredAndGoesOnIsNotCalledOver() {
    start(checked(OnFail.IGNORE));
    sick = true;
    pass(120);

    assertThat(diagnosis().cause()).startsWith("ledger has failed on ");
  }

  @Test
  void theErrorOfAnUnmanagedServiceIsNamed() {
    start(checked(OnFail.RESTART));
    pk("resource unmanage ledger");
    sick = true;
    pass(60);

    assertThat(diagnosis().cause()).contains("no database");
    assertThat(diagnosis().remedy()).endsWith("run pk resource manage ledger");
  }

  @Test
  void theServiceThatPutsItsNodesInStandbyComesBeforeItsNeighbour() {
    start(checked(OnFail.STANDBY), service("api"));
    sick = true;
    pass(100);

    assertThat(diagnosis().cause()).startsWith("ledger").contains("no database");
  }

  @Test
  void aServiceOnProbationIsNotCalledInactive() {
    start(checked(OnFail.RESTART));
    sick = true;
    pass(420);
    sick = false;
    cluster.awaitActive("ledger");
    pass(15);

    assertThat(diagnosis().cause()).startsWith("ledger runs again, but has not lasted a minute");
    assertThat(status().problems().get(0)).startsWith("ledger is not yet steadily active");
  }

  @Test
  void aServiceThatHasANodeSaysWhatItWaitsFor() {
    start(service("cache").cloned(clone -> clone.min(3)), service("api").after("cache"));
    pk("node standby node1");
    pass(60);

    assertThat(diagnosis().cause()).contains("waits for cache", "node1: in standby");
  }

  @Test
  void manyIdleServicesDoNotHideTheCauseOfAnOutage() {
    AtomicInteger number = new AtomicInteger();
    cluster.start(node -> {
      node.resource(service("ledger").build());
      for (int idle = number.incrementAndGet() == 3 ? 10 : 0; idle > 0; idle--) {
        node.resource(service("extra" + idle).build());
      }
    });
    pass(70);
    pk("resource ban ledger node1");
    pk("resource ban ledger node2");
    cluster.node("node3").close();
    pass(40);

    assertThat(diagnosis().cause()).startsWith("ledger is not active; on node1: banned");
  }

  private Resource.Builder checked(OnFail onFail) {
    return service("ledger").monitor(ofSeconds(10), ofSeconds(20), onFail);
  }

  private Resource.Builder service(String id) {
    return Resource.of(
        id,
        () ->
            new ResourceAgent() {
              @Override
              public void start(Activation activation) {}

              @Override
              public void stop() {}

              @Override
              public boolean monitor() {
                if (sick && id.equals("ledger")) {
                  throw new IllegalStateException("no database");
                }
                return true;
              }
            });
  }

  private void start(Resource.Builder... services) {
    cluster.start(node -> Arrays.stream(services).forEach(one -> node.resource(one.build())));
    pass(70);
  }

  private void follow() {
    succeed(Advice.advised("pk ", diagnosis().remedy()));
    pass(30);
  }

  private void pk(String line) {
    succeed(line.split(" ", -1));
  }

  private void succeed(String... arguments) {
    PkCall call = virtual.pk(arguments);
    assertThat(call.status()).as(call.err()).isZero();
  }

  private void pass(int seconds) {
    cluster.advance(ofSeconds(seconds));
  }

  private Diagnosis diagnosis() {
    return status().diagnosis().orElseThrow();
  }

  private ClusterStatus status() {
    return cluster.node("node1").status();
  }
}
