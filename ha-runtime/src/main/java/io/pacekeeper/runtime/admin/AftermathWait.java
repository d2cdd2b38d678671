package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.RunWatch;
import io.pacekeeper.core.admin.Aftermath;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a change has left behind, once its {@link Ending} is decided. Nothing that happens
 * here changes that verdict.
 */
record AftermathWait(ChangeViews views, Waiting waiting, Requester caller, DeadlockGuard guard) {
  /** The limit keeps a slow dependent or a crash loop from delaying the outcome for long. */
  private static final Duration MAX_SETTLING = Duration.ofSeconds(10);

  /** Returns the reader of the jobs' records, or null without {@code ha-jobs}. */
  static RunWatch.@Nullable Provider runs() {
    return ServiceLoader.load(RunWatch.Provider.class, RunWatch.class.getClassLoader())
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the last words of a change.
   *
   * @param timeLeft how much longer the caller wants to wait
   */
  List<String> lines(Aftermath aftermath, Ending ending, Duration timeLeft) {
    try {
      if (timeLeft.isPositive()) {
        settle(aftermath, ending, timeLeft);
      }
      Set<String> jobs = aftermath.stoppedJobs();
      if (jobs.isEmpty()) {
        return aftermath.lines(ending, null, caller.zone());
      }
      aftermath.see(views.readWithCheckpointsOf(jobs));
      return aftermath.lines(ending, runs(), caller.zone());
    } catch (HaException noStore) {
      return List.of("the cluster cannot be read, so it is not known what was interrupted");
    }
  }

  private void settle(Aftermath aftermath, Ending ending, Duration timeLeft) {
    // The cluster may be waiting for the caller's own operation.
    Duration limit =
        guard.operations().current() == null
            ? Collections.min(List.of(MAX_SETTLING, timeLeft))
            : Duration.ZERO;
    Polling polling = new Polling(waiting);
    if (ending != Ending.DONE) {
      aftermath.see(views.read()); // The last view may be from before an undo.
    }
    try {
      while (polling.elapsed().compareTo(limit) < 0 && !aftermath.isSettled()) {
        ClusterView last = aftermath.lastView();
        polling.pause(() -> guard.check(last, Verb.saying()));
        aftermath.see(views.read());
      }
    } catch (DeadlockGuard.WaitEnded _) {
      // A stop may be waiting for this thread, so report how far things have come.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
