package io.pacekeeper.postgresql.store;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.util.List;

/**
 * The checkpoints that a client has written last. A further write with the same token changes no
 * owner, so the server can leave out the table that transactions of applications lock. The
 * document's version and creation prove that nobody has taken it over.
 *
 * <p>The client remembers at most 5,000 instances, which is as many as may have checkpoints.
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
