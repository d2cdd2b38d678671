package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.RestoreMark;
import io.pacekeeper.core.document.TermDocument;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Counts for how long jobs have waited for the runs that the store has lost. The DC notes that in
 * the {@link RestoreMark}, so that the next JVM goes on from there. The count begins with a read,
 * so it never runs ahead.
 */
public final class LostRunCount {
  /** Each note voids the succession plans for a moment. */
  private static final Duration NOTE_EVERY = Duration.ofSeconds(30);

  private final ClusterDocuments documents;

  /** The last mark whose hold this node has seen to be over, and since when. */
  private @Nullable RestoreMark over;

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
    RestoreMark mark = term.restored();
    if (mark != null) {
      long since = now.nanos() - mark.jobsWaited().toNanos();
      if (over == null || !over.withJobsWaited(mark.jobsWaited()).equals(mark)) {
        overNanos = since;
        notedNanos = now.nanos();
      } else if (since - overNanos < 0) {
        overNanos = since;
      }
    }
    over = mark;
  }

  /** See {@link io.pacekeeper.api.JobHost#sinceLostLeases}. */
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
