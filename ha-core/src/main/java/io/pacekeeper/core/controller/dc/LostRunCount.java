package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.TermDocument;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long jobs have waited since the store was restored from a backup. After a restore,
 * jobs must wait for a while, because a run whose record was lost may still be going on. This class
 * counts only from when this node has read the {@link StoreRollback}, so it never overstates the
 * wait.
 *
 * <p>While jobs may be waiting, the DC saves the elapsed time in that mark every 30 s, so that a
 * restarted JVM does not begin the wait anew. The mark is part of {@code dc/term}, which has two
 * consequences:
 *
 * <ul>
 *   <li>Only the DC may save the time. Each of the DC's transactions checks the version of {@code
 *       dc/term}, and would fail after a write by another node.
 *   <li>Each save invalidates the failovers that the DC has planned in advance.
 * </ul>
 */
public final class LostRunCount {
  /** Each note voids the succession plans for a moment. */
  private static final Duration NOTE_EVERY = Duration.ofSeconds(30);

  private final ClusterDocuments documents;

  /** The last mark whose hold this node has seen to be over, and since when. */
  private @Nullable StoreRollback over;

  private long overNanos;
  private long notedNanos;

  public LostRunCount(ClusterDocuments documents) {
    this.documents = documents;
  }

  /** Takes in the term. Call it in each step, before the other methods. */
  public void follow(Moment now) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null || !term.hold().isZero()) {
      return;
    }
    StoreRollback rollback = term.restored();
    if (rollback != null) {
      long since = now.nanos() - rollback.jobsWaited().toNanos();
      if (over == null || !over.withJobsWaited(rollback.jobsWaited()).equals(rollback)) {
        overNanos = since;
        notedNanos = now.nanos();
      } else if (since - overNanos < 0) {
        overNanos = since;
      }
    }
    over = rollback;
  }

  /**
   * A restore can erase leases from the store, and jobs then wait for the runs that began under
   * those leases. Returns how long ago those leases have ended at least, or null if jobs need not
   * wait. See {@link io.pacekeeper.api.internal.JobHost#sinceLostLeases}.
   */
  public @Nullable Duration sinceLostLeases(Moment now) {
    return over == null ? null : over.withJobsWaited(counted(now)).sinceLostLeases(now.wall());
  }

  /** Returns the count if it is time to note it, or else null. A note that fails is not missed. */
  @Nullable Duration takeNote(Moment now) {
    if (over == null
        || now.nanos() - notedNanos < NOTE_EVERY.toNanos()
        || over.sinceLostLeases(now.wall()) == null) {
      return null;
    }
    notedNanos = now.nanos();
    boolean hasJobs =
        documents.effective().definitions().values().stream().anyMatch(one -> one.handling().job());
    return hasJobs ? counted(now) : null;
  }

  private Duration counted(Moment now) {
    return Duration.ofNanos(now.nanos() - overNanos);
  }
}
