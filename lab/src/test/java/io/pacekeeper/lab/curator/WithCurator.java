package io.pacekeeper.lab.curator;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.leader.Participant;

/** The application before its migration. */
final class WithCurator implements Candidate, LeaderLatchListener {
  private final CuratorFramework client;
  private final String name;
  private final Work work;
  private LeaderLatch latch;
  private LeaderSelector selector;

  WithCurator(String servers, String name, Work work) throws Exception {
    this.client = Candidate.newClient(servers);
    this.name = name;
    this.work = work;
    stand();
  }

  @Override
  public void isLeader() {
    work.start();
  }

  @Override
  public void notLeader() {
    work.stop();
  }

  @Override
  public boolean leads() {
    return latch.hasLeadership();
  }

  @Override
  public boolean awaitLead(int seconds) throws InterruptedException {
    return latch.await(seconds, SECONDS);
  }

  @Override
  public String leader() throws Exception {
    return latch.getLeader().getId();
  }

  @Override
  public List<String> participants() throws Exception {
    return latch.getParticipants().stream().map(Participant::getId).toList();
  }

  @Override
  public void withdraw() throws IOException {
    work.stop();
    latch.close();
  }

  @Override
  public void stand() throws Exception {
    latch = new LeaderLatch(client, "/leader", name);
    latch.addListener(this);
    latch.start();
  }

  @Override
  public void pollWhileSelected(Poller poller) {
    selector =
        new LeaderSelector(
            client,
            "/poller",
            new LeaderSelectorListenerAdapter() {
              @Override
              public void takeLeadership(CuratorFramework unused) throws InterruptedException {
                poller.poll();
              }
            });
    selector.start();
  }

  @Override
  public void close() throws IOException {
    if (selector != null) {
      selector.close();
    }
    if (latch.getState() == LeaderLatch.State.STARTED) {
      withdraw();
    }
    client.close();
  }
}
