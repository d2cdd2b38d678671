package com.example.release090;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The status tells why a service is missing, and a device has its slow reboot split. */
@HaCluster(nodes = 3)
class ClusterTest {
  private static final class Cloud implements FencingDevice {
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CountDownLatch switchedOn = new CountDownLatch(1);

    @Override
    public FencingResult reboot(FencingTarget target) throws InterruptedException {
      calls.add("reboot");
      switchedOn.await();
      return FencingResult.succeeded();
    }

    @Override
    public FencingResult off(FencingTarget target) {
      calls.add("off");
      return FencingResult.succeeded();
    }

    @Override
    public FencingResult on(FencingTarget target) {
      calls.add("on");
      switchedOn.countDown();
      return FencingResult.succeeded();
    }

    @Override
    public boolean splitsSlowReboot() {
      return true;
    }

    @Override
    public Optional<String> whyUnreliable() {
      return Optional.of("it does not wait until the power is off");
    }
  }

  @Test
  @Tag("slow")
  void aRebootThatHasTimedOutIsRepeatedAsOffAndOn(TestCluster cluster) {
    Cloud cloud = new Cloud();
    cluster.start(
        node ->
            node.resource(Resource.whileOpen("ledger", activation -> () -> {}).build())
                .fencingDevice(FencingDeviceDefinition.builder("cloud").build(), cloud));
    String lost = cluster.awaitActive("ledger");
    cluster.advance(Duration.ofSeconds(30));

    cluster.cutOff(lost);
    cluster.await(() -> cloud.calls.contains("on"));

    assertThat(cloud.calls).containsExactly("reboot", "off", "on");
  }

  @Test
  void theCountOfAMissingServiceHasItsCause(TestCluster cluster) {
    Resource.Opener damaged =
        activation -> {
          throw new IOException("the index is damaged");
        };
    cluster.start(node -> node.resource(Resource.whileOpen("index", damaged).build()));
    cluster.advance(Duration.ofSeconds(30));

    cluster.await(() -> countOfTheIndex(cluster).cause() != null);

    assertThat(countOfTheIndex(cluster).missing()).isOne();
    assertThat(countOfTheIndex(cluster).cause()).contains("the index is damaged");
  }

  private static InstanceCount countOfTheIndex(TestCluster cluster) {
    return cluster.node("node1").status().instances().get(0);
  }
}
