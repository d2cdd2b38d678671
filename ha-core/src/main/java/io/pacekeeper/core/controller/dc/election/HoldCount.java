package io.pacekeeper.core.controller.dc.election;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the hold of a {@link StoreRollback} on this node's clock, and stores how far it has got,
 * so that the next JVM goes on from there. The count begins with a read, so it never runs ahead.
 */
final class HoldCount {
  private static final Duration NOTE_AT_LEAST_EVERY = Duration.ofSeconds(5);
  private static final int NOTES_PER_HOLD = 10;

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;

  /** The mark that is counted, without the time waited. */
  private @Nullable StoreRollback counted;

  /** Until when nodes may be active by leases that the store has lost; null afterwards. */
  private @Nullable Long untilNanos;

  private long notedNanos;

  HoldCount(NodeIdentity self, ClusterDocuments documents, Outbox out) {
    this.self = self;
    this.documents = documents;
    this.out = out;
  }

  @Nullable Long untilNanos() {
    return untilNanos;
  }

  /** Takes in the last readable term. */
  void follow(TermDocument term, Moment now) {
    StoreRollback rollback = term.hold().isZero() ? null : term.restored();
    if (rollback == null) {
      counted = null;
      untilNanos = null;
      return;
    }
    long until = now.nanos() + rollback.holdLeft().toNanos();
    if (!rollback.withWaited(Duration.ZERO).equals(counted)) {
      counted = rollback.withWaited(Duration.ZERO);
      untilNanos = until;
      notedNanos = now.nanos();
      out.publish(
          new ClusterEvent.Warned(
              self.node(), rollback.warning(now.wall()).text(), Warning.Kind.STORE));
    } else if (untilNanos != null && until - untilNanos < 0) {
      untilNanos = until;
    }
    if (untilNanos != null && now.nanos() - untilNanos >= 0) {
      untilNanos = null;
    }
  }

  /** Stores the time waited, if the store is well behind. A note that fails is not missed. */
  void note(Moment now) {
    Stored stored = documents.get(DocumentKey.TERM);
    TermDocument term = stored == null ? null : stored.as(TermDocument.class);
    StoreRollback rollback = term == null ? null : term.restored();
    if (untilNanos == null
        || stored == null
        || term == null
        || rollback == null
        || !rollback.withWaited(Duration.ZERO).equals(counted)) {
      return;
    }
    long step = Math.min(NOTE_AT_LEAST_EVERY.toNanos(), rollback.hold().toNanos() / NOTES_PER_HOLD);
    Duration waited = rollback.hold().minusNanos(untilNanos - now.nanos());
    if (waited.minus(rollback.waited()).toNanos() >= step && now.nanos() - notedNanos >= step) {
      notedNanos = now.nanos();
      out.commit(
          List.of(
              Transaction.write(stored.key(), stored, term.marked(rollback.withWaited(waited)))),
          answer -> {});
    }
  }
}
