package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Effect.RunOperation;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An event of a simulation, as it really happened and not as a node sees it. */
public sealed interface Happening {
  /** Returns it as one line of text. */
  String describe();

  /** A process of a node began. */
  record ProcessStarted(String process, String node) implements Happening {
    @Override
    public String describe() {
      return process + " begins";
    }
  }

  /** A process is gone, and everything that it ran. */
  record ProcessEnded(String process, String reason) implements Happening {
    @Override
    public String describe() {
      return process + " is gone: " + reason;
    }
  }

  /** A process is stopped by a signal: nothing of it runs, and its clock goes on. */
  record ProcessPaused(String process) implements Happening {
    @Override
    public String describe() {
      return process + " is paused";
    }
  }

  /** A process goes on where it was, unless its guard has ended it first. */
  record ProcessResumed(String process) implements Happening {
    @Override
    public String describe() {
      return process + " is resumed";
    }
  }

  /**
   * An operation of a resource was begun: its first line runs.
   *
   * @param exclusive whether the right that it is about may be had only once
   */
  record OperationBegan(
      String process, Operation operation, String resource, long token, boolean exclusive)
      implements Happening {
    /** Returns whether it gives a right that may be had only once. */
    boolean grantsExclusively() {
      return exclusive && (operation == Operation.START || operation == Operation.PROMOTE);
    }

    @Override
    public String describe() {
      return process + " begins " + word(operation) + " of " + resource + ", token " + token;
    }
  }

  /** An operation of a resource has ended: its last line ran. */
  record OperationEnded(
      String process, Operation operation, String resource, long token, @Nullable String failure)
      implements Happening {
    @Override
    public String describe() {
      return process
          + " ends "
          + word(operation)
          + " of "
          + resource
          + ", token "
          + token
          + (failure == null ? "" : ": " + failure);
    }
  }

  /**
   * A resource is about to start with a state.
   *
   * @param origin the token of the activation that returned the state
   */
  record StateReceived(String process, String resource, long token, long origin)
      implements Happening {
    @Override
    public String describe() {
      return process + " gets the state of " + resource + " from token " + origin;
    }
  }

  /**
   * The store has committed something.
   *
   * @param zxid the transaction's number
   * @param process who wrote it; null for an administrator
   * @param transaction what was asked for; null for an administrator and for the end of a session
   * @param changes what it changed
   */
  record Written(
      long zxid,
      @Nullable String process,
      @Nullable Transaction transaction,
      List<DocumentChange> changes)
      implements Happening {
    public Written {
      changes = List.copyOf(changes);
    }

    @Override
    public String describe() {
      return "zxid "
          + zxid
          + " of "
          + (process == null ? "an administrator" : process)
          + ": "
          + changes.stream().map(DocumentChange::toString).collect(Collectors.joining("; "));
    }
  }

  /** A service wrote to something outside that compares fencing tokens. */
  record Accessed(String process, String resource, long token, boolean accepted)
      implements Happening {
    @Override
    public String describe() {
      return process
          + (accepted ? " writes as " : " is refused to write as ")
          + resource
          + ", token "
          + token;
    }
  }

  /** An activation begins with these checkpoints. */
  record CheckpointsReceived(
      String process, String resource, long token, Map<String, String> values)
      implements Happening {
    @Override
    public String describe() {
      return process + " gets the checkpoints " + values + " of " + resource + ", token " + token;
    }
  }

  /**
   * A service has learnt what became of a save.
   *
   * @param mark the value that it has saved, under {@link #LAST} and another key. Later saves of a
   *     resource have larger marks
   */
  record SaveAnswered(
      String process, String resource, long token, String mark, Effect.OfCheckpoints answer)
      implements Happening {
    public static final String LAST = "last";

    @Override
    public String describe() {
      return process + " has saved " + mark + " of " + resource + ": " + answer;
    }
  }

  /** A fencing device is called, and will behave as the outcome says. */
  record DeviceCalled(String process, FencingCall call, String outcome) implements Happening {
    @Override
    public String describe() {
      return "-- " + process + " has " + call + " called: " + outcome;
    }
  }

  /** A device has switched its supply of a host. A host with two supplies needs only one. */
  record PowerSwitched(String node, String device, boolean on, boolean hostHasPower)
      implements Happening {
    @Override
    public String describe() {
      return "-- %s switches %s %s, which has %s"
          .formatted(device, node, on ? "on" : "off", hostHasPower ? "power" : "no power");
    }
  }

  /** A device has done all that it will do for a call. Its caller may never learn of that. */
  record DeviceFinished(String process, FencingCall call, boolean succeeded) implements Happening {
    @Override
    public String describe() {
      return "-- %s has %s call %s of %s"
          .formatted(call.device(), succeeded ? "completed" : "not completed", call.id(), process);
    }
  }

  /** A device is about to say that it has switched a host off, and has not. */
  record DeviceLies(String device, String incarnation) implements Happening {
    @Override
    public String describe() {
      return "-- " + device + " lies about " + incarnation;
    }
  }

  /** What a companion said, or became of it. */
  record Said(String companion, String what) implements Happening {
    @Override
    public String describe() {
      return companion + ": " + what;
    }
  }

  /** The store's servers commit nothing any more. */
  record QuorumLost() implements Happening {
    @Override
    public String describe() {
      return "-- the store has no quorum";
    }
  }

  /** The store has lost confirmed writes. */
  record StoreWentBack() implements Happening {
    @Override
    public String describe() {
      return "-- the store goes back to a backup";
    }
  }

  /** A replica has become the store. It may lack writes, and the nodes may mark that. */
  record ReplicaPromoted(long lastKept) implements Happening {
    @Override
    public String describe() {
      return "-- a replica is promoted, which has the transactions up to " + lastKept;
    }
  }

  /** The store's servers commit again. */
  record QuorumRegained() implements Happening {
    @Override
    public String describe() {
      return "-- the store has a quorum";
    }
  }

  /** What a node told the application. */
  record Told(String process, ClusterEvent event) implements Happening {
    @Override
    public String describe() {
      return process + " tells: " + event.describe();
    }
  }

  /** What a DC has decided, if there is anything new in it. */
  record Scheduled(String process, SchedulerDecision decision) implements Happening {
    @Override
    public String describe() {
      return process
          + " decides: "
          + decision.decided().actions().size()
          + " actions, order "
          + (decision.order() == null ? "none" : decision.order());
    }
  }

  /** The code or the agent of a resource is called, with all that the node knows of the call. */
  record Called(String process, RunOperation operation) implements Happening {
    @Override
    public String describe() {
      return "%s calls %s of %s: %s"
          .formatted(
              process, word(operation.operation()), operation.resource(), operation.reason());
    }
  }

  /** A command of an administrator, and the operations that it forbids. */
  record Command(
      String text, Set<String> nodes, Set<String> resources, Set<Operation> operations) {}

  /** A command is about to write its change. */
  record CommandIssued(Command command) implements Happening {
    @Override
    public String describe() {
      return "-- " + command.text();
    }
  }

  /** A command has reported success. */
  record CommandSucceeded(Command command) implements Happening {
    @Override
    public String describe() {
      return "-- " + command.text() + " has succeeded";
    }
  }

  /** The change of a command was taken back, overwritten or destroyed. */
  record CommandUndone(Command command) implements Happening {
    @Override
    public String describe() {
      return "-- " + command.text() + " is undone";
    }
  }

  /** A fault, or an administrator's doing. */
  record Fault(String what) implements Happening {
    @Override
    public String describe() {
      return "-- " + what;
    }
  }

  private static String word(Operation operation) {
    return operation.name().toLowerCase(Locale.ROOT);
  }
}
