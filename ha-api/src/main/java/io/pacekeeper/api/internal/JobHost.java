package io.pacekeeper.api.internal;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.ServiceTimer;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a node does for one activation of a job, beyond what it does for any service. Thread-safe,
 * and no method blocks unless it says so. The defaults are for activations without a node, as in
 * tests of an agent.
 */
public interface JobHost {

  /** An activation of a node. */
  interface Source {
    /** Returns the same host in each call. */
    JobHost jobHost();
  }

  /** The transactions in which the application has used the activation's checkpoints. */
  interface Transactions {
    /** Makes a transaction unable to commit. */
    void fail(Connection transaction);

    /**
     * Ends those that are open, and returns what the others have saved, if that is known in time.
     */
    Optional<Map<String, String>> settle(Duration timeout);
  }

  /**
   * A time in which all nodes had the job turned off.
   *
   * @param until null if it has lasted until this activation
   */
  record TurnedOff(Instant from, @Nullable Instant until) {}

  /** Runs open due times for an administrator. */
  @FunctionalInterface
  interface OpenRuns {
    /**
     * Returns when the job has stored the request, within 15 seconds.
     *
     * @param dueTime null for all that are open
     * @throws HaException if the job refuses it, with a sentence that calls the job "it"
     */
    void request(@Nullable Instant dueTime) throws InterruptedException;
  }

  /** Returns the host of an activation. */
  static JobHost of(Activation activation) {
    return activation instanceof Source source ? source.jobHost() : new JobHost() {};
  }

  /** Returns the name of the node; empty without one. */
  default String node() {
    return "";
  }

  /** Returns the ledger as it was last confirmed. */
  default List<String> ledger() {
    return List.of();
  }

  /**
   * Saves the job's status and its ledger in one write, like {@link Checkpoints#saveAsync}. It does
   * so beside the transactions of the job's runs, too.
   *
   * @param checkpoints those of the activation
   */
  default CompletionStage<Void> save(Checkpoints checkpoints, JobRecord record) {
    return checkpoints.saveAsync(record.checkpoints());
  }

  /** Returns when the job was turned off since its record was last saved, oldest first. */
  default List<TurnedOff> turnedOff() {
    return List.of();
  }

  /** Sets what gets the requests to run open due times. */
  default void onOpenRuns(OpenRuns handler) {}

  /** Sets the job's warning in the status, until its stop. An empty text removes it. */
  default void warn(String text) {}

  /** Sets how many due times are open, which a cleanup may drop. */
  default void hasOpenTimes(long count) {}

  /** Publishes a {@link io.pacekeeper.api.ClusterEvent.JobFailed}. */
  default void runFailed(Instant dueTime, String error, boolean timedOut) {}

  /**
   * Sets what runs when an administrator cleans up while the job has a warning or open due times.
   * It is told whether the cleanup names the job.
   */
  default void onCleanup(Consumer<Boolean> action) {}

  /**
   * Asks for the permit to begin a run, which comes when the job is not paused and the node has
   * room. Ask again only after {@link #returnPermit}.
   *
   * @param given gets the time for which only the room was missing
   */
  default void askPermit(Consumer<Duration> given) {
    given.accept(Duration.ZERO);
  }

  /** Returns whether a pause keeps back the permit that the job has asked for. */
  default boolean isPaused() {
    return false;
  }

  /** See {@link RunLimits#ready}. */
  default CompletionStage<Boolean> ready() {
    return RunLimits.NONE.ready();
  }

  /** Returns whether, as of the last permit, a move of the job may restart other resources. */
  default boolean isTied() {
    return false;
  }

  /** Returns when the store last went back, as of the last permit; null if it never did. */
  default @Nullable Instant restoredAt() {
    return null;
  }

  /**
   * Like {@link #restoredAt}, but without the times when the whole database went back with the
   * store, as on a new timeline. Only after the others may the application's tables have stayed.
   */
  default @Nullable Instant restoredApartAt() {
    return restoredAt();
  }

  /**
   * Returns, as of the last permit, for how long at least the leases have been over that the store
   * lost when it went back. Null if no run of that time can go on.
   */
  default @Nullable Duration sinceLostLeases() {
    return null;
  }

  /**
   * Returns, as of the last permit, when an administrator ended the waits for that loss, or null.
   */
  default @Nullable Instant waitsEndedAt() {
    return null;
  }

  /** Returns how long the start has waited for the end of an earlier run. */
  default Duration waitedForRun() {
    return Duration.ZERO;
  }

  /** Returns how long the run may go on in its grace, if the lease is not renewed. */
  default Duration untilGraceInterrupts() {
    return Duration.ZERO;
  }

  /**
   * Blocks briefly, and returns whether the companion knows of the permit, or need not. A run must
   * not begin before that.
   */
  default boolean awaitWatchdog() throws InterruptedException {
    return true;
  }

  /**
   * Promises that the job does no work until its next permit. That leaves the room to another job,
   * and the end of the lease no longer halts the JVM for this one.
   */
  default void returnPermit() {}

  /**
   * Begins a run on a thread that has no thread locals of other work.
   *
   * @param timer that of the activation
   */
  default Future<?> begin(ServiceTimer timer, Runnable run) {
    return timer.schedule(Duration.ZERO, run);
  }

  /**
   * Makes the calling thread part of the work of the service in the job's class, if there is one. A
   * stop or demotion of that service then waits for {@link #leaveService}.
   *
   * @param interrupt is called when that stop or demotion begins, and blocks for at most a second
   * @return false if it has already begun, so that the run must not
   */
  default boolean enterService(Runnable interrupt) {
    return true;
  }

  /** Says that the calling thread has returned from the job's method. */
  default void leaveService() {}

  /** Tells the observers of the node that a run begins on this thread. */
  default NodeObserver.Running runBegins() {
    return (outcome, thrown) -> {};
  }

  /**
   * Says that the stop waits for the run of this due time, so that its timeout is no failure while
   * the node can afford to wait.
   */
  default void stopAwaitsRun(Instant dueTime) {}

  /**
   * Asks for a stop and a new start, which is no failure. The node drops the request if the cluster
   * may not stop the job now.
   */
  default void restart() {}

  /** Returns the transactions, whose methods block. */
  default Transactions transactions() {
    throw new IllegalStateException("exactlyOnce needs a cluster in the application's database");
  }

  /** Returns the checkpoints that the node itself has saved, if transactions can save others. */
  default Optional<Map<String, String>> confirmed() {
    return Optional.empty();
  }
}
