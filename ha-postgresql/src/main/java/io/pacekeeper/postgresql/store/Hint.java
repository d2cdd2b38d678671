package io.pacekeeper.postgresql.store;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import java.util.List;

/**
 * Tells other clients to poll now. Every login can read and send notifications, so a hint has no
 * content, and nothing relies on it.
 *
 * @param sender the session that has written
 * @param kinds a bit for each kind of document
 * @param names a bit for the hash of each name
 */
record Hint(long sender, long kinds, long names) {
  static final Hint ANYTHING = new Hint(0, -1, -1);

  /** Leaves out renewals and checkpoints, for which nobody waits. */
  static Hint of(long sender, List<SqlStep> steps) {
    long kinds = 0;
    long names = 0;
    for (SqlStep step : steps) {
      Document written = step.body == null ? null : step.body.document();
      boolean renews =
          written instanceof LeaseDocument lease && lease.state() == LeaseDocument.State.HELD;
      if ((written != null || step.deletes) && !renews && step.key.kind() != Kind.CHECKPOINTS) {
        kinds |= bit(step.key.kind());
        names |= bit(step.key.node());
      }
    }
    return new Hint(sender, kinds, names);
  }

  static Hint ofEndedSession(long sender) {
    return new Hint(sender, bit(Kind.MEMBER) | bit(Kind.HOST), 0);
  }

  static Hint parse(String payload) {
    String[] parts = payload.split(" ", -1);
    try {
      return parts.length < 3
          ? ANYTHING
          : new Hint(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
    } catch (NumberFormatException e) {
      return ANYTHING;
    }
  }

  static String channel(String cluster) {
    return "pacekeeper_" + Integer.toHexString(cluster.hashCode());
  }

  String statement(String cluster) {
    return "notify " + channel(cluster) + ", '" + sender + " " + kinds + " " + names + "'";
  }

  boolean concerns(Selection selection) {
    return selection.kinds().stream().anyMatch(kind -> (kinds & bit(kind)) != 0)
        || selection.names().stream().anyMatch(name -> (names & bit(name)) != 0);
  }

  @SuppressWarnings("EnumOrdinal") // If releases disagree, a change is seen one poll later.
  private static long bit(Kind kind) {
    return 1L << kind.ordinal();
  }

  private static long bit(String name) {
    return 1L << Math.floorMod(name.hashCode(), Long.SIZE);
  }
}
