package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.runtime.lease.OperationWatchdog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes news between the activation of a job and the controller. */
final class HostedJob implements JobHost {
  private final String node;
  private final String id;
  private final long token;
  private final OperationWatchdog watchdog;
  private final TaskThreads threads;
  private final Observers observers;
  private final NodeCheckpoints.@Nullable Handle saved;
  private final @Nullable TransactionCheckpoints transactions;
  private final Consumer<? super Input> mailbox;
  private volatile @Nullable Consumer<Boolean> cleanup;
  private volatile @Nullable OpenRuns openRuns;
  private volatile @Nullable Consumer<Duration> asking;
  private volatile @Nullable OwnRuns service;
  private volatile boolean needsThread;
  private volatile boolean paused;
  private volatile boolean tied;
  private volatile @Nullable Instant restoredAt;
  private volatile @Nullable Instant restoredApartAt;
  private volatile @Nullable Duration sinceLostLeases;
  private volatile @Nullable Instant waitsEndedAt;
  private volatile long goesOnNanos;

  HostedJob(
      String node,
      String id,
      long token,
      OperationWatchdog watchdog,
      TaskThreads threads,
      Observers observers,
      NodeCheckpoints.@Nullable Handle saved,
      Consumer<? super Input> mailbox) {
    this.node = node;
    this.id = id;
    this.token = token;
    this.watchdog = watchdog;
    this.threads = threads;
    this.observers = observers;
    this.saved = saved;
    this.transactions = saved == null ? null : saved.transactions;
    this.mailbox = mailbox;
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public List<String> ledger() {
    return saved == null ? List.of() : saved.ledger();
  }

  @Override
  public CompletionStage<Void> save(Checkpoints checkpoints, JobRecord record) {
    // Once for each permit, because a save that fails is repeated.
    if (needsThread
        && JobRecord.hasRunIn(record.checkpoints())
        && threads.timer() instanceof SystemTimer real) {
      needsThread = false;
      real.runs().prepare();
    }
    return saved == null ? JobHost.super.save(checkpoints, record) : saved.saveRecord(record);
  }

  @Override
  public List<TurnedOff> turnedOff() {
    return saved == null ? List.of() : saved.turnedOff();
  }

  @Override
  public void hasOpenTimes(long count) {
    mailbox.accept(new Input.JobHasOpenTimes(id, token, count));
  }

  @Override
  public void runFailed(Instant dueTime, String error, boolean timedOut) {
    mailbox.accept(new Input.JobFailed(id, token, dueTime, error, timedOut));
  }

  @Override
  public void warn(String text) {
    mailbox.accept(new Input.JobWarns(id, token, text));
  }

  @Override
  public void onCleanup(Consumer<Boolean> action) {
    cleanup = action;
  }

  @Override
  public void onOpenRuns(OpenRuns handler) {
    openRuns = handler;
  }

  /** Passes on the request of an administrator. See {@link OpenRuns#request}. */
  void runOpen(@Nullable Instant dueTime) throws InterruptedException {
    OpenRuns handler = openRuns;
    if (handler == null) {
      throw new HaException("it has no due times: name a job");
    }
    handler.request(dueTime);
  }

  @Override
  public void askPermit(Consumer<Duration> given) {
    asking = given;
    mailbox.accept(new Input.PermitAsked(id, token, observers.limits().poolOf(id)));
  }

  @Override
  public CompletionStage<Boolean> ready() {
    return observers.limits().ready();
  }

  @Override
  public boolean isPaused() {
    return paused;
  }

  @Override
  public boolean isTied() {
    return tied;
  }

  @Override
  public @Nullable Instant restoredAt() {
    return restoredAt;
  }

  @Override
  public @Nullable Instant restoredApartAt() {
    return restoredApartAt;
  }

  @Override
  public @Nullable Duration sinceLostLeases() {
    return sinceLostLeases;
  }

  @Override
  public @Nullable Instant waitsEndedAt() {
    return waitsEndedAt;
  }

  @Override
  public Duration waitedForRun() {
    return saved == null ? Duration.ZERO : saved.waited();
  }

  @Override
  public Duration untilGraceInterrupts() {
    long beyond = goesOnNanos;
    long left = beyond + watchdog.remainingNanos();
    return beyond == 0 || left <= 0 || watchdog.isOver() ? Duration.ZERO : Duration.ofNanos(left);
  }

  @Override
  public boolean awaitWatchdog() throws InterruptedException {
    return watchdog.awaitOuterWatchdogForRun();
  }

  @Override
  public void returnPermit() {
    mailbox.accept(new Input.PermitReturned(id, token));
  }

  @Override
  public Future<?> begin(ServiceTimer timer, Runnable run) {
    return timer instanceof SystemTimer real
        ? real.runs().submit(run)
        : JobHost.super.begin(timer, run);
  }

  /** Sets the activation of the service for which the next run is permitted; null for none. */
  void runsFor(@Nullable OwnRuns runs) {
    service = runs;
  }

  @Override
  public boolean enterService(Runnable interrupt) {
    OwnRuns runs = service;
    return runs == null || runs.enter(interrupt);
  }

  @Override
  public void leaveService() {
    OwnRuns runs = service;
    if (runs != null) {
      runs.leave();
    }
  }

  @Override
  public NodeObserver.Running runBegins() {
    return observers.runBegins(id);
  }

  @Override
  public void stopAwaitsRun(Instant dueTime) {
    mailbox.accept(new Input.StopAwaitsRun(id, token, dueTime));
  }

  @Override
  public void restart() {
    mailbox.accept(new Input.JobAsksForRestart(id, token));
  }

  @Override
  public Transactions transactions() {
    return transactions == null ? JobHost.super.transactions() : transactions;
  }

  @Override
  public Optional<Map<String, String>> confirmed() {
    return Optional.ofNullable(transactions).map(TransactionCheckpoints::confirmed);
  }

  /** Called on the loop, which must not wait for the job's lock. */
  void tell(Effect.ToJob news) {
    Consumer<Boolean> action = cleanup;
    Consumer<Duration> given = asking;
    switch (news) {
      case Effect.JobCleanedUp cleaned -> {
        if (action != null) {
          threads.execute(() -> action.accept(cleaned.named()));
        }
      }
      case Effect.RunPermitted permit -> {
        if (given != null) {
          needsThread = true;
          tied = permit.tied();
          restoredAt = permit.restoredAt();
          restoredApartAt = permit.restoredApartAt();
          sinceLostLeases = permit.sinceLostLeases();
          waitsEndedAt = permit.waitsEndedAt();
          threads.execute(() -> given.accept(permit.waited()));
        }
      }
      case Effect.JobPaused pause -> paused = pause.paused();
      case Effect.RunGoesOn run -> goesOnNanos = run.length().toNanos();
    }
  }
}
