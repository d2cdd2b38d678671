package io.pacekeeper.api;

/** What the cluster does if it finds a resource active on several nodes that may run only once. */
public enum MultipleActive {
  /** Stops it everywhere, and starts it on one node. */
  STOP_START,
  /** Stops it everywhere, and disables it until an administrator enables it. */
  STOP_ONLY,
  /** Leaves it alone until an administrator has stopped it on all nodes but one. */
  BLOCK
}
