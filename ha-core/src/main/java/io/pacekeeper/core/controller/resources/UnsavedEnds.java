package io.pacekeeper.core.controller.resources;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.JobStatusKey;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.CheckpointNotes;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the ends of runs whose jobs have stopped without the store, also in a later incarnation.
 * It writes only checkpoints that still name the grace of that activation, so nobody has taken them
 * over.
 *
 * <p>If a node that shuts down does not reach the store within {@code drainTimeout}, the run's
 * result is only logged, and the run counts as crashed.
 */
final class UnsavedEnds {
  private static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();
  private static final int MAX_BATCH = 100;

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;

  private final Map<String, Input.Save> ends;

  private boolean underWay;
  private @Nullable Long pausedUntilNanos;

  UnsavedEnds(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      HeldGraces graces) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;

    this.ends = graces.unsavedEnds;
  }

  void advance(Moment now) {
    if (pausedUntilNanos != null && now.nanos() - pausedUntilNanos >= 0) {
      pausedUntilNanos = null;
    }
    if (ends.isEmpty() || underWay || pausedUntilNanos != null || !mayWrite()) {
      return;
    }
    Map<String, Input.Save> batch =
        ImmutableMap.copyOf(Iterables.limit(ends.entrySet(), MAX_BATCH));
    long session = reads.session();
    // After a commit of this connection, a read shows all that this node has ever written.
    boolean current = reads.hasCommitted();
    // A reset changes the directives, and then lets the versions of the checkpoints begin again.
    List<Transaction.Step> checks =
        Stream.of(self.leaseKey, DocumentKey.DIRECTIVES)
            .map(key -> documents.get(key))
            .filter(Objects::nonNull)
            .<Transaction.Step>map(one -> new Transaction.Check(one.key(), one.version()))
            .toList();
    underWay = true;
    out.read(
        Effect.Interest.inCheckpoints(batch.keySet()),
        (found, later) -> {
          underWay = false;
          pausedUntilNanos = later.nanos() + RETRY_NANOS;
          if (found.isPresent() && reads.session() == session && mayWrite()) {
            write(batch, Maps.uniqueIndex(found.get(), Stored::key), current, checks, later);
          }
        });
  }

  /** It needs no lease: a node that has lost its own may be about to end. */
  private boolean mayWrite() {
    return reads.isConnected() && reads.hasRead();
  }

  private void write(
      Map<String, Input.Save> batch,
      Map<DocumentKey, Stored> found,
      boolean current,
      List<Transaction.Step> checks,
      Moment now) {
    CheckpointNotes notes = new CheckpointNotes();
    List<Input.Save> written = new ArrayList<>();
    for (Input.Save end : batch.values()) {
      Stored stored = found.get(DocumentKey.checkpoints(end.resource()));
      CheckpointsDocument read = stored == null ? null : stored.as(CheckpointsDocument.class);
      if (stored == null || read == null || read.token() != end.token() || read.grace() == null) {
        if (current
            && read != null
            && read.token() == end.token()
            && !JobRecord.hasRunIn(read.values())) {
          ends.remove(end.resource(), end); // Only the answer to its save was lost.
        } else if (current) {
          giveUp(end);
        }
      } else if (notes.add(stored, ended(read, end, now))) {
        written.add(end);
      }
    }
    if (written.isEmpty()) {
      return;
    }
    List<Transaction.Step> steps = new ArrayList<>(notes.steps());
    steps.addAll(checks);
    underWay = true;
    out.commit(
        steps,
        answer -> {
          underWay = false;
          if (answer.isCommitted()) {
            written.forEach(end -> ends.remove(end.resource(), end));
          } else if (answer.result() == Outbox.Answer.Result.REFUSED) {
            written.forEach(this::giveUp);
          }
        });
  }

  /** A successor takes the run for interrupted, unless a save has arrived without an answer. */
  private void giveUp(Input.Save end) {
    String due = JobStatusKey.DUE.in(end.values());
    if (ends.remove(end.resource(), end) && !due.isEmpty()) {
      String text =
          "job %s can no longer store that its run for %s has ended as %s: if pk job history %1$s shows that run as interrupted, check its work before you run it again"
              .formatted(end.resource(), due, JobStatusKey.RESULT.in(end.values()));
      out.publish(new ClusterEvent.Warned(self.node(), text, Warning.Kind.STORE));
    }
  }

  /** If the store went back since, the work of the run may be lost with it: claim no success. */
  private CheckpointsDocument ended(CheckpointsDocument read, Input.Save end, Moment now) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    StoreRollback rollback = term == null ? null : term.restored();
    if (rollback != null && rollback.term() > OrderNumber.ofToken(end.token()).term()) {
      return read.withoutGrace();
    }
    return new CheckpointsDocument(
        read.token(),
        CheckpointsDocument.changed(read.values(), end.values()),
        now.wall(),
        read.undeclaredSince(),
        read.instances(),
        Objects.requireNonNull(end.ledger()),
        List.of(),
        /* grace= */ null);
  }

  long wakeAtNanos() {
    return pausedUntilNanos == null ? Long.MAX_VALUE : pausedUntilNanos;
  }
}
