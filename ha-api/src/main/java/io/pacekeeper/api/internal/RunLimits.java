package io.pacekeeper.api.internal;

import io.pacekeeper.api.NodeObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * What a framework knows about when the runs of jobs may begin. It is an observer so that it can be
 * added to any node, before that starts. No method blocks.
 */
public interface RunLimits extends NodeObserver {
  /** Holds back nothing. */
  RunLimits NONE = new RunLimits() {};

  /**
   * Something that each run of some jobs occupies, such as a connection.
   *
   * @param runs how many runs may use it at once
   */
  record Pool(String name, int runs) {}

  /** Returns what scheduled runs wait for. Requested runs do not. */
  default CompletionStage<Boolean> ready() {
    return CompletableFuture.completedFuture(true);
  }

  /** Returns the pool that the runs of a job use, or null. */
  default @Nullable Pool poolOf(String job) {
    return null;
  }
}
