package io.pacekeeper.zookeeper;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ToolApi;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterFollower;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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

    /** Returns the status with these warnings. */
    public ClusterStatus status() {
      List<Warning> warnings = new ArrayList<>(cluster.status().warningDetails());
      silent.forEach(
          (node, text) -> {
            Warning late = new Warning(Warning.Kind.LEASE, node, text);
            warnings.removeIf(one -> one.kind() == Warning.Kind.LEASE && node.equals(one.node()));
            // The status knows the remedy of its own warning.
            warnings.add(Iterables.find(cluster.status().warningDetails(), late::equals, late));
          });
      return cluster.status().withWarningDetails(warnings);
    }
  }

  /**
   * Waits until the cluster has changed, and returns it.
   *
   * @throws io.pacekeeper.api.HaException if the cluster cannot be read, once for each cause. The
   *     follower keeps trying, so call this again
   */
  public Sight next() throws InterruptedException {
    ClusterView view = follower.next();
    SortedMap<String, String> silent = new TreeMap<>();
    for (Warning warning : view.status().warningDetails()) {
      String node = warning.node();
      if (warning.kind() == Warning.Kind.LEASE && node != null) {
        silent.putIfAbsent(node, warning.text());
      }
    }
    return new Sight(view, silent);
  }

  /** Ends the session. */
  @Override
  public void close() {
    follower.close();
  }
}
