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
 * <p>It is raised by writing a term that was nobody's, compared and set. Whoever is DC can write
 * nothing from that moment on, since all it writes checks the term; it sees that the term is not
 * the one it was elected in, and has itself elected in one above.
 */
final class TokenBase {
  /**
   * How far it is raised unless told otherwise. A backup lacks the elections that were held after
   * it: this is more than one each second for eleven days.
   */
  static final long DEFAULT_TERMS = 1_000_000;

  /** The terms that must be left, so that nobody uses them up by mistyping a token. */
  private static final long MIN_TOKENS_LEFT = 1_000_000;

  private static final long MAX_NUMBER = 0xFFFF_FFFFL;

  private final ClusterClient client;

  TokenBase(ClusterClient client) {
    this.client = client;
  }

  /**
   * Raises it.
   *
   * @param above a token that every later one is to be larger than, or null for a base that is
   *     above everything that was given since a backup that is not too old
   * @return what every later token is larger than
   * @throws HaException if every later token is larger already, or no term was ever stored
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
        // A write without an answer has happened after all.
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
