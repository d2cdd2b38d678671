package io.pacekeeper.api;

/** What the cluster does if a resource that may run only once is found active on several nodes. */
public enum MultipleActive {
  /** Stops it everywhere, and starts it on one node. */
  STOP_START,
  /** Stops it everywhere, and disables it until an administrator enables it. */
  STOP_ONLY,
  /** Leaves it alone until an administrator has stopped it on all nodes but one. */
  BLOCK
}
