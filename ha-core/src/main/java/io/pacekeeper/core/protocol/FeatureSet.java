package io.pacekeeper.core.protocol;

/**
 * The numbers of the feature sets of Pacekeeper. Each version supports a range of them. A cluster
 * uses the highest feature set that all its nodes support, and never goes back.
 *
 * <p>What each added:
 *
 * <p>1: standby and maintenance of nodes.
 *
 * <p>2: claims with owner, reason and end; constraints, a closed list of nodes, requests to nodes,
 * and a history.
 *
 * <p>3: groups, clones, promotions, colocations and orders, and their states in reports.
 *
 * <p>4: capacity, utilization and health of nodes; demotion after failures, target roles and
 * numbers of instances, clones of groups, limits of a transition, and shutdown locks.
 *
 * <p>5: tickets, promotable and globally unique clones of groups, live migration, notifications,
 * multiple-active, and a minimum of members.
 *
 * <p>6: external agents, and resources and fencing devices that administrators make; compressed
 * documents.
 *
 * <p>7: succession plans.
 *
 * <p>8: the rules by which services come back and deployments take effect without an administrator.
 *
 * <p>9: the leases of former nodes are deleted, and a revoked lease names its last renewal.
 *
 * <p>10: what administrators set for a group is stored under its name, the DC finishes restarts,
 * starts that end JVMs are delayed, agents share their attributes, moves and restarts may name a
 * shard, and peers keep each other's leases.
 *
 * <p>11: reports have the warnings of jobs, a stop waits for a run beyond its timeout, and the
 * checkpoints of former jobs make room. Checkpoints keep the number of shards, and the DC refuses
 * what exceeds a limit. A lease with witnesses names its machine and its JVM, and the time waited
 * for it is stored. Reports and orders name the {@code max-lease} that their node needs. Orders
 * have the transition of a clone, and promotion scores can outlast their node.
 */
public final class FeatureSet {
  /** The oldest feature set that this version supports. */
  public static final int OLDEST = 1;

  /** The newest feature set that this version supports. */
  public static final int NEWEST = 11;

  /** The first feature set with clones and promotions. */
  public static final int CLONES = 3;

  /** The first feature set with clones of groups. */
  public static final int CLONED_GROUPS = 4;

  /** The first feature set with limits of a transition and with shutdown locks. */
  public static final int TRANSITIONS = 4;

  /** The first feature set with capacity and health. */
  public static final int PLACEMENT = 4;

  /** The first feature set with tickets, live migration and the rest of Pacemaker's policy. */
  public static final int FULL_POLICY = 5;

  /** The first feature set with external agents. */
  public static final int AGENTS = 6;

  /** The first feature set whose large documents are compressed. */
  public static final int COMPRESSION = 6;

  /** The first feature set with succession plans. */
  public static final int PLANS = 7;

  /** The first feature set in which services and deployments need no administrator. */
  public static final int UNATTENDED = 8;

  /** The first feature set in which every write tells a lease from an earlier one of its name. */
  public static final int DELETED_LEASES = 9;

  /** The first feature set in which the resources of agents keep running in maintenance. */
  public static final int KEPT_RESOURCES = 10;

  /** The first feature set in which claims, overrides and constraints may name a group. */
  public static final int GROUP_SETTINGS = 10;

  /** The first feature set with the constraints that only administrators can make. */
  public static final int EXTENDED_CONSTRAINTS = 10;

  /**
   * The first feature set in which a default does not shorten the timeout that an agent advises.
   */
  public static final int ADVISED_TIMEOUTS = 10;

  /** The first feature set in which every DC finishes a restart without its caller. */
  public static final int RESTARTS = 10;

  /** The first feature set in which agents set the attributes of other nodes and of the cluster. */
  public static final int SHARED_ATTRIBUTES = 10;

  /** The first feature set that counts the deaths of JVMs during starts. */
  public static final int CRASHED_STARTS = 10;

  /** The first feature set in which claims and constraints may name a shard. */
  public static final int SHARDS = 10;

  /** The first feature set in which a lease may list witnesses. */
  public static final int PEERS = 10;

  /** The first feature set in which no node puts its own version in force against the DC. */
  public static final int IDLE_RELEASES = 10;

  /** The first feature set that checks new instances against limits and stored checkpoints. */
  public static final int CHECKED_ADDITIONS = 11;

  /** The first feature set that stores the machine of a lease, and how long it was waited for. */
  public static final int LEASE_PROOFS = 11;

  /** The first feature set in which no node joins a cluster that is retired or being restored. */
  public static final int TRANSFERS = 11;

  /** The first feature set in which checkpoints say since when nobody declares their job. */
  public static final int FORMER_JOBS = 11;

  /** The first feature set in which the lease of a forgotten node says what it declared. */
  public static final int SLOW_ROLLOUTS = 11;

  /** The first feature set in which no DC takes the wait for a run for a wedged node. */
  public static final int PROLONGED_STOPS = 11;

  /** The first feature set in which agents get lists that stay fixed, and lasting scores. */
  public static final int CLONE_TRANSITIONS = 11;

  private FeatureSet() {}
}
