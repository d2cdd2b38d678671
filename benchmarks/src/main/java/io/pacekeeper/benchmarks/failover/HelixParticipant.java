package io.pacekeeper.benchmarks.failover;

import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.helix.HelixAdmin;
import org.apache.helix.HelixManager;
import org.apache.helix.HelixManagerFactory;
import org.apache.helix.InstanceType;
import org.apache.helix.NotificationContext;
import org.apache.helix.manager.zk.ZKHelixAdmin;
import org.apache.helix.model.IdealState;
import org.apache.helix.model.InstanceConfig;
import org.apache.helix.model.Message;
import org.apache.helix.model.OnlineOfflineSMD;
import org.apache.helix.participant.statemachine.StateModel;
import org.apache.helix.participant.statemachine.StateModelFactory;

/**
 * A participant of Apache Helix with automatic placement. The first JVM also runs the controller.
 */
final class HelixParticipant implements Participant {
  private static final String CLUSTER = "helix";
  private static final String RESOURCE = "services";

  private final ParticipantOptions options;
  private final EvidenceFile evidence;
  private final List<HelixManager> managers = new ArrayList<>();

  HelixParticipant(ParticipantOptions options, EvidenceFile evidence) {
    this.options = options;
    this.evidence = evidence;
    System.setProperty("zk.session.timeout", Long.toString(options.sessionTimeout().toMillis()));
  }

  @Override
  public void connect() throws Exception {
    if (options.index() == 0) {
      createCluster();
      manager("controller", InstanceType.CONTROLLER).connect();
    }
    HelixManager participant = manager(instance(options.index()), InstanceType.PARTICIPANT);
    participant
        .getStateMachineEngine()
        .registerStateModelFactory(
            OnlineOfflineSMD.name,
            new StateModelFactory<Witness>() {
              @Override
              public Witness createNewStateModel(String resource, String partition) {
                return new Witness();
              }
            });
    participant.connect();
  }

  /** Helix gives a single partition to the first name, and that has to be the victim's. */
  private String instance(int index) {
    return "instance_" + Math.floorMod(index - options.victim(), options.count());
  }

  private void createCluster() {
    HelixAdmin admin = new ZKHelixAdmin.Builder().setZkAddress(options.store()).build();
    admin.addCluster(CLUSTER);
    admin.addStateModelDef(CLUSTER, OnlineOfflineSMD.name, OnlineOfflineSMD.build());
    for (int index = 0; index < options.count(); index++) {
      admin.addInstance(CLUSTER, new InstanceConfig(instance(index)));
    }
    admin.close();
  }

  private HelixManager manager(String name, InstanceType type) {
    HelixManager manager =
        HelixManagerFactory.getZKHelixManager(CLUSTER, name, type, options.store());
    managers.add(manager);
    return manager;
  }

  @Override
  public void begin(int phase) {
    if (phase == 0 && options.index() == 0) {
      HelixAdmin admin = managers.get(0).getClusterManagmentTool();
      admin.addResource(
          CLUSTER,
          RESOURCE,
          options.resources(),
          OnlineOfflineSMD.name,
          IdealState.RebalanceMode.FULL_AUTO.name());
      admin.rebalance(CLUSTER, RESOURCE, 1);
    }
  }

  @Override
  public void leave() throws InterruptedException {
    options.spendStopTime();
    managers.forEach(HelixManager::disconnect);
  }

  /** One service. Helix finds the transitions by their names. */
  public final class Witness extends StateModel {
    private volatile String active = "";

    public void onBecomeOnlineFromOffline(Message message, NotificationContext context)
        throws IOException {
      active = message.getPartitionName();
      evidence.write(options.name(), active, Event.START, 0);
    }

    public void onBecomeOfflineFromOnline(Message message, NotificationContext context) {
      reset();
    }

    public void onBecomeDroppedFromOffline(Message message, NotificationContext context) {}

    @Override
    public void reset() {
      try {
        if (!active.isEmpty()) {
          evidence.write(options.name(), active, Event.STOP, 0);
        }
        active = "";
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
