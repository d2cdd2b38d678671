package io.pacekeeper.core.document;

import com.google.common.primitives.Longs;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A request of an administrator to one node.
 *
 * @param id a random id, which the answer repeats
 * @param kind what is asked
 * @param resource the resource, or null for all or none
 * @param argument a further argument, depending on the kind; may be empty
 * @param by who asks
 * @param at when, by the asker's wall clock
 */
public record NodeRequest(
    String id, Kind kind, @Nullable String resource, String argument, String by, Instant at) {

  /** The argument of a cleanup that names the group of its resource, and not the resource. */
  public static final String OF_GROUP = "group";

  private static final String AT_MOST = "at most ";

  /**
   * Returns the argument of a cleanup that the node refuses if it would drop more open due times.
   * Nodes of version 0.11 ignore it.
   */
  public static String droppingAtMost(long dueTimes) {
    return AT_MOST + dueTimes;
  }

  /** Returns how many open due times a cleanup may drop. */
  public long mayDrop() {
    Long limit =
        argument.startsWith(AT_MOST) ? Longs.tryParse(argument.substring(AT_MOST.length())) : null;
    return limit == null ? Long.MAX_VALUE : limit;
  }

  /** The kinds of requests. */
  public enum Kind {
    /** Forget the failures of one resource, or of all. */
    CLEANUP,
    /** Forget the failures, and monitor active resources now. */
    REFRESH,
    /** Run one operation; the argument names it. */
    RUN,
    /** Prove that the node holds the cluster's credentials; the argument is the challenge. */
    PROVE
  }
}
