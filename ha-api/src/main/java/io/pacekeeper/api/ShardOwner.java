package io.pacekeeper.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The node on which the shard of a key is active. {@link HaNode#ownerOf} finds it.
 *
 * @param shard the number of the shard
 * @param node the name of the node
 * @param address the node attribute {@code address}, as the node's application has set it. In
 *     Spring Boot, the default is the URL of the node's web server. Null if there is neither
 * @param fencingToken the token with which the shard has started there
 * @param local whether the owner is the node on which {@code ownerOf} was called
 */
public record ShardOwner(
    int shard, String node, @Nullable String address, long fencingToken, boolean local) {
  public ShardOwner {
    Objects.requireNonNull(node, "node");
  }

  /**
   * Returns the shard of a key, from 0 to {@code shards - 1}. No release will change the result, so
   * it may be stored.
   *
   * <p>It is the MurmurHash3 (x86, 32 bits, seed 0) of the key in UTF-8, as an unsigned number,
   * modulo the number of shards. An unpaired surrogate counts as {@code ?}.
   *
   * @throws IllegalArgumentException if {@code shards} is less than 1
   */
  public static int shardOf(String key, int shards) {
    Objects.requireNonNull(key, "key");
    if (shards < 1) {
      throw new IllegalArgumentException(
          "the number of shards must be 1 or more, but it is " + shards);
    }
    return Integer.remainderUnsigned(KeyHash.of(key), shards);
  }
}
