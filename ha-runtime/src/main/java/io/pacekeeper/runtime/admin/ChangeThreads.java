package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.admin.Change;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** The threads of changes that no caller waits for. */
final class ChangeThreads {
  /** Each has a session, and by default a ZooKeeper server allows 60 for each host. */
  private static final int LIMIT = 32;

  private static final Semaphore FREE = new Semaphore(LIMIT);

  private ChangeThreads() {}

  static void start(Runnable work) {
    Thread.ofPlatform().name("ha-change").daemon().start(work);
  }

  /**
   * Begins a change.
   *
   * @throws ChangeRefusedException if too many are under way, or there is no thread
   */
  static CompletionStage<Change.Outcome> run(
      Administration.Connections connections, Function<StoreConnection, Change.Outcome> change) {
    if (!FREE.tryAcquire()) {
      throw new ChangeRefusedException(
          ChangeRefusedException.Reason.NOT_POSSIBLE,
          "this JVM has %s changes under way; wait until one has ended".formatted(LIMIT));
    }
    CompletableFuture<Change.Outcome> outcome = new CompletableFuture<>();
    try {
      connections.fork(own -> {
        try {
          outcome.complete(useAndFree(own, change));
        } catch (RuntimeException | Error e) {
          outcome.completeExceptionally(e);
        }
      });
    } catch (OutOfMemoryError noThread) {
      FREE.release();
      throw new ChangeRefusedException(
          ChangeRefusedException.Reason.NOT_POSSIBLE,
          "this JVM cannot start a thread for the change; check its limits of threads and memory");
    }
    return outcome;
  }

  /** Frees the place before the stage completes, because that may begin the next change. */
  private static Change.Outcome useAndFree(
      Administration.Connections connections, Function<StoreConnection, Change.Outcome> change) {
    try {
      return connections.use(change);
    } finally {
      FREE.release();
    }
  }
}
