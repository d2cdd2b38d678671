package io.pacekeeper.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of itself and its cluster, from memory. {@link HaNode#localStatus} returns it.
 * It is meant for meters and health checks.
 *
 * @param cluster the name of the cluster
 * @param node the name of the node
 * @param state whether the node takes part in the cluster
 * @param connected whether the node is connected to the cluster's store; this implies that the
 *     store has a quorum
 * @param lease the time until the node's lease expires if it is not renewed; zero if there is none
 * @param leaseLength how long the lease lasts after each renewal
 * @param dc the designated controller (DC), or null if no member is DC as far as this node knows
 * @param members the names of the members, as far as this node knows
 * @param resources the resources that this node has code for, by id. On a node that runs the agents
 *     of its host, these include the resources that administrators have created
 * @param peers the state of the node's peers, or null if the node has no peer port or is not
 *     started
 */
public record LocalStatus(
    String cluster,
    String node,
    State state,
    boolean connected,
    Duration lease,
    Duration leaseLength,
    @Nullable String dc,
    SortedSet<String> members,
    SortedMap<String, ResourceState> resources,
    @Nullable Peers peers) {

  /**
   * The state of a node's peers. Peers are the other nodes that it reaches through its peer port.
   * They keep its lease alive with promises while the store is unreachable.
   *
   * @param witnesses the nodes whose promises keep its lease; empty if an outage of the store would
   *     stop its resources
   * @param unreached the peers that it asks without success
   * @param remaining while only promises keep the node active, the longest time until it stops its
   *     resources; otherwise zero
   */
  public record Peers(Set<String> witnesses, Set<String> unreached, Duration remaining) {
    public Peers {
      witnesses = Collections.unmodifiableSet(new TreeSet<>(witnesses));
      unreached = Collections.unmodifiableSet(new TreeSet<>(unreached));
    }
  }

  /** Whether a node takes part in its cluster. */
  public enum State {
    /** It is not started, or has left. */
    OFFLINE,
    /** It is joining. */
    JOINING,
    /** It waits until an administrator lets it join. */
    WAITING,
    /** It is a member. */
    ONLINE,
    /** It is a member, and is leaving. */
    LEAVING,
    /** Its lease has expired, so nothing that may run only once is active on it. */
    LOST
  }

  /**
   * A resource that this node has code for.
   *
   * @param role its role on this node, like {@link HaNode#role}; null if it is not active here
   * @param since since when it has been active here, or null if it is not, or if that is not known
   * @param promotable whether the cluster promotes instances of it
   * @param wanted how many instances should be active in the cluster, or promoted if the resource
   *     is promotable. The number comes from the configuration alone, and is null if the
   *     configuration does not determine it. {@link HaNode#recentStatus} also takes into account
   *     the number of nodes and the resource's dependencies
   * @param failcount how often it has failed on this node since the last cleanup
   * @param blocked whether a failure on this node has blocked it: it may be active, and the cluster
   *     leaves it alone until an administrator cleans up
   * @param instances how many of its instances are active on this node, by role
   */
  public record ResourceState(
      @Nullable Role role,
      @Nullable Instant since,
      boolean promotable,
      @Nullable Integer wanted,
      int failcount,
      boolean blocked,
      Map<Role, Integer> instances) {
    /** Creates the state of a resource that has at most one instance on this node. */
    public ResourceState(
        @Nullable Role role,
        @Nullable Instant since,
        boolean promotable,
        @Nullable Integer wanted,
        int failcount,
        boolean blocked) {
      this(
          role,
          since,
          promotable,
          wanted,
          failcount,
          blocked,
          role == null ? Map.of() : Map.of(role, 1));
    }

    public ResourceState {
      instances = Collections.unmodifiableMap(new TreeMap<>(instances));
    }
  }

  public LocalStatus {
    members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    resources = Collections.unmodifiableSortedMap(new TreeMap<>(resources));
  }

  /** Creates the status of a node without a peer port. */
  public LocalStatus(
      String cluster,
      String node,
      State state,
      boolean connected,
      Duration lease,
      Duration leaseLength,
      @Nullable String dc,
      SortedSet<String> members,
      SortedMap<String, ResourceState> resources) {
    this(cluster, node, state, connected, lease, leaseLength, dc, members, resources, null);
  }

  /** Returns whether the node cannot renew its lease, and its peers keep its resources active. */
  public boolean runsOnPromises() {
    return peers != null && !peers.remaining().isZero();
  }

  /** Returns whether its resources would stay active if the store failed now. */
  public boolean survivesOutage() {
    return peers != null && !peers.witnesses().isEmpty();
  }

  /** Returns whether this node is the DC and still has its lease from the store. */
  public boolean isDc() {
    return node.equals(dc)
        && (state == State.ONLINE || state == State.LEAVING)
        && !runsOnPromises();
  }
}
