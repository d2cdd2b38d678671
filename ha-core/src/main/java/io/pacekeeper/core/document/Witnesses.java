package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The peers whose promises can extend a lease.
 *
 * @param limit how long after a renewal promises count
 * @param listed their incarnations, by node
 * @param unreached the nodes that would be listed if they answered
 */
public record Witnesses(Duration limit, Map<String, String> listed, Set<String> unreached) {
  /** Of a node without peers. */
  public static final Witnesses NONE = new Witnesses(Duration.ZERO, Map.of(), Set.of());

  /**
   * How long a node may be without the store while its witness has it. That is enough to reconnect.
   * After it the node has to give up its resources, because it hears no orders.
   */
  public static final Duration PATIENCE = Duration.ofSeconds(20);

  public Witnesses {
    limit = Durations.atMostTenYears(limit);
    listed = ImmutableSortedMap.copyOf(listed);
    unreached = ImmutableSortedSet.copyOf(unreached);
  }

  /** Returns whether nobody is listed, so that only a renewal extends the lease. */
  public boolean isEmpty() {
    return listed.isEmpty();
  }
}
