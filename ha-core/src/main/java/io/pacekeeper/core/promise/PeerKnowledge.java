package io.pacekeeper.core.promise;

import com.google.common.collect.ImmutableSortedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a node with a peer port knows of its peers.
 *
 * @param witnesses the nodes whose promises keep its lease; empty if an outage would stop it
 * @param unreached the nodes that it asks in vain
 * @param stopsAtNanos while it runs on promises, when it stops its resources at the latest;
 *     otherwise null
 */
public record PeerKnowledge(
    Set<String> witnesses, Set<String> unreached, @Nullable Long stopsAtNanos) {
  public PeerKnowledge {
    witnesses = ImmutableSortedSet.copyOf(witnesses);
    unreached = ImmutableSortedSet.copyOf(unreached);
  }
}
