package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.Operation;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One thing that has happened, as a part of a {@link MoveReason}. */
sealed interface Fact {
  /** Returns a clause. It names its subject, because one event tells of several resources. */
  String words();

  default MoveCause cause() {
    return MoveCause.PLACEMENT;
  }

  /** What became of a node on which the resource was active, or was to be started. */
  record NodeGone(String node, How how) implements Fact {
    enum How {
      LOST,
      /** The node has stopped the resource by itself, because its lease was about to end. */
      CUT_OFF,
      LEAVING,
      LEFT
    }

    @Override
    public String words() {
      return switch (how) {
        case LOST -> node + " was lost";
        case CUT_OFF -> node + " could not renew its lease in time";
        case LEAVING -> node + " is leaving";
        case LEFT -> node + " has left";
      };
    }

    @Override
    public MoveCause cause() {
      return switch (how) {
        case LOST, CUT_OFF -> MoveCause.NODE_LOST;
        case LEAVING, LEFT -> MoveCause.NODE_LEFT;
      };
    }
  }

  /** The node to which the resource was on its way has gone, before anything was started there. */
  record TargetGone(NodeGone gone) implements Fact {
    @Override
    public String words() {
      return gone.words();
    }
  }

  /** A failure of the resource, or of one that has to run on the same node. */
  record Failed(String name, String node, Operation operation) implements Fact {
    @Override
    public String words() {
      // A service without a monitor can report a failure, which is stored as that of a monitor.
      return operation == Operation.MONITOR
          ? name + " failed on " + node
          : "the %s of %s failed on %s".formatted(noun(), name, node);
    }

    /** Returns whether another fact is the same failure on another node. */
    boolean repeats(Fact other) {
      return other instanceof Failed failed
          && failed.name.equals(name)
          && failed.operation == operation;
    }

    private String noun() {
      return switch (operation) {
        case PROMOTE -> "promotion";
        case DEMOTE -> "demotion";
        case START, STOP, MONITOR -> operation.name().toLowerCase(Locale.ROOT);
      };
    }

    @Override
    public MoveCause cause() {
      return MoveCause.FAILURE;
    }
  }

  /** A request that is in force. */
  record Asked(Request request) implements Fact {
    @Override
    public String words() {
      String subject = request.subject();
      String deed =
          switch (request.kind()) {
            case DISABLE -> "disabled " + subject;
            case PAUSE -> "paused " + subject;
            case RESTART -> "restarted " + subject;
            case STANDBY -> "put " + request.node() + " in standby";
            case BAN -> "banned " + subject + " from " + request.node();
            case MOVE -> "asked to move " + subject + " to " + request.node();
            case SWITCHOVER -> "asked to move the primary of " + subject + " to " + request.node();
          };
      return person(request.by()) + " " + deed;
    }
  }

  /**
   * The end of a request.
   *
   * @param expired whether its time was over
   * @param by who has ended it, or null if it has expired or that is not known
   */
  record Ended(Request request, boolean expired, @Nullable String by) implements Fact {
    @Override
    public String words() {
      if (expired) {
        return (request.by() == null ? "the" : request.by() + "'s") + " " + noun() + " expired";
      }
      String deed =
          switch (request.kind()) {
            case DISABLE -> "enabled " + request.subject();
            case PAUSE -> "resumed " + request.subject();
            case RESTART, STANDBY, BAN, MOVE, SWITCHOVER -> "ended the " + noun();
          };
      return person(by) + " " + deed;
    }

    private String noun() {
      String subject = request.subject();
      return switch (request.kind()) {
        case DISABLE -> "disable of " + subject;
        case PAUSE -> "pause of " + subject;
        case RESTART -> "restart of " + subject;
        case STANDBY -> "standby of " + request.node();
        case BAN -> "ban of " + subject + " from " + request.node();
        case MOVE -> "move of " + subject + " to " + request.node();
        case SWITCHOVER -> "switchover of " + subject + " to " + request.node();
      };
    }
  }

  /** The scheduler's own reason, such as a score. */
  record Decided(String words) implements Fact {}

  /** The scheduler's reason for a stop, when the resource was not meant to go where it starts. */
  record StartsAgain(Decided stop) implements Fact {
    @Override
    public String words() {
      return "it starts again after a stop (" + stop.words() + ")";
    }
  }

  /** The resource was stopped for a reason that this DC does not know. */
  record Stopped(String node) implements Fact {
    @Override
    public String words() {
      return "it has stopped on " + node;
    }
  }

  private static String person(@Nullable String name) {
    return name == null ? "somebody" : name;
  }
}
