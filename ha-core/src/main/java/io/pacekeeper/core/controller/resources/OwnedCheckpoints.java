package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.CheckpointRefusedException.Reason;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.internal.JobHost.TurnedOff;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.JobStatusKey;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The checkpoints of one activation, from the order of its start until it has stopped. */
final class OwnedCheckpoints {
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long NANOS_PER_SAVE = Duration.ofMillis(100).toNanos();
  private static final int BURST = 100;

  /** How many requests may fail before the start does. */
  private static final int MAX_FAILURES = 50;

  /** A save that has no answer yet, with all that is stored after it. */
  private record Save(
      long id,
      Map<String, String> values,
      List<String> ledger,
      @Nullable Grace grace,
      long askedNanos) {}

  final LocalResource service;
  final long token;
  final DocumentKey key;

  /** Whether a promotion owns them, and not a start. */
  final boolean ofPromotion;

  private final Outbox out;
  private final Deque<Save> saves = new ArrayDeque<>();

  /** How many of the oldest saves are in the write that is under way. */
  private int sent;

  /** How many of the oldest saves were in a write without a clear answer. */
  private int doubtful;

  private Map<String, String> values = Map.of();
  private List<String> ledger = List.of();
  private @Nullable Grace grace;

  /** The longest grace that a write stores; null while the node stays. */
  private @Nullable Duration graceLimit;

  /** Whether the store has refused the last write, so that only a save is a reason for another. */
  private boolean wasRefused;

  private @Nullable Instant savedAt;

  /** The take-over keeps it, and the first save drops it. */
  private List<TurnedOff> turnedOff = List.of();

  private int instances;

  /** The document as it was last read or written; null if it is absent or was never read. */
  private @Nullable Stored stored;

  private boolean read;
  private boolean taken;
  private boolean lacksRoom;

  /** Whether what was read must not be taken over, because an earlier run may go on. */
  private boolean awaitsRun;

  private @Nullable Long awaitsSinceNanos;
  private Duration waited = Duration.ZERO;

  private int failures;

  /** Why this activation cannot have them, or null. */
  private @Nullable String problem;

  /** When the saves so far would be over at the highest steady rate. */
  private long paidUntilNanos;

  OwnedCheckpoints(LocalResource service, long token, boolean ofPromotion, Outbox out, Moment now) {
    this.service = service;
    this.token = token;
    this.key = DocumentKey.checkpoints(service.id);
    this.ofPromotion = ofPromotion;
    this.out = out;
    this.paidUntilNanos = now.nanos();
  }

  /** Returns the token of the activation that runs, or else of one that is ordered; 0 for none. */
  static long owner(LocalResource service, boolean promotion) {
    if (promotion ? service.isPromoted() : service.isPossiblyActive()) {
      return promotion ? service.promotion.token() : service.token();
    }
    OrderedAction ordered = promotion ? service.orders.promote() : service.orders.start();
    return ordered == null ? 0 : ordered.token();
  }

  boolean isCurrent() {
    return owner(service, ofPromotion) == token;
  }

  /** Returns whether the activation has to wait. */
  boolean isBeingTaken() {
    return !taken && problem == null;
  }

  boolean hasWork() {
    return isBeingTaken() || !saves.isEmpty() || hasGraceToShorten();
  }

  /** Has no longer grace stored from now on, even if the job saves nothing. */
  void limitGrace(Duration limit) {
    graceLimit = limit;
  }

  private boolean hasGraceToShorten() {
    CheckpointsDocument found = stored == null ? null : stored.as(CheckpointsDocument.class);
    Grace known = found == null ? null : found.grace();
    return problem == null && !wasRefused && !Objects.equals(known, limited(known));
  }

  private @Nullable Grace limited(@Nullable Grace wanted) {
    return wanted == null || graceLimit == null || wanted.length().compareTo(graceLimit) <= 0
        ? wanted
        : new Grace(wanted.node(), wanted.incarnation(), graceLimit);
  }

  /** Returns the due time of the job's run, or null if it is in none. */
  @Nullable String dueTimeOfRun() {
    return taken && JobRecord.hasRunIn(newest()) ? JobStatusKey.DUE.in(newest()) : null;
  }

  boolean wantsRead() {
    return hasWork() && problem == null && !read;
  }

  boolean wantsWrite() {
    return hasWork() && problem == null && read && !awaitsRun;
  }

  /** Returns the grace in what was read before the take-over, or null. */
  @Nullable Grace graceOfPredecessor() {
    CheckpointsDocument found = stored == null ? null : stored.as(CheckpointsDocument.class);
    return found == null || !isBeingTaken() ? null : found.grace();
  }

  long tokenOfPredecessor() {
    return Objects.requireNonNull(Objects.requireNonNull(stored).as(CheckpointsDocument.class))
        .token();
  }

  /** The take-over waits until the next read. */
  void awaitRun(long sinceNanos) {
    awaitsRun = true;
    awaitsSinceNanos = sinceNanos;
  }

  void readAgain() {
    read = false;
  }

  /** The cluster has too many documents to create this one, so it is read again. */
  void awaitRoom() {
    lacksRoom = true;
    read = false;
  }

  boolean lacksRoom() {
    return lacksRoom && !taken;
  }

  /** Returns what the activation begins with. */
  Effect.CheckpointsTaken handOver() {
    return new Effect.CheckpointsTaken(service.id, values, problem, ledger, turnedOff, waited);
  }

  /**
   * Takes in a save.
   *
   * @param granted the grace that the record of a job gets, or null
   */
  void save(Input.Save save, @Nullable Grace granted, Moment now) {
    Map<String, String> after = CheckpointsDocument.changed(newest(), save.values());
    List<String> lines = save.ledger();
    String excess = CheckpointsDocument.excess(after);
    if (excess == null && lines != null) {
      excess = CheckpointsDocument.excess(lines);
    }
    long debt = Math.max(0, paidUntilNanos - now.nanos()) + NANOS_PER_SAVE;
    if (problem != null) {
      out.add(new Effect.NotSaved(save.id(), Reason.ENDED, problem));
    } else if (excess != null) {
      out.add(new Effect.NotSaved(save.id(), Reason.TOO_LARGE, excess));
    } else if (debt > BURST * NANOS_PER_SAVE) {
      out.add(
          new Effect.NotSaved(
              save.id(), Reason.TOO_OFTEN, "the limit is 10 saves a second: save less often"));
    } else {
      paidUntilNanos = now.nanos() + debt;
      saves.add(
          lines == null
              ? new Save(save.id(), after, newestLedger(), newestGrace(), now.nanos())
              : new Save(save.id(), after, lines, granted, now.nanos()));
    }
  }

  /** Returns the values with all saves that wait. */
  private Map<String, String> newest() {
    return saves.isEmpty() ? values : saves.getLast().values();
  }

  private List<String> newestLedger() {
    return saves.isEmpty() ? ledger : saves.getLast().ledger();
  }

  /** Returns the grace of the next write, or null. */
  @Nullable Grace newestGrace() {
    return limited(saves.isEmpty() ? grace : saves.getLast().grace());
  }

  /** Returns the size of the next write. */
  long bytes() {
    return CheckpointsDocument.bytes(newest()) + CheckpointsDocument.bytes(newestLedger());
  }

  /**
   * Takes in a read. It may be outdated, because the next write compares its version.
   *
   * @return why a running activation has lost its checkpoints, or null
   */
  @Nullable String read(@Nullable Stored found, Moment now) {
    CheckpointsDocument document = found == null ? null : found.as(CheckpointsDocument.class);
    if (found != null && document == null) {
      end(
          "%s cannot be read: repair it or, if its work may be done again, disable it and run pk checkpoint reset %s (%s)"
              .formatted(key, service.id, found.problem()));
    } else if (document != null && document.token() > token) {
      end("%s belongs to a newer activation, with the token %s".formatted(key, document.token()));
    } else if (taken && (document == null || document.token() != token)) {
      end(key + " was deleted or replaced while the service was active");
    } else {
      stored = found;
      read = true;
      awaitsRun = false;
      if (!taken) {
        waited =
            awaitsSinceNanos == null
                ? Duration.ZERO
                : Duration.ofNanos(now.nanos() - awaitsSinceNanos);
        values = document == null ? Map.of() : document.values();
        ledger = document == null ? List.of() : document.ledger();
        savedAt = document == null ? null : document.savedAt();
        turnedOff = document == null ? List.of() : document.turnedOffUntil(now.wall());
      }
    }
    return taken ? problem : null;
  }

  /**
   * Returns the write that takes the checkpoints, or that stores all saves that wait.
   *
   * @param inForce how many numbered instances the service has; 0 or less if that is not known
   */
  Transaction.Step write(int inForce, Moment now) {
    instances = inForce > 0 ? inForce : instances;
    sent = saves.size();
    return Transaction.write(
        key,
        stored,
        new CheckpointsDocument(
            token,
            newest(),
            taken ? now.wall() : savedAt,
            null,
            instances,
            newestLedger(),
            taken ? List.of() : turnedOff,
            newestGrace()));
  }

  void committed(Stored written) {
    stored = written;
    taken = true;
    wasRefused = false;
    doubtful = 0;
    for (; sent > 0; sent--) {
      Save save = saves.remove();
      values = save.values();
      ledger = save.ledger();
      grace = save.grace();
      out.add(new Effect.Saved(save.id(), values));
    }
  }

  /** The write will be repeated after a read. That is safe, because it replaces all values. */
  void notCommitted(boolean uncertain) {
    doubtful = uncertain ? sent : doubtful;
    sent = 0;
    read = false;
  }

  /** A request has failed although the node is connected. */
  void failed(String why) {
    if (!taken && ++failures >= MAX_FAILURES) {
      refused(why);
    }
  }

  /** The store does not accept this document. */
  void refused(String why) {
    if (taken) {
      wasRefused = true;
      giveUp(Reason.UNAVAILABLE, why);
    } else {
      end(key + " cannot be taken over: " + why);
    }
  }

  /** Nothing more is sent. A write that is under way still gets its answer. */
  void end(String why) {
    problem = problem == null ? why : problem;
  }

  /** Answers the saves that cannot be confirmed any more, or not in time. */
  void expire(Moment now) {
    if (problem != null && sent == 0) {
      giveUp(Reason.ENDED, problem);
    } else if (!saves.isEmpty() && now.nanos() - deadlineNanos() >= 0) {
      giveUp(Reason.UNAVAILABLE, "the cluster's store has not confirmed them in time");
    }
  }

  /** Answers all saves that wait, because each builds on the one before. */
  void giveUp(Reason reason, String why) {
    for (int unsure = Math.max(sent, doubtful); !saves.isEmpty(); unsure--) {
      out.add(new Effect.NotSaved(saves.remove().id(), unsure > 0 ? null : reason, why));
    }
    sent = 0;
    doubtful = 0;
  }

  /**
   * A save takes at most half of the time that an operation has left: a late stop halts the JVM.
   */
  long deadlineNanos() {
    if (saves.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long asked = saves.getFirst().askedNanos();
    LocalResource.Call call = service.call();
    if (call == null || call.operation() == Operation.MONITOR || service.isProlonged()) {
      return asked + TIMEOUT_NANOS;
    }
    long from = asked - call.begunNanos() > 0 ? asked : call.begunNanos();
    return WakeTimes.earlier(asked + TIMEOUT_NANOS, from + (call.deadlineNanos() - from) / 2);
  }
}
