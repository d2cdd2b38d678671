package io.pacekeeper.lab.curator;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;

/** The application as the page migrates it. */
public final class WithPacekeeper implements Candidate {
  private final CuratorFramework client;
  private final Object leader;
  private final HaNode node;
  private volatile Poller poller;

  /** The former listener. */
  @HaResource("leader")
  public static class Leader {
    @Start
    public void isLeader() {
      work.start();
    }

    @Stop
    public void notLeader() {
      work.stop();
    }

    private final Work work;

    Leader(Work work) {
      this.work = work;
    }
  }

  WithPacekeeper(String servers, String name, Work work, boolean holdsOldLatch) {
    client = Candidate.newClient(servers);
    leader = holdsOldLatch ? withOldLatch(name, work) : new Leader(work);
    HaNode node = ZooKeeperNode.builder(servers).cluster("shop").node(name).resource(leader).join();
    this.node = node;
  }

  private Resource withOldLatch(String name, Work work) {
    return Resource.whileRunning(
            "leader",
            activation -> {
              try (LeaderLatch latch = new LeaderLatch(client, "/leader", name)) {
                latch.start();
                latch.await();
                try {
                  work.start();
                  while (latch.hasLeadership() && activation.isValid()) {
                    activation.timer().pause(ofMillis(100));
                  }
                } finally {
                  // Uninterruptibly.
                  CompletableFuture.runAsync(work::stop, task -> new Thread(task).start()).join();
                }
              }
            })
        .build();
  }

  @Override
  public boolean leads() {
    return node.isActive("leader");
  }

  @Override
  public boolean awaitLead(int seconds) throws InterruptedException {
    return node.awaitActive("leader", ofSeconds(seconds));
  }

  @Override
  public String leader() {
    return node.locate("leader").map(ActiveInstance::node).orElse("");
  }

  @Override
  public List<String> participants() {
    return node.status().nodes().stream().map(ClusterStatus.NodeStatus::name).toList();
  }

  @Override
  public void withdraw() {
    node.remove("leader");
  }

  @Override
  public void stand() {
    node.add(leader);
  }

  @Override
  public void pollWhileSelected(Poller given) {
    poller = given;
    node.add(Resource.whileRunning("poller", activation -> poll()).build());
  }

  private void poll() throws InterruptedException {
    poller.poll();
  }

  @Override
  public void close() {
    node.close();
    client.close();
  }
}
