package io.pacekeeper.core.controller.history;

import org.jspecify.annotations.Nullable;

/**
 * A person's request that can move or stop resources.
 *
 * @param subject the resource, group or shard; empty for a standby
 * @param node the node that the request names; empty if it names none
 * @param by who has asked, or null if that is not known
 */
record Request(Kind kind, String subject, String node, @Nullable String by) {
  /** What was asked for. If several requests explain a stop, the first kind is named. */
  enum Kind {
    DISABLE,
    PAUSE,
    RESTART,
    STANDBY,
    BAN,
    MOVE,
    SWITCHOVER;

    /** Returns whether the subject stays stopped until the request ends. */
    boolean keepsStopped() {
      return this == DISABLE || this == PAUSE;
    }

    /** Returns whether the subject is asked to go to the request's node. */
    boolean attracts() {
      return this == MOVE || this == SWITCHOVER;
    }

    /** Returns whether resources are asked to stay away from the request's node. */
    boolean repels() {
      return this == STANDBY || this == BAN;
    }
  }

  Request withAuthor(@Nullable String author) {
    return new Request(kind, subject, node, author);
  }
}
