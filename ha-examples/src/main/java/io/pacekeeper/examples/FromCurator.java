package io.pacekeeper.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.Objects;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A leader that writes to ZooKeeper with the application's own Curator client. ZooKeeper refuses
 * its writes once a successor has started. Old clients still find its address in a znode.
 */
@HaResource("leader")
public final class FromCurator {
  public static final String ADDRESS = "/leader-address";
  private static final String TOKEN = "/leader-token";

  private final CuratorFramework client;
  private final String address;
  private volatile @Nullable CuratorOp fence;

  public FromCurator(CuratorFramework client, String address) {
    this.client = client;
    this.address = address;
  }

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    String name = args[1];
    CuratorFramework client = CuratorFrameworkFactory.newClient(args[0], new RetryOneTime(100));
    client.start();
    FromCurator leader = new FromCurator(client, name + ":8080");
    try (client;
        HaNode node =
            ZooKeeperNode.builder(args[0]).cluster("shop").node(name).resource(leader).join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }

  /** Shuts out former leaders, and announces this one. */
  @Start
  public void isLeader(Activation activation) throws Exception {
    fence = raiseToken(activation.fencingToken());
    // The session of a leader that has died can last for a while, and so does its znode.
    if (client.checkExists().forPath(ADDRESS) != null) {
      write(client.transactionOp().delete().forPath(ADDRESS));
    }
    write(
        client
            .transactionOp()
            .create()
            .withMode(CreateMode.EPHEMERAL)
            .forPath(ADDRESS, address.getBytes(UTF_8)));
    activation.publish("address", address);
    System.out.println(address + " leads");
  }

  /** Stores the token, and returns a check that fails as soon as a successor has stored its own. */
  private CuratorOp raiseToken(long token) throws Exception {
    if (client.checkExists().forPath(TOKEN) == null) {
      client.create().forPath(TOKEN, "0".getBytes(UTF_8));
    }
    Stat read = new Stat();
    long stored =
        Long.parseLong(new String(client.getData().storingStatIn(read).forPath(TOKEN), UTF_8));
    if (stored > token) {
      throw new IllegalStateException("a successor has started with the token " + stored);
    }
    Stat written =
        client
            .setData()
            .withVersion(read.getVersion())
            .forPath(TOKEN, Long.toString(token).getBytes(UTF_8));
    return client.transactionOp().check().withVersion(written.getVersion()).forPath(TOKEN);
  }

  /** Writes, or throws a {@code BadVersionException} if a successor has started. */
  public void write(CuratorOp change) throws Exception {
    client.transaction().forOperations(Objects.requireNonNull(fence, "it has never led"), change);
  }

  /** The znode ends with the client's session. A restart of the service creates it again. */
  @Monitor(interval = "10s")
  public boolean isAnnounced() throws Exception {
    return !client.getZookeeperClient().isConnected()
        || client.checkExists().forPath(ADDRESS) != null;
  }

  /** Does not wait for ZooKeeper, because a stop must also end quickly in an outage. */
  @Stop
  public void notLeader() throws Exception {
    CuratorOp mine = fence;
    if (mine != null && client.getState() == CuratorFrameworkState.STARTED) {
      client
          .transaction()
          .inBackground()
          .forOperations(mine, client.transactionOp().delete().forPath(ADDRESS));
    }
  }
}
