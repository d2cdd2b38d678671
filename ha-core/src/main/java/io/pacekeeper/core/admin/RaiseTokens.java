package io.pacekeeper.core.admin;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Raises the base of fencing tokens: every new token is larger. A token begins with the term of the
 * DC, and the next term is above the stored one. It also sets the {@link StoreRollback}.
 *
 * <p>The base is raised by writing an unused term with compare-and-set. From then on the DC cannot
 * write, because all its writes check the term. It notices that the term has changed, and runs for
 * election in a higher one.
 *
 * @param above a token that all later ones must exceed, or null to go by the date
 * @param stopped whether the caller confirms that no node is active by a lost lease
 */
public record RaiseTokens(String cluster, @Nullable OrderNumber above, boolean stopped)
    implements Verb {
  /** The number of terms that must remain, so that a mistyped token cannot use them up. */
  private static final long MIN_TOKENS_LEFT = 1_000_000;

  private static final long MAX_NUMBER = 0xFFFF_FFFFL;

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    Stored stored = ClusterLookup.stored(view, DocumentKey.TERM);
    if (stored == null) {
      throw Refusals.notPossible(
          "cluster " + cluster + " never had a DC, so it has no tokens yet; start a node first");
    }
    TermDocument before = stored.as(TermDocument.class);
    if (before == null) {
      throw Refusals.notPossible(
          "nothing was raised: cannot read dc/term: %s; the next election replaces it"
              .formatted(stored.problem()));
    }
    StoreRollback last = before.restored();
    boolean lostRuns = last != null && last.sinceLostLeases(view.now()) != null;
    boolean wiped = last != null && last.warningOfWipe(view.now()) != null;
    // The procedure for a restore confirms after the raise, whether or not the store has a wait.
    boolean unconfirmed =
        last != null && last.term() == before.term() && last.waitsEndedAt() == null;
    if (stopped && before.hold().isZero() && !lostRuns && !wiped && !unconfirmed) {
      throw Refusals.notPossible(
          "nothing was raised: the cluster waits for no lost lease, so leave out --confirm-stopped");
    }
    long wanted =
        above == null
            ? StoreRollback.termAbove(before.term(), view.now())
            : base(above, before.term());
    requireRoom(wanted);
    TermDocument after =
        before.marked(
            stopped && last != null
                ? last.withoutWaits(wanted, view.now())
                : new StoreRollback(
                    view.now(), wanted, before.hold(), null, lostRuns && before.hold().isZero()));
    OrderNumber base = new OrderNumber(wanted, MAX_NUMBER);
    return Plan.writing(
            List.of(Transaction.write(DocumentKey.TERM, stored, after)),
            List.of("every new token is larger than " + base.token() + " (" + base + ")"))
        .then((later, by) -> smaller(later, base));
  }

  private static Plan smaller(ClusterView view, OrderNumber base) {
    String active =
        new TreeMap<>(view.observed().activities())
            .entrySet().stream()
                .flatMap(resource ->
                    resource.getValue().stream()
                        .filter(place -> place.confirmed() && place.fencingToken() <= base.token())
                        .map(place -> resource.getKey() + " on " + place.node()))
                .collect(Collectors.joining(", "));
    return active.isEmpty()
        ? Plan.saying()
        : Plan.saying(
            "if these resources still run, they keep their smaller token until they are restarted: "
                + active);
  }

  private static long base(OrderNumber above, long term) {
    if (above.term() < term) {
      throw Refusals.notPossible(
          "nothing to raise: the term is "
              + term
              + ", so every new token is already larger than "
              + above.token()
              + " ("
              + above
              + ")");
    }
    return Math.max(above.term(), term + 1);
  }

  private static void requireRoom(long base) {
    if (base > TermDocument.MAX_TERM - MIN_TOKENS_LEFT) {
      throw Refusals.notPossible(
          "a base of term "
              + base
              + " leaves fewer than "
              + MIN_TOKENS_LEFT
              + " terms for future elections; nothing was raised");
    }
  }
}
