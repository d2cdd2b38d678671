package io.pacekeeper.api.internal;

import io.pacekeeper.api.Operation;

/**
 * Words that nodes store, and by which the status tells what they wait for. Other releases write
 * and read them too, so they must not change.
 */
public final class StoredText {
  /** What a JVM waits for that may not join by itself. */
  public static final String DISABLED = "is disabled";

  /** What a JVM waits for that an administrator has stopped. The administrator's name follows. */
  public static final String STOPPED_BY = "was stopped by ";

  /** What a JVM waits for whose cluster has no configuration. More words may follow. */
  public static final String AWAITS_SETUP = "waits for the cluster to be set up";

  /** How the notice of a member begins that waits for others after a failover of the database. */
  public static final String AWAITS_OTHERS = "this node waits because the database's new primary ";

  /** What follows the number of failures in the reason of a failure that bans a service. */
  public static final String FAILURES_HERE = " failures on this node";

  /** Part of the reason if a monitor that does not return bans a service. */
  public static final String HANGS_HERE = "the check hangs on this node";

  /** Part of the reason if a monitor has answered that its service does not work. */
  public static final String RETURNED_FALSE = "returned false";

  /** The beginning of the reason if an operation has exceeded its timeout. */
  public static final String TIMED_OUT = "timed out after ";

  /** How the note of a move begins. The name, {@code to} and the node follow. */
  public static final String MOVE_OF = "move of ";

  /** The same for a switchover. */
  public static final String SWITCHOVER_OF = "switchover of ";

  /** The end of the note that a move or switchover has succeeded. */
  public static final String DONE = ": done";

  /** The end of the note that a move or switchover was withdrawn. */
  public static final String TAKEN_BACK = ": taken back";

  private StoredText() {}

  /** Returns the note of a ban. */
  public static String ban(String resource, String node) {
    return "ban of " + resource + " from " + node;
  }

  /** Returns the note of a standby. */
  public static String standby(String node) {
    return "standby of " + node;
  }

  /** Returns how the warning of a job begins whose start waits for an earlier run to end. */
  public static String awaitsRun(String job) {
    return "job " + job + " waits to start on ";
  }

  /**
   * Returns whether a message may blame the operation of a failure. A failure that a service
   * reports itself is stored as one of its monitor, even if the service has no monitor.
   */
  public static boolean namesOperation(Operation operation, String reason) {
    return operation != Operation.MONITOR
        || reason.contains(RETURNED_FALSE)
        || reason.startsWith(TIMED_OUT);
  }
}
