package io.pacekeeper.lab.faults;

import java.util.List;

/** The servers that keep the lab's cluster. */
interface Store {
  List<String> hosts();

  /** Returns what a node connects to. */
  String address();

  void start();

  /** Is called once, when the nodes have created their cluster. */
  default void configureCluster() {}

  /** Returns whether it has recovered from all faults. */
  boolean isWhole();

  /** Returns every server's mode, as one line. */
  String modes();

  /** Returns the size of what the cluster has stored. */
  long storedBytes();

  /** Injects a fault that only this store has. */
  Injected inject(Schedule.Fault fault, Nodes nodes);

  /** Returns what it shows to be wrong, if these were all faults since the last call. */
  default List<String> violationsAfter(List<FaultKind> faults) {
    return List.of();
  }

  void end();
}
