package io.pacekeeper.benchmarks.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.helix.HelixAdmin;
import org.apache.helix.HelixManager;
import org.apache.helix.HelixManagerFactory;
import org.apache.helix.InstanceType;
import org.apache.helix.NotificationContext;
import org.apache.helix.controller.rebalancer.waged.WagedRebalancer;
import org.apache.helix.manager.zk.ZKHelixAdmin;
import org.apache.helix.model.BuiltInStateModelDefinitions;
import org.apache.helix.model.IdealState;
import org.apache.helix.model.InstanceConfig;
import org.apache.helix.model.Message;
import org.apache.helix.participant.statemachine.StateModel;
import org.apache.helix.participant.statemachine.StateModelFactory;

/** One node of {@link ShardBenchmark}. It takes its orders as {@link ParticipantJvm} does. */
final class ShardJvm {
  /** Who places the shards. Helix has no throttle and no delay, which are its defaults. */
  enum Placer {
    PACEKEEPER("Pacekeeper"),
    /** The fewest transitions, but a partition may start before it has stopped elsewhere. */
    HELIX("Helix, OnlineOffline"),
    /** The promise of a shard: one leader at a time. */
    HELIX_LEADER("Helix, LeaderStandby"),
    /** Helix's newer rebalancer. */
    HELIX_WAGED("Helix, OnlineOffline, WAGED");

    final String title;

    Placer(String title) {
      this.title = title;
    }
  }

  private static final String CLUSTER = "shards";
  private static final String RESOURCE = "tenant";

  private final Placer placer;
  private final String servers;
  private final String name;
  private final EvidenceFile evidence;

  private ShardJvm(Placer placer, String servers, String name, EvidenceFile evidence) {
    this.placer = placer;
    this.servers = servers;
    this.name = name;
    this.evidence = evidence;
  }

  /** Takes the placer, the ZooKeeper server, the name of the node and the file of evidence. */
  public static void main(String[] args) {
    try (EvidenceFile evidence = EvidenceFile.append(Path.of(args[3]));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      ShardJvm jvm = new ShardJvm(Placer.valueOf(args[0]), args[1], args[2], evidence);
      System.out.println(ParticipantJvm.UP);
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        jvm.obey(line);
        System.out.println(ParticipantJvm.DONE);
      }
    } catch (Exception e) {
      System.out.println(e);
    }
    Runtime.getRuntime().halt(1);
  }

  private void obey(String order) throws Exception {
    if (order.equals(ParticipantJvm.BEGIN)) {
      addPartitions();
    } else if (placer == Placer.PACEKEEPER) {
      joinPacekeeper();
    } else {
      joinHelix();
    }
  }

  private void joinPacekeeper() {
    ZooKeeperNode.builder(servers)
        .cluster(CLUSTER)
        .node(name)
        // So the first three nodes begin with even shares.
        .startupDelay(Duration.ofSeconds(8))
        .resource(Resource.whileOpen(RESOURCE, this::open).shards(ShardBenchmark.SHARDS).build())
        .join();
  }

  private AutoCloseable open(Activation shard) throws IOException {
    String id = RESOURCE + "_" + shard.instance();
    evidence.write(name, id, Event.START, shard.fencingToken());
    return () -> evidence.write(name, id, Event.STOP, shard.fencingToken());
  }

  private BuiltInStateModelDefinitions model() {
    return placer == Placer.HELIX_LEADER
        ? BuiltInStateModelDefinitions.LeaderStandby
        : BuiltInStateModelDefinitions.OnlineOffline;
  }

  /** One node also runs the controller, as one is the DC. It knows all four nodes in advance. */
  private void joinHelix() throws Exception {
    if (name.equals(ParticipantOptions.nameOf(0))) {
      HelixAdmin admin = new ZKHelixAdmin.Builder().setZkAddress(servers).build();
      admin.addCluster(CLUSTER);
      admin.addStateModelDef(CLUSTER, model().name(), model().getStateModelDefinition());
      for (int i = 0; i < ShardBenchmark.NODES; i++) {
        admin.addInstance(CLUSTER, new InstanceConfig(ParticipantOptions.nameOf(i)));
      }
      admin.close();
      HelixManagerFactory.getZKHelixManager(CLUSTER, "controller", InstanceType.CONTROLLER, servers)
          .connect();
    }
    HelixManager participant =
        HelixManagerFactory.getZKHelixManager(CLUSTER, name, InstanceType.PARTICIPANT, servers);
    participant
        .getStateMachineEngine()
        .registerStateModelFactory(
            model().name(),
            new StateModelFactory<Partition>() {
              @Override
              public Partition createNewStateModel(String resource, String partition) {
                return new Partition();
              }
            });
    participant.connect();
  }

  private void addPartitions() {
    IdealState ideal = new IdealState(RESOURCE);
    ideal.setRebalanceMode(IdealState.RebalanceMode.FULL_AUTO);
    ideal.setStateModelDefRef(model().name());
    ideal.setNumPartitions(ShardBenchmark.SHARDS);
    ideal.setReplicas("1");
    if (placer == Placer.HELIX_WAGED) {
      ideal.setRebalancerClassName(WagedRebalancer.class.getName());
    }
    HelixAdmin admin = new ZKHelixAdmin.Builder().setZkAddress(servers).build();
    admin.addResource(CLUSTER, RESOURCE, ideal);
    admin.rebalance(CLUSTER, RESOURCE, 1);
    admin.close();
  }

  /** A shard in either model. Helix finds the transitions by their names. */
  public final class Partition extends StateModel {
    public void onBecomeOnlineFromOffline(Message message, NotificationContext context)
        throws IOException {
      evidence.write(name, message.getPartitionName(), Event.START, 0);
    }

    public void onBecomeOfflineFromOnline(Message message, NotificationContext context)
        throws IOException {
      evidence.write(name, message.getPartitionName(), Event.STOP, 0);
    }

    public void onBecomeLeaderFromStandby(Message message, NotificationContext context)
        throws IOException {
      onBecomeOnlineFromOffline(message, context);
    }

    public void onBecomeStandbyFromLeader(Message message, NotificationContext context)
        throws IOException {
      onBecomeOfflineFromOnline(message, context);
    }

    public void onBecomeStandbyFromOffline(Message message, NotificationContext context) {}

    public void onBecomeOfflineFromStandby(Message message, NotificationContext context) {}

    public void onBecomeDroppedFromOffline(Message message, NotificationContext context) {}
  }
}
