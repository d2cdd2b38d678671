package io.pacekeeper.cli.fence;

import static io.pacekeeper.store.ClusterClient.MAX_ATTEMPTS;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The base of fencing tokens: every new token is larger. A token begins with the term of the DC,
 * and the next term is above the stored one.
 *
 * <p>The base is raised by writing an unused term with compare-and-set. From then on the DC cannot
 * write, because all its writes check the term. It notices that the term has changed, and runs for
 * election in a higher one.
 */
final class TokenBase {
  /**
   * The default number of terms to add. It must cover the elections since a backup, and allows for
   * one each second for eleven days.
   */
  static final long DEFAULT_TERMS = 1_000_000;

  /** The number of terms that must remain, so that a mistyped token cannot use them up. */
  private static final long MIN_TOKENS_LEFT = 1_000_000;

  private static final long MAX_NUMBER = 0xFFFF_FFFFL;

  private final ClusterClient client;

  TokenBase(ClusterClient client) {
    this.client = client;
  }

  /**
   * Raises the base.
   *
   * @param above a token that all later ones must exceed, or null to add {@link #DEFAULT_TERMS}
   * @return the new base
   * @throws HaException if new tokens are already larger, or no term was ever stored
   */
  OrderNumber raise(@Nullable OrderNumber above) {
    long wanted = -1;
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Stored stored = stored();
      TermDocument before = stored.as(TermDocument.class);
      if (before == null) {
        throw new HaException(
            "nothing was raised: cannot read dc/term: "
                + stored.problem()
                + "; the next election replaces it");
      }
      if (wanted >= 0 && before.term() >= wanted) {
        // An earlier write succeeded, but its answer was lost.
        return new OrderNumber(wanted, MAX_NUMBER);
      }
      wanted = above == null ? before.term() + DEFAULT_TERMS : base(above, before.term());
      requireRoom(wanted);
      TermDocument after = new TermDocument(wanted, before.node(), before.incarnation());
      WriteResult result =
          client.write(
              Transaction.of(new Transaction.Set(DocumentKey.TERM, stored.version(), after)));
      if (result == WriteResult.WRITTEN) {
        return new OrderNumber(wanted, MAX_NUMBER);
      }
      wanted = result == WriteResult.UNKNOWN ? wanted : -1;
    }
    throw new HaException(
        "the base could not be raised in "
            + MAX_ATTEMPTS
            + " attempts because others keep changing dc/term; try again");
  }

  private Stored stored() {
    List<Stored> documents = client.documents();
    for (Stored document : documents) {
      if (document.key().equals(DocumentKey.TERM)) {
        return document;
      }
    }
    throw new HaException(
        "cluster "
            + client.cluster()
            + " never had a DC, so it has no tokens yet; start a node first");
  }

  private static long base(OrderNumber above, long term) {
    if (above.term() < term) {
      throw new HaException(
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
      throw new HaException(
          "a base of term "
              + base
              + " leaves fewer than "
              + MIN_TOKENS_LEFT
              + " terms for future elections; nothing was raised");
    }
  }
}
