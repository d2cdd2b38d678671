package io.pacekeeper.postgresql.store;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.util.List;

/**
 * Lets a node save checkpoints without using the table {@code saved}, which the application's
 * transactions can lock for a long time.
 *
 * <p>Normally the server reads that table at each save, to see whether a new owner is taking the
 * checkpoints over. That is unnecessary if this client has written the previous version itself,
 * with the same fencing token. To recognize that case, this class remembers three values from each
 * save: the token, the document's version, and the commit that created the document. If all three
 * are unchanged, the server skips the table.
 *
 * <p>At most 5,000 documents are remembered, which is the most that a cluster can have.
 */
final class Claims {
  private record Claim(int version, long token, long created) {}

  private final Cache<DocumentKey, Claim> claims =
      CacheBuilder.newBuilder().maximumSize(CheckpointsDocument.MAX_DOCUMENTS).build();

  void note(List<Stored> written) {
    for (Stored stored : written) {
      if (stored.document() instanceof CheckpointsDocument saved) {
        claims.put(stored.key(), new Claim(stored.version(), saved.token(), stored.created()));
      }
    }
  }

  /** Returns the commit that created the document if the write continues a claim, or else 0. */
  long continuedBy(Transaction.Set set) {
    Claim claim = claims.getIfPresent(set.key());
    return claim != null
            && claim.version() == set.version()
            && set.document() instanceof CheckpointsDocument saved
            && claim.token() == saved.token()
        ? claim.created()
        : 0;
  }
}
