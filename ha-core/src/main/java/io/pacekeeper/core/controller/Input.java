package io.pacekeeper.core.controller;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.internal.RunLimits;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** What the controller is told. */
public sealed interface Input {

  /** An input from the cluster layer: news about the session, or the answer to an effect. */
  sealed interface FromLayer extends Input {}

  /**
   * The layer is connected with this session. Repeated after every interruption; everything read
   * before may be outdated.
   *
   * @param timeout how long the store keeps the session of a silent node; null if that is unknown
   * @param requested the timeout that the node has asked for; zero if that is unknown
   */
  record Connected(long session, @Nullable Duration timeout, Duration requested)
      implements FromLayer {
    /** For a layer that does not know the timeout of its session. */
    public Connected(long session) {
      this(session, null);
    }

    /** For a store that grants the timeout that the node asks for. */
    public Connected(long session, @Nullable Duration timeout) {
      this(session, timeout, timeout == null ? Duration.ZERO : timeout);
    }
  }

  /** The layer is not connected; its session may still exist. */
  record Disconnected() implements FromLayer {}

  /**
   * The store refuses this node because it does not know its credentials. The layer keeps trying.
   *
   * @param reason what is wrong, and how to repair it
   */
  record NotAdmitted(String reason) implements FromLayer {}

  /** The store has a new primary. Answered once by {@link Effect.LeaseHeld}. */
  record LeaseAsked(long question) implements FromLayer {}

  /**
   * The answer to {@link Effect.Read}: all existing documents of the interest, read in one session
   * after a sync.
   *
   * @param allCheckpoints if the interest names instances, how many have checkpoints in the whole
   *     cluster. A layer that always says 0 does not limit that number
   * @param leaseTimes when the leases among the documents were written, as far as the store tells
   */
  record ReadDone(long request, List<Stored> documents, int allCheckpoints, LeaseTimes leaseTimes)
      implements FromLayer {
    public ReadDone(long request, List<Stored> documents, int allCheckpoints) {
      this(request, documents, allCheckpoints, LeaseTimes.NONE);
    }

    public ReadDone(long request, List<Stored> documents) {
      this(request, documents, 0);
    }
  }

  /**
   * The read failed, or its session ended.
   *
   * @param unreachable whether the store was out of reach, as opposed to refusing the read
   */
  record ReadFailed(long request, String reason, boolean unreachable) implements FromLayer {
    /** Creates the answer to a read that has lost its connection. */
    public ReadFailed(long request, String reason) {
      this(request, reason, true);
    }
  }

  /** A document of interest was written. Such news may be late or missing. */
  record Changed(Stored stored) implements FromLayer {}

  /** A document of interest was deleted. Such news may be late or missing. */
  record Removed(DocumentKey key) implements FromLayer {}

  /**
   * The answer to {@link Effect.Commit}: the transaction was committed.
   *
   * @param written the document that each {@code Set} and {@code Create} has written, in order
   */
  record Committed(long request, List<Stored> written) implements FromLayer {}

  /** The transaction was not committed, because this document had changed. */
  record Conflicted(long request, DocumentKey key) implements FromLayer {}

  /** The transaction was not committed and never will be: it is too large, or not allowed. */
  record Refused(long request, String reason) implements FromLayer {}

  /** It is not known whether the transaction was committed. It may still be, later. */
  record Uncertain(long request) implements FromLayer {}

  /**
   * An operation returned.
   *
   * @param id the operation's id
   * @param failure null if it succeeded, else the error message
   * @param state what {@link Callback.MigrateTo} returned, in Base64; or null
   * @param agent what an external agent says besides
   */
  record OperationReturned(
      long id, @Nullable String failure, @Nullable String state, AgentResult agent)
      implements Input {
    /** Creates the result of an operation of Java code. */
    public OperationReturned(long id, @Nullable String failure, @Nullable String state) {
      this(id, failure, state, AgentResult.NONE);
    }

    /** Creates the result of an operation that returns no state. */
    public OperationReturned(long id, @Nullable String failure) {
      this(id, failure, null);
    }
  }

  /** An operation was not started, because the lease does not allow it any more. */
  record OperationRefused(long id) implements Input {}

  /**
   * An operation has called {@code System.exit} and will never return. The JVM ends when its
   * shutdown hooks have, this node's among them.
   */
  record OperationExits(long id) implements Input {}

  /** The answer to {@link Effect.AskBegun}. */
  record OperationBegun(long id) implements Input {}

  /** The answer to {@link Effect.AskThreads}. */
  record ThreadsAnswered(long question) implements Input {}

  /**
   * The answer to {@link Effect.Fence}. Only a success says anything about the node. Names the
   * whole call, because ids begin again with each term and an answer may arrive in the next one.
   *
   * @param splitsReboot what {@link io.pacekeeper.api.fencing.FencingDevice#splitsSlowReboot} says
   */
  record Fenced(FencingCall call, FencingResult result, boolean splitsReboot) implements Input {
    /** For a device that reboots only in one call. */
    public Fenced(FencingCall call, FencingResult result) {
      this(call, result, false);
    }
  }

  /**
   * The answer to {@link Effect.Prove}.
   *
   * @param request the id of the request
   * @param done whether the JVM could prove it
   * @param text the proof, or why there is none
   */
  record Proved(String request, boolean done, String text) implements Input {}

  /**
   * A fencing device of this node has failed, or works again.
   *
   * @param problem why it cannot be used; empty if it can
   */
  record DeviceChanged(String device, String problem) implements Input {}

  /** A fencing device that the application registers can report success while a host runs on. */
  record DeviceUnreliable(String device, String reason) implements Input {}

  /** A running service has reported its own failure. */
  record ServiceFailed(String resource, long token, String reason) implements Input {}

  /** The application has given up a running service, so that another node gets a turn. */
  record ServiceReleased(String resource, long token) implements Input {}

  /**
   * A running service has published something, in place of what it had published before under the
   * same right.
   *
   * @param ofPromotion whether that right is a promotion, which may have the token of the start
   */
  record ServicePublished(
      String resource, long token, boolean ofPromotion, SortedMap<String, String> values)
      implements Input {}

  /** News from the activation of a job. */
  sealed interface OfJob extends Input {
    String resource();

    long token();
  }

  /** A job sets its warning in the status. An empty text removes it. */
  record JobWarns(String resource, long token, String text) implements OfJob {}

  /** A job says how many due times are open, even if it has no warning. */
  record JobHasOpenTimes(String resource, long token, long count) implements OfJob {}

  /** A run has ended without success, and is not tried again. */
  record JobFailed(String resource, long token, Instant dueTime, String error, boolean timedOut)
      implements OfJob {}

  /** A job wants to begin a run. Answered by {@code RunPermitted}, unless it stops first. */
  record PermitAsked(String resource, long token, RunLimits.@Nullable Pool pool) implements OfJob {}

  /** A job needs its permit no longer. */
  record PermitReturned(String resource, long token) implements OfJob {}

  /** A job needs a new activation, although it has not failed. It asks until it is stopped. */
  record JobAsksForRestart(String resource, long token) implements OfJob {}

  /** The stop of a job waits for a run. */
  record StopAwaitsRun(String resource, long token, Instant dueTime) implements OfJob {}

  /** The code of this resource keeps checkpoints, until it is removed. Comes before its start. */
  record CheckpointsWanted(String resource) implements Input {}

  /**
   * A running service saves checkpoints. Answered once, by {@code Saved} or {@code NotSaved}.
   *
   * @param ledger replaces that of a job in the same write; null keeps it
   * @param grace what the run in the record of a job asks for
   */
  record Save(
      long id,
      String resource,
      long token,
      Map<String, String> values,
      @Nullable List<String> ledger,
      Duration grace)
      implements Input {}

  /** A running service has set its promotion score. */
  record PromotionScoreSet(String resource, long token, int score) implements Input {}

  /** The application now has code for this resource. */
  record ResourceAdded(ResourceDefinition definition) implements Input {}

  /** The application leaves this job out, because its schedule is {@code -}. */
  record JobTurnedOff(String job) implements Input {}

  /**
   * The application has no code for this resource any more. If it is active here, it is stopped.
   */
  record ResourceRemoved(String resource) implements Input {}

  /**
   * Something now prevents this node from running resources, or does not any more.
   *
   * @param obstacle why it cannot, as a part of a sentence that begins with the node's name and
   *     "is"; null if it can
   */
  record EligibilityChanged(@Nullable String obstacle) implements Input {}

  /**
   * The companion of this node has started or stopped guarding it.
   *
   * @param unguarded why it does not, as a sentence without its end; empty if it does
   */
  record CompanionChanged(String unguarded) implements Input {}

  /**
   * Tells whether this JVM is ended if it is paused past its lease.
   *
   * @param uncovered why it may not be, as a sentence without its end; empty if it is
   */
  record PauseCoverChanged(String uncovered) implements Input {}

  /**
   * The operating system has proved that these earlier JVMs, by their ids in the cluster, have
   * ended.
   */
  record ProcessesEnded(Set<String> processes) implements Input {
    public ProcessesEnded {
      processes = Set.copyOf(processes);
    }
  }

  /** No other node can ever join, so nobody waits for what this one runs. */
  record Standalone() implements Input {}

  /** The application wants the node to leave. */
  record LeaveRequested(String reason) implements Input {}

  /**
   * The answer to {@link Effect.Measure}: percentages, each -1 if it is not known.
   *
   * @param heap how full the heap is
   * @param load the load, where 100 is all that the processors can do
   */
  record Measured(int heap, int load) implements Input {}

  /**
   * The application has set an attribute of its node, which lasts as long as the JVM.
   *
   * @param value the value, or null to remove it
   */
  record AttributeSet(String name, @Nullable String value) implements Input {}

  /** The application wants to locate services that have published nothing, from now on. */
  record LocationsWanted() implements Input {}

  /**
   * The answer to {@link Effect.Decide}.
   *
   * @param transition what the scheduler has decided, or null if it has failed
   * @param failure what it has thrown, or null
   */
  record Decided(
      Effect.Decide request, @Nullable Transition transition, @Nullable Throwable failure)
      implements Input {}

  /** The node listens for its peers. This comes at most once, before the node joins. */
  record PeerPortOpened(PeerEndpoint endpoint) implements Input {}

  /** An authenticated message has arrived. The time of its step must be read after that. */
  record FromPeer(PeerMessage message) implements Input {}

  /**
   * Reports a pause of the JVM, such as a long garbage collection, that has just ended. The
   * controller gets this input before all inputs that arrived during the pause.
   */
  record Paused(Duration length) implements Input {}

  /** Time has passed. */
  record Tick() implements Input {}
}
