package io.pacekeeper.core.controller.engine;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.LeaseObservations;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.RestoreMark;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.HeldLease;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.promise.OutageLimits;
import io.pacekeeper.core.protocol.FeatureSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recovers from a store that has lost confirmed writes. The node gives up its lease, forgets what
 * it has read, and joins again when the term has a {@link RestoreMark} for that loss.
 */
final class RollbackRecovery {
  private static final String NOBODY = "none";

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final NodeProfile profile;
  private final DocumentReader reader;
  private final LeaseObservations observations;

  // These three are from before the loss.
  private long knownTerm;
  private Duration knownMaxLease = Duration.ZERO;

  /** The configuration, if it kept all nodes out for a move or a restore. */
  private @Nullable Stored closed;

  private boolean recovering;
  private boolean hadRight;
  private boolean underWay;
  private String refusal = "";

  RollbackRecovery(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      NodeProfile profile,
      DocumentReader reader,
      LeaseObservations observations) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.profile = profile;
    this.reader = reader;
    this.observations = observations;
  }

  /** Returns whether the node must not join yet, and has to read all leases. */
  boolean isRecovering() {
    return recovering;
  }

  /** Call it before anything else acts on the documents. */
  void advance(Moment now) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    RestoreMark mark = term == null ? null : term.restored();
    RestoreMark news = mark != null && mark.term() > knownTerm ? mark : null;
    DocumentKey lost = reader.lostWrite();
    if (lost != null) {
      begin("has lost confirmed writes of " + lost, now);
    } else if (!recovering && knownTerm > 0 && news != null && !news.hold().isZero()) {
      begin("another node has noticed that", now);
    }
    HeldLease lease = lifecycle.lease();
    if (recovering && lease != null) {
      lifecycle.setLease(lease.givenUp());
    }
    if (recovering && reads.hasRead() && reads.observes() && !underWay) {
      Duration hold = hold();
      // A node that comes back late and runs nothing must not stop the cluster a second time.
      recovering =
          hadRight ? news == null || news.hold().compareTo(hold) < 0 : news == null && !hasMoved();
      if (recovering) {
        mark(term, hold, now);
      }
    }
    if (!recovering && reads.hasRead()) {
      ConfigDocument config = documents.config();
      closed =
          config == null || config.transfer() == null ? null : documents.get(DocumentKey.CONFIG);
      knownTerm = Math.max(knownTerm, term == null ? 0 : term.term());
      knownMaxLease = config == null ? knownMaxLease : config.options().maxLease();
    }
  }

  /** Returns whether the address now leads to a copy. Its restore has marked what was lost. */
  private boolean hasMoved() {
    Stored config = documents.get(DocumentKey.CONFIG);
    return closed != null && config != null && config.created() != closed.created();
  }

  private void begin(String evidence, Moment now) {
    recovering = true;
    hadRight = lifecycle.lease() != null && now.nanos() - lifecycle.untilNanos() < 0;
    reader.startOver();
    observations.clear();
    observations.sessionChanged();
    if (closed == null || hadRight) {
      warn(
          "the store went back to an earlier state, and %s: this node stops its resources, and joins again"
              .formatted(evidence));
    }
  }

  /** Returns how long any lease may last with its promises. */
  private Duration hold() {
    Duration longest =
        longer(
            knownMaxLease,
            OutageLimits.maxLease(self.node(), documents.config(), documents, profile.peer()));
    for (Stored trace :
        Iterables.concat(
            documents.all(DocumentKey.Kind.REPORT), documents.all(DocumentKey.Kind.ORDERS))) {
      longest = LeaseObservation.maxLeaseOf(trace.key().node(), longest, documents::get);
    }
    return longest.plus(longest.dividedBy(10));
  }

  private void mark(@Nullable TermDocument term, Duration hold, Moment now) {
    TermDocument before = term == null ? new TermDocument(1, self.node(), NOBODY) : term;
    long above = RestoreMark.termAbove(Math.max(knownTerm, before.term()), now.wall());
    RestoreMark mark =
        new RestoreMark(
            now.wall(), Math.min(above, TermDocument.MAX_TERM - 1), longer(hold, before.hold()));
    List<Transaction.Step> steps = new ArrayList<>();
    steps.add(
        Transaction.write(
            DocumentKey.TERM,
            documents.get(DocumentKey.TERM),
            new TermDocument(mark.term(), before.node(), NOBODY, mark)));
    documents.all(DocumentKey.Kind.LEASE).forEach(lease -> steps.addAll(ending(lease, mark)));
    underWay = true;
    out.commit(
        steps,
        answer -> {
          underWay = false;
          reads.waitForRead();
          if (answer.result() == Outbox.Answer.Result.REFUSED && !answer.detail().equals(refusal)) {
            refusal = answer.detail();
            warn("it cannot join, because it cannot note that the store went back: " + refusal);
          }
        });
  }

  /** Returns the steps after which a lease cannot be renewed, and no outdated orders count. */
  private List<Transaction.Step> ending(Stored stored, RestoreMark mark) {
    if (!(stored.document() instanceof LeaseDocument lease)) {
      return List.of();
    }
    String node = stored.key().node();
    if (lease.state().isOver()) {
      // Beside an older lease, the others would count as new names that replace its node.
      return documents.has(DocumentKey.report(node)) ? replacing(stored, lease) : List.of();
    }
    List<Transaction.Step> steps =
        new ArrayList<>(replacing(stored, lease.with(LeaseDocument.State.ENDING)));
    DocumentKey orders = DocumentKey.orders(node);
    steps.add(
        Transaction.write(
            orders, documents.get(orders), OrdersDocument.lost(lease.incarnation(), mark.term())));
    return steps;
  }

  /**
   * Creates a lease anew, because its next version may be the lost one that its holder compares.
   */
  private List<Transaction.Step> replacing(Stored stored, LeaseDocument lease) {
    ConfigDocument config = documents.config();
    return config != null && config.featureSet() < FeatureSet.DELETED_LEASES
        ? List.of(new Transaction.Set(stored.key(), stored.version(), lease))
        : List.of(
            new Transaction.Delete(stored.key(), stored.version()),
            new Transaction.Create(stored.key(), lease));
  }

  private void warn(String text) {
    out.publish(new ClusterEvent.Warned(self.node(), text, Warning.Kind.STORE));
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
