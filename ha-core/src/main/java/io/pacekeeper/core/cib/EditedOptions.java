package io.pacekeeper.core.cib;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.NoQuorumPolicy;
import java.time.Duration;

/** The options of a cluster while they are being changed. */
final class EditedOptions {
  boolean symmetricCluster;
  boolean maintenanceMode;
  boolean stopAllResources;
  boolean startFailureIsFatal;
  boolean startFailureIsFinal;
  Duration maxLease;
  FencingAction fencingAction;
  Duration fencingTimeout;
  int fencingAttempts;
  boolean concurrentFencing;
  Duration priorityFencingDelay;
  boolean startupFencing;
  Means weakest;
  NoQuorumPolicy noQuorumPolicy;
  Duration clusterDelay;
  int historyLimit;
  final EditedTransition transition;
  final EditedPlacement placement;

  EditedOptions(ClusterOptions from) {
    symmetricCluster = from.symmetricCluster();
    maintenanceMode = from.maintenanceMode();
    stopAllResources = from.stopAllResources();
    startFailureIsFatal = from.startFailureIsFatal();
    startFailureIsFinal = from.startFailureIsFinal();
    maxLease = from.maxLease();
    fencingAction = from.fencing().action();
    fencingTimeout = from.fencing().timeout();
    fencingAttempts = from.fencing().maxAttempts();
    concurrentFencing = from.fencing().concurrent();
    priorityFencingDelay = from.fencing().priorityDelay();
    startupFencing = from.fencing().startup();
    weakest = from.fencing().weakest();
    noQuorumPolicy = from.noQuorumPolicy();
    clusterDelay = from.clusterDelay();
    historyLimit = from.historyLimit();
    transition = new EditedTransition(from.transition());
    placement = new EditedPlacement(from.placement());
  }

  ClusterOptions build() {
    return new ClusterOptions(
        symmetricCluster,
        maintenanceMode,
        stopAllResources,
        startFailureIsFatal,
        maxLease,
        new FencingOptions(
            fencingAction,
            fencingTimeout,
            fencingAttempts,
            concurrentFencing,
            priorityFencingDelay,
            startupFencing,
            weakest),
        noQuorumPolicy,
        clusterDelay,
        historyLimit,
        transition.build(),
        placement.build(),
        startFailureIsFinal);
  }

  /** Sets {@code start-failure-is-fatal}. */
  void startFailure(String value) {
    if (value.equalsIgnoreCase("auto")) {
      startFailureIsFatal = true;
      startFailureIsFinal = false;
      return;
    }
    try {
      startFailureIsFatal = AttributeValue.flag(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("it must be auto, true or false", e);
    }
    startFailureIsFinal = startFailureIsFatal;
  }
}
