package io.pacekeeper.core.controller.resources;

/**
 * Since which start an instance has been up. It stays up through restarts for its failures and its
 * dependencies, because these belong to an ordinary failover. It is down after any other stop, and
 * when its node's lease ends. The DC learns from this whether a replica has outlived its primary.
 */
final class Uptime {
  /** The token of that start, or 0 if the instance is down. */
  private long since;

  private boolean stoppedByFailure;

  /** Returns the token of that start, unless it is this one; otherwise 0. */
  long sinceUnless(long token) {
    return since == token ? 0 : since;
  }

  void started(long token) {
    since = since == 0 ? token : since;
  }

  void stopped(boolean byFailure) {
    stoppedByFailure = byFailure;
  }

  /** Returns whether the instance is up although it is stopped, because it has failed. */
  boolean isStoppedByFailure() {
    return stoppedByFailure;
  }

  /** The instance is down. Returns whether that is news. */
  boolean end() {
    boolean news = since != 0;
    since = 0;
    return news;
  }
}
