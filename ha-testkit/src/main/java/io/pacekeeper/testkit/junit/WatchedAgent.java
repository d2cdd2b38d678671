package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.core.protocol.InstanceName;
import org.jspecify.annotations.Nullable;

/** Calls the agent of an application, and writes down what it does. */
final class WatchedAgent implements ResourceAgent {
  private static final String NAME_THEM =
      "name the services that must not: assertAtMostOneActive(\"ledger\")";

  private final Resource resource;
  private final TestMembership membership;
  private final ServiceRecord record;
  private final ResourceAgent agent;
  private volatile ServiceRecord.@Nullable RecordedActivation started;
  private volatile ServiceRecord.@Nullable RecordedActivation promoted;
  private volatile @Nullable JobHost job;
  private volatile @Nullable Activation ofStart;
  private volatile @Nullable Activation ofPromotion;

  WatchedAgent(Resource resource, TestMembership membership, ServiceRecord record) {
    this.resource = resource;
    this.membership = membership;
    this.record = record;
    this.agent = resource.newAgent();
  }

  @Override
  public void start(Activation activation) throws Exception {
    job = resource.definition().handling().job() ? JobHost.of(activation) : null;
    begin(activation);
    agent.start(activation);
  }

  @Override
  public void stop() throws Exception {
    agent.stop();
    afterTasks(
        ofStart,
        () -> {
          end();
          membership.stopped(this);
        });
  }

  /**
   * Closes the timer of an ended activation, and runs the action once the timer's running tasks
   * have finished. The service counts as active until then, because the node also waits for those
   * tasks.
   */
  private static void afterTasks(@Nullable Activation ended, Runnable action) {
    if (ended != null && ended.timer() instanceof ActivationTimer timer) {
      timer.close();
      var _ = timer.endOfRunning().thenRun(action);
    } else {
      action.run();
    }
  }

  @Override
  public void promote(Activation activation) throws Exception {
    ClonePolicy cloning = resource.definition().cloning();
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    String design =
        promotion == null || promotion.max() == 1
            ? null
            : resource.id()
                + " may have "
                + promotion.max()
                + " primaries. If it should, "
                + NAME_THEM;
    promoted =
        record.begin(new ServiceRecord.Subject(resource.id(), false), membership.node(), design);
    ofPromotion = activation;
    agent.promote(activation);
  }

  @Override
  public void demote() throws Exception {
    agent.demote();
    ServiceRecord.RecordedActivation recorded = promoted;
    afterTasks(ofPromotion, () -> end(recorded));
  }

  @Override
  public boolean monitor() throws Exception {
    if (membership.failsMonitor(resource.id())) {
      record.say(membership.node() + ": the test lets the monitor of " + resource.id() + " fail");
      return false;
    }
    return agent.monitor();
  }

  @Override
  public byte @Nullable [] migrateTo() throws Exception {
    return agent.migrateTo();
  }

  @Override
  public void migrateFrom(Activation activation, byte[] state) throws Exception {
    begin(activation);
    agent.migrateFrom(activation, state);
  }

  @Override
  public void trigger() throws Exception {
    agent.trigger();
  }

  @Override
  public void notified(Notification notification) throws Exception {
    agent.notified(notification);
  }

  boolean isJobWithoutGrace() {
    JobHost host = job;
    return host != null && host.untilGraceInterrupts().isZero();
  }

  /** Its JVM is gone, as far as the cluster knows. */
  void die() {
    end();
  }

  private void begin(Activation activation) {
    ofStart = activation;
    membership.started(this);
    boolean promotable = resource.definition().isPromotable();
    if (activation.declaredInstances().isPresent()) {
      String name = InstanceName.of(resource.id(), activation.instance());
      started = record.begin(new ServiceRecord.Subject(name, promotable), membership.node(), null);
    } else if (!promotable) {
      String design =
          resource.definition().cloning() == null
              ? null
              : resource.id()
                  + " is a clone, which runs on several nodes at once. If it should, "
                  + NAME_THEM;
      started =
          record.begin(new ServiceRecord.Subject(resource.id(), false), membership.node(), design);
    }
  }

  private void end() {
    end(promoted);
    end(started);
  }

  private void end(ServiceRecord.@Nullable RecordedActivation recorded) {
    if (recorded != null) {
      record.end(recorded);
    }
  }
}
