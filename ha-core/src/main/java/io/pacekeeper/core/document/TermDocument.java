package io.pacekeeper.core.document;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Which node is DC. Every write of the DC checks the version of this document and of its own {@link
 * ElectedDocument}.
 *
 * @param term counts elections, from 1; only grows
 * @param node the DC
 * @param incarnation the DC's incarnation
 * @param restored when the store last went back to an earlier state, or null
 */
public record TermDocument(
    long term, String node, String incarnation, @Nullable StoreRollback restored)
    implements Document {
  /** The largest term, so that a fencing token holds it. */
  public static final long MAX_TERM = Integer.MAX_VALUE;

  private static final String NOBODY = "none";

  public TermDocument {
    requireTerm(term);
  }

  /** Creates the term of a store that never went back. */
  public TermDocument(long term, String node, String incarnation) {
    this(term, node, incarnation, null);
  }

  /** Returns the term that records a loss. It names no incarnation, so it deposes the DC. */
  public static TermDocument ofNobody(String node, StoreRollback rollback) {
    return new TermDocument(rollback.term(), node, NOBODY, rollback);
  }

  /** Returns whether a loss was recorded, and no DC has been elected since. */
  public boolean isOfNobody() {
    return incarnation.equals(NOBODY);
  }

  /** Returns the term that replaces this one in a store that went back. */
  public TermDocument marked(StoreRollback rollback) {
    return new TermDocument(rollback.term(), node, incarnation, rollback);
  }

  /** Returns the same term with another count of the jobs' wait, if it has a mark. */
  public TermDocument withJobsWaited(Duration time) {
    return restored == null
        ? this
        : new TermDocument(term, node, incarnation, restored.withJobsWaited(time));
  }

  /** Returns whether the two differ at most in that count, which a DC raises within its term. */
  public boolean isSameTerm(@Nullable TermDocument other) {
    return other != null
        && withJobsWaited(Duration.ZERO).equals(other.withJobsWaited(Duration.ZERO));
  }

  /** Returns how long a candidate must have known this term before it may be elected. */
  public Duration hold() {
    return restored != null && restored.term() == term ? restored.hold() : Duration.ZERO;
  }

  static void requireTerm(long term) {
    if (term < 1 || term > MAX_TERM) {
      throw new IllegalArgumentException("a term is between 1 and " + MAX_TERM + ", not " + term);
    }
  }
}
