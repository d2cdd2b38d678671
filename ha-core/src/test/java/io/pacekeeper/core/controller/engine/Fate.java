package io.pacekeeper.core.controller.engine;

/** What becomes of a write in a {@link TinyCluster}. */
enum Fate {
  /** It is done, and answered. */
  DONE,
  /** It is lost; nobody knows. */
  LOST,
  /** It is done; nobody knows. */
  DONE_UNHEARD,
  /** Nobody knows; it is done before the next request of its session, and hints lag behind. */
  DONE_LATE,
  /** It is not done, and will not be however often it is tried. */
  REFUSED,
  /** It is done, and then the node's process dies. */
  DONE_AND_KILLED
}
