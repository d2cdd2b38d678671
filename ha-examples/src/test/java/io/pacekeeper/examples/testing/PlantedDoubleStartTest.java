package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests as the page describes them find services that run twice. */
@HaCluster
class PlantedDoubleStartTest {
  private final AtomicInteger payments = new AtomicInteger();
  private volatile boolean over;

  @AfterEach
  void end() {
    over = true;
  }

  private Billing.Bank bank(TestCluster cluster) {
    return () -> {
      if (over) {
        throw new IllegalStateException("the test is over"); // ends the timer
      }
      cluster.expectActive("billing");
      payments.incrementAndGet();
    };
  }

  /** Its stop stops nothing. */
  public static final class ForgetfulBilling extends Billing {
    ForgetfulBilling(Bank bank) {
      super(bank);
    }

    @Override
    @Stop
    public void stop() {}
  }

  @Test
  void aStopThatStopsNothing(TestCluster cluster) {
    cluster.start(node -> node.resource(new ForgetfulBilling(bank(cluster))));
    String first = cluster.awaitActive("billing");
    cluster.node(first).release("billing");
    cluster.awaitMove("billing", first);
    payments.set(0);
    cluster.await(() -> payments.get() > 10);
    assertFoundTwice(cluster, "billing worked on " + first);
  }

  @Test
  void anApplicationThatAlsoStartsTheServiceItself(TestCluster cluster) {
    cluster.start(node -> {
      Billing billing = new Billing(bank(cluster));
      billing.start();
      node.resource(billing);
    });
    cluster.awaitActive("billing");
    cluster.await(() -> payments.get() > 10);
    assertFoundTwice(cluster, "billing worked on node");
  }

  /** A clone by mistake. */
  @HaResource("billing")
  @Clone
  public static final class ClonedBilling {
    @Start
    public void start() {}

    @Stop
    public void stop() {}
  }

  @Test
  void aServiceThatIsDeclaredAsClone(TestCluster cluster) {
    cluster.start(node -> node.resource(new ClonedBilling()));
    cluster.awaitActive("billing");
    assertFoundTwice(cluster, "billing was active on node1 ");
  }

  private static void assertFoundTwice(TestCluster cluster, String message) {
    assertThatThrownBy(cluster::assertAtMostOneActive)
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(message);
  }
}
