package io.pacekeeper.zookeeper;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ToolApi;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterFollower;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** Follows a cluster on a ZooKeeper session of its own. Thread-safe. */
@ToolApi
public final class LiveCluster implements AutoCloseable {
  private final ClusterFollower follower;

  LiveCluster(ClusterFollower follower) {
    this.follower = follower;
  }

  /**
   * The cluster at one moment.
   *
   * @param silent a warning for each node whose lease is about to end
   */
  public record Sight(ClusterView cluster, SortedMap<String, String> silent) {
    public Sight {
      silent = Collections.unmodifiableSortedMap(new TreeMap<>(silent));
    }

    /** Returns the status with these warnings, which the DC may not have yet. */
    public ClusterStatus status() {
      return new ClusterFollower.Snapshot(cluster, silent).status();
    }
  }

  /**
   * Waits until the cluster has changed, and returns it.
   *
   * @throws io.pacekeeper.api.HaException if the cluster cannot be read, once for each cause. The
   *     follower keeps trying, so call this again
   */
  public Sight next() throws InterruptedException {
    ClusterFollower.Snapshot snapshot = follower.next();
    return new Sight(snapshot.cluster(), snapshot.silent());
  }

  /** Ends the session. */
  @Override
  public void close() {
    follower.close();
  }
}
