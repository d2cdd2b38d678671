package io.pacekeeper.cli.demo;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options of the demonstration.
 *
 * @param folder holds all its files, and is deleted at the end
 * @param data a folder that keeps ZooKeeper's data afterwards, or null to delete the data too
 * @param lease the length of a node's lease
 * @param keep whether the cluster keeps running afterwards until the user ends it
 */
public record DemoOptions(Path folder, @Nullable Path data, Duration lease, boolean keep) {
  /** Half of it is a session, which must outlast the start of four JVMs on two processors. */
  public static final Duration DEFAULT_LEASE = Duration.ofSeconds(6);

  /** The name of the cluster. */
  public static final String CLUSTER = "demo";
}
