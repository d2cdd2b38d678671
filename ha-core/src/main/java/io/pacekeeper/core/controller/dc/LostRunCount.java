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
 *
 * <p>In a cluster with jobs, the DC writes the field {@code jobsWaited} every 30 s for twelve
 * minutes: the longest wait, and the minute in which a run is still on time. That transaction
 * writes {@code dc/term}, whose version the DC's other transactions only compare, so the DC then
 * stores its succession plans again. No other node may write the field, because that would fail the
 * DC's transactions and leave its plans invalid. Versions that differ only in this field count as
 * the same term, or each update would look like an election.
 *
 * <p>{@code pk token raise --confirm-stopped} ends the waits with a new mark. Its time is the last
 * due time that the old mark withholds, because the current time would withhold the very run that
 * the command should release. The field {@code waitsEnded} says when the command ran, or a job with
 * {@code catchUp = 0} that starts later would skip its run as too late.
 *
 * <p>Both fields repeat the time and the term of their mark, and readers ignore them if those
 * differ. A node of 0.6.0 keeps unknown fields when it marks a later loss. A job would otherwise
 * count the old wait for the new loss, and begin a run while a lost run still goes on.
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

  /** See {@link io.pacekeeper.api.internal.JobHost#sinceLostLeases}. */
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
