package io.pacekeeper.core.cib;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.ResourceHandling;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.api.TargetRole;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A resource definition while its attributes are being changed. */
final class EditedDefinition {
  /** The role of a monitor in the name of an operation. */
  private static final String PROMOTED_MONITOR = "promoted-monitor";

  private final String id;
  int priority;
  int stickiness;
  TargetRole targetRole;
  boolean managed;
  boolean maintenance;
  Requires requires;
  int migrationThreshold;
  Duration failureTimeout;
  OperationDefinition start;
  OperationDefinition stop;
  final List<MonitorDefinition> monitors;
  final List<LocationConstraint> locations;
  @Nullable ClonePolicy cloning;
  final TreeMap<String, Integer> utilization;
  boolean allowUnhealthyNodes;
  ResourceConstraints constraints;
  @Nullable GroupMembership group;
  ResourceHandling handling;

  EditedDefinition(ResourceDefinition from) {

    id = from.id();
    priority = from.priority();
    stickiness = from.stickiness();
    targetRole = from.targetRole();
    managed = from.managed();
    maintenance = from.maintenance();
    requires = from.requires();
    migrationThreshold = from.migrationThreshold();
    failureTimeout = from.failureTimeout();
    start = from.start();
    stop = from.stop();
    monitors = new ArrayList<>(from.monitors());
    locations = new ArrayList<>(from.locations());
    cloning = from.cloning();
    utilization = new TreeMap<>(from.needs().utilization());
    allowUnhealthyNodes = from.needs().allowUnhealthyNodes();
    constraints = from.constraints();
    group = from.group();
    handling = from.handling();
  }

  /** Changes one limit of an operation: {@code timeout}, {@code on-fail} or {@code interval}. */
  void operation(String operation, String limit, String value) {
    switch (operation) {
      case "start" -> start = changed(start, limit, value);
      case "stop" -> stop = changed(stop, limit, value);
      case "monitor" -> changeMonitor(monitor(operation, monitors.size() == 1), limit, value);
      case PROMOTED_MONITOR -> changeMonitor(monitor(operation, false), limit, value);
      case "promote", "demote" -> {
        PromotionPolicy promotion = promotion();
        boolean promotes = operation.equals("promote");
        promoting(
            new PromotionPolicy(
                promotion.max(),
                promotion.nodeMax(),
                promotes ? changed(promotion.promote(), limit, value) : promotion.promote(),
                promotes ? promotion.demote() : changed(promotion.demote(), limit, value)));
      }
      default ->
          throw new IllegalArgumentException(
              "the operations are start, stop, monitor, promoted-monitor, promote and demote");
    }
  }

  private void changeMonitor(int index, String limit, String value) {
    monitors.set(index, changed(monitors.get(index), limit, value));
  }

  /** Returns the index of the monitor to change. */
  private int monitor(String operation, boolean any) {
    List<Integer> found = new ArrayList<>();
    for (int i = 0; i < monitors.size(); i++) {
      if (any || monitors.get(i).isFor(operation.equals(PROMOTED_MONITOR))) {
        found.add(i);
      }
    }
    if (found.size() == 1) {
      return found.get(0);
    }
    String role = "";
    if (operation.equals(PROMOTED_MONITOR)) {
      role = " with the role promoted";
    } else if (found.size() < monitors.size()) {
      role = " without the role promoted";
    }
    throw new IllegalArgumentException(
        found.isEmpty()
            ? "the resource has no monitor%s, so add one to its declaration or remove this setting"
                .formatted(role)
            : "the resource has %s monitors%s, so change the right one in its declaration and remove this setting"
                .formatted(found.size(), role));
  }

  /** The settings of a clone that administrators can change. */
  static final class Instances {
    int max;
    int nodeMax;
    int min;
    boolean interleave;
    boolean ordered;

    private Instances(ClonePolicy from) {
      max = from.max();
      nodeMax = from.nodeMax();
      min = from.min();
      interleave = from.interleave();
      ordered = from.ordered();
    }
  }

  /** Changes how many instances there are, or how they start. */
  void instances(Consumer<Instances> change) {
    ClonePolicy clone = cloning;
    if (clone == null) {
      throw new IllegalArgumentException("the resource is not cloned");
    }
    Instances edited = new Instances(clone);
    change.accept(edited);
    cloning =
        new ClonePolicy(
            edited.max,
            edited.nodeMax,
            edited.min,
            edited.interleave,
            edited.ordered,
            clone.globallyUnique(),
            clone.promotion(),
            clone.sharded(),
            clone.from());
    if (cloning.globallyUnique() && cloning.max() > InstanceLimit.MAX_INSTANCES) {
      throw new IllegalArgumentException(
          "a cluster has at most " + InstanceLimit.MAX_INSTANCES + " numbered instances");
    }
  }

  void promotedMax(String value) {
    PromotionPolicy was = promotion();
    promoting(
        new PromotionPolicy(
            AttributeValue.number(value), was.nodeMax(), was.promote(), was.demote()));
  }

  void promotedNodeMax(String value) {
    PromotionPolicy was = promotion();
    promoting(
        new PromotionPolicy(was.max(), AttributeValue.number(value), was.promote(), was.demote()));
  }

  /** Zero means never. In the definition of a Java service it would mean the default. */
  void expireFailures(Duration timeout) {
    failureTimeout =
        timeout.isZero() && handling.agent() == null ? ChronoUnit.FOREVER.getDuration() : timeout;
  }

  void multipleActive(MultipleActive recovery) {
    handling = handling.withMultipleActive(recovery);
  }

  /** Switches the live migration off, or leaves it on. */
  void allowMigration(boolean allowed) {
    if (!allowed) {
      handling = handling.withMigration(null);
    } else if (handling.migration() == null) {
      throw new IllegalArgumentException("the code of the resource declares no live migration");
    }
  }

  private PromotionPolicy promotion() {
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    if (promotion == null) {
      throw new IllegalArgumentException("the resource is not promotable");
    }
    return promotion;
  }

  void promoting(PromotionPolicy promotion) {
    ClonePolicy clone = Objects.requireNonNull(cloning, "cloning");
    cloning =
        new ClonePolicy(
            clone.max(),
            clone.nodeMax(),
            clone.min(),
            clone.interleave(),
            clone.ordered(),
            clone.globallyUnique(),
            promotion,
            clone.sharded(),
            clone.from());
  }

  private static OperationDefinition changed(
      OperationDefinition operation, String limit, String value) {
    return switch (limit) {
      case "timeout" -> new OperationDefinition(AttributeValue.duration(value), operation.onFail());
      case "on-fail" ->
          new OperationDefinition(operation.timeout(), AttributeValue.word(OnFail.class, value));
      default -> throw new IllegalArgumentException("only timeout and on-fail can be set");
    };
  }

  private static MonitorDefinition changed(MonitorDefinition monitor, String limit, String value) {
    return switch (limit) {
      case "interval" ->
          new MonitorDefinition(
              AttributeValue.duration(value), monitor.timeout(), monitor.onFail(), monitor.role());
      case "timeout" ->
          new MonitorDefinition(
              monitor.interval(), AttributeValue.duration(value), monitor.onFail(), monitor.role());
      case "on-fail" ->
          new MonitorDefinition(
              monitor.interval(),
              monitor.timeout(),
              AttributeValue.word(OnFail.class, value),
              monitor.role());
      default ->
          throw new IllegalArgumentException(
              "only interval, timeout and on-fail can be set for a monitor");
    };
  }

  ResourceDefinition build() {
    return new ResourceDefinition(
        id,
        priority,
        stickiness,
        targetRole,
        managed,
        maintenance,
        requires,
        migrationThreshold,
        failureTimeout,
        start,
        stop,
        monitors,
        locations,
        group,
        cloning,
        constraints,
        new ResourceNeeds(utilization, allowUnhealthyNodes),
        handling);
  }
}
