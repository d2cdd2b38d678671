package io.pacekeeper.api.internal;

import io.pacekeeper.api.Operation;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

  /**
   * Appears in the reason of a failure if a monitor hangs. Such a failure bans the service from the
   * node.
   */
  public static final String HANGS_HERE = "the check hangs on this node";

  /** Appears in the reason of a failure if a monitor has returned false. */
  public static final String RETURNED_FALSE = "returned false";

  /** Begins the reason of a failure if an operation has exceeded its timeout. */
  public static final String TIMED_OUT = "timed out after ";

  /** Begins the history entry of a move, as in {@code move of ledger to node2}. */
  public static final String MOVE_OF = "move of ";

  /** Begins the history entry of a switchover, as in {@code switchover of db to node2}. */
  public static final String SWITCHOVER_OF = "switchover of ";

  /** Ends the history entry of a move or switchover that has succeeded. */
  public static final String DONE = ": done";

  /** Ends the history entry of a move or switchover that was withdrawn. */
  public static final String TAKEN_BACK = ": taken back";

  /** Why a node with {@code Companion.OFF} is not guarded. */
  public static final String COMPANIONS_OFF = "companions are turned off";

  /** Why a node is not guarded whose container ends with its JVM. */
  public static final String PLAIN_CONTAINER = "its container has no pk-guard";

  private static final Pattern PLAIN_START = Pattern.compile("(the|no|nothing|it|there|more) .*");

  private StoredText() {}

  /** Returns whether a JVM that waits for this has been kept from joining by an administrator. */
  public static boolean isKeptOut(String waitsFor) {
    return waitsFor.equals(DISABLED) || waitsFor.startsWith(STOPPED_BY);
  }

  /** Returns whether a warning quotes a JVM that waits for its cluster to be set up. */
  public static boolean awaitsSetup(String warning) {
    return warning.contains(AWAITS_SETUP);
  }

  /** Returns whether a member's notice says that it waits after a failover of the database. */
  public static boolean awaitsOthers(String notice) {
    return notice.startsWith(AWAITS_OTHERS);
  }

  /** Returns whether the reason of a failure is one that bans a service for a while. */
  public static boolean announcesBan(String reason) {
    return reason.contains(FAILURES_HERE) || reason.contains(HANGS_HERE);
  }

  /**
   * Returns whether a warning begins with a plain word, and not with a name that keeps its case.
   */
  public static boolean beginsPlainly(String warning) {
    return PLAIN_START.matcher(warning).matches();
  }

  /** Returns whether a node is not guarded because it was set up so, and not because of a fault. */
  public static boolean isUnguardedByChoice(@Nullable String unguarded) {
    return COMPANIONS_OFF.equals(unguarded) || PLAIN_CONTAINER.equals(unguarded);
  }

  /** Returns the text of the history entry for banning a resource from a node. */
  public static String ban(String resource, String node) {
    return "ban of " + resource + " from " + node;
  }

  /** Returns how the warning of a job begins whose start waits for an earlier run to end. */
  public static String awaitsRun(String job) {
    return "job " + job + " waits to start on ";
  }

  /** Returns whether a warning says that the start of this job waits for an earlier run. */
  public static boolean awaitsRun(String warning, String job) {
    return warning.startsWith(awaitsRun(job));
  }

  /**
   * Returns whether a message about a failure should name the operation that failed. Normally it
   * should.
   *
   * <p>The exception is a failure that the service has reported itself. It is stored as a failed
   * monitor, but the service may not even have a monitor. So a monitor is named only if it has
   * returned false or timed out.
   */
  public static boolean namesOperation(Operation operation, String reason) {
    return operation != Operation.MONITOR
        || reason.contains(RETURNED_FALSE)
        || reason.startsWith(TIMED_OUT);
  }
}
