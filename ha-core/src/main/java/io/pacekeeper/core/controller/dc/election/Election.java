package io.pacekeeper.core.controller.dc.election;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.fencing.FencingReasons;
import io.pacekeeper.core.controller.dc.fencing.LostNodeRevocation;
import io.pacekeeper.core.controller.dc.nodes.LeaseObservations;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.CurrentPlan;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.ElectedDocument;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.node.EarlierReadings;
import io.pacekeeper.core.node.NodeReading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Elects the DC. A node becomes DC by raising the term (the election counter), in the same
 * transaction that ends the former DC's lease. The node stays DC as long as {@code dc/term} names
 * its incarnation. No node takes over from a DC whose lease can still be renewed.
 *
 * <p>All members are candidates, in the order in which they joined. When the DC is lost, each
 * candidate tries to take over a little later than the one before it, so the first one usually
 * wins.
 *
 * <p>The first two candidates read all documents, as the DC does, so that they are ready to take
 * over. The others read only the DC's lease, each time they renew their own. They read the
 * remaining documents only when it is time for their own attempt.
 *
 * <p>See {@code docs/design/lease.md} and {@code docs/design/core.md#leader-election}.
 */
public final class Election {
  /** How much later each candidate tries than the one before it. */
  private static final long STAGGER = Duration.ofMillis(100).toNanos();

  /**
   * How much later a leaving node tries. It becomes DC only if no other node can, as when all nodes
   * are closed at once; somebody has to order the stops of what still runs.
   */
  private static final long LEAVES_LATER = Duration.ofMillis(500).toNanos();

  /** How many candidates read all documents. */
  private static final int OBSERVERS = 2;

  private static final Comparator<Stored> BY_JOINING =
      Comparator.comparingLong(Stored::created).thenComparing(Stored::key);

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final LeaseObservations observations;
  private final FencingReasons reasons;
  private final HoldCount hold;
  private boolean underWay;
  private boolean suspicious;
  private boolean warned;

  /** The plan of a DC is tried once, so that it cannot hold up the election. */
  private boolean planTried;

  /** Whether everything has been read again since this node may create a missing term. */
  private boolean tracesRead;

  private @Nullable Long vacantSince;

  /** How often this node has renewed in a row in this term, up to two. */
  private int looks;

  private @Nullable Long renewedAtNanos;
  private @Nullable Long goneSince;
  private long turnAtNanos = Long.MAX_VALUE;
  private long highestTerm;
  private @Nullable TermDocument announced;

  public Election(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      LeaseObservations observations,
      FencingReasons reasons) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.observations = observations;
    this.reasons = reasons;
    this.hold = new HoldCount(self, documents, out);
  }

  /** Returns the term if this incarnation is DC in it, else null. */
  public @Nullable TermDocument ownTerm() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    return term != null
            && lifecycle.takesPart()
            && term.incarnation().equals(lifecycle.incarnation())
            && ownElectionRecord(documents, term) != null
        ? term
        : null;
  }

  /**
   * Returns the document in which this node recorded its election in a term, or null if it names
   * another term.
   */
  public static @Nullable Stored ownElectionRecord(Documents documents, TermDocument term) {
    Stored stored = documents.get(DocumentKey.elected(term.node()));
    ElectedDocument trace = stored == null ? null : stored.as(ElectedDocument.class);
    return trace != null
            && trace.term() == term.term()
            && trace.incarnation().equals(term.incarnation())
        ? stored
        : null;
  }

  /** Takes in the term that was read: who is DC, and the highest term so far. */
  public void read() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null) {
      return;
    }
    highestTerm = Math.max(highestTerm, term.term());
    boolean isNew = !term.isSameTerm(announced);
    announced = term;
    if (isNew) {
      planTried = false;
      suspicious = false;
      tracesRead = false;
      looks = 0;
      goneSince = null;
      vacantSince = null;
      StoreRollback rollback = term.restored();
      if (rollback == null || rollback.term() != term.term()) {
        out.publish(new ClusterEvent.DcElected(term.node(), term.term()));
      }
    }
  }

  /** Returns the mark of the last readable term, or null. */
  public @Nullable StoreRollback restored() {
    return announced == null ? null : announced.restored();
  }

  private void followHold(Moment now) {
    read(); // This node may have written the mark itself.
    if (announced != null) {
      hold.follow(announced, now);
    }
    if (reads.observes() && lifecycle.mayAct(now)) {
      hold.note(now);
    }
  }

  /**
   * Returns whether nobody may act, because nodes may be active by leases that the store has lost.
   */
  boolean isHeld() {
    return hold.untilNanos() != null;
  }

  /** Returns whether this node reads all documents. */
  public boolean observes() {
    return lifecycle.isDc() || suspicious || rank() < OBSERVERS;
  }

  /** Takes in a committed write of this node's own lease. */
  public void renewed(Stored own, Moment now) {
    if (hasMissedARenewal(now)) {
      looks = 0;
      observations.afterOutage(
          now.nanos() - Objects.requireNonNull(renewedAtNanos), self.options.lease(), now);
    }
    renewedAtNanos = now.nanos();
    observations.renewed(own, self.options.lease(), now);
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term != null && !reads.observes()) {
      out.refresh(DocumentKey.lease(term.node()));
    }
    looks = Math.min(2, looks + 1);
  }

  private boolean hasMissedARenewal(Moment now) {
    return renewedAtNanos != null
        && now.nanos() - renewedAtNanos > 3 * self.options.lease().renewEvery().toNanos();
  }

  /** Decides whether the first candidates have failed to replace a lost DC. */
  public void look(Moment now) {
    followHold(now);
    turnAtNanos = Long.MAX_VALUE;
    // Until the first look is answered, the known lease may be older than the term or an outage.
    if (looks < 2
        || isHeld()
        || hasMissedARenewal(now)
        || !lifecycle.mayAct(now)
        || (reads.observes() && !suspicious)) {
      return;
    }
    long turn = lostAtNanos(now) + stagger();
    suspicious = now.nanos() - turn >= 0;
    turnAtNanos = suspicious ? Long.MAX_VALUE : turn;
  }

  /** Returns from when the DC counts as lost, unless it renews its lease. */
  private long lostAtNanos(Moment now) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null || isGone(term, documents.get(DocumentKey.lease(term.node())))) {
      goneSince = goneSince == null ? now.nanos() : goneSince;
      return goneSince;
    }
    goneSince = null;
    LeaseObservation seen = observations.observe(term.node(), now).ofRenewals();
    // A much shorter lease than this node's would seem to end between two looks.
    return seen.sinceNanos()
        + Math.max(
            seen.dueAtNanos() - seen.sinceNanos(), self.options.lease().length().toNanos() / 2);
  }

  /** Returns whether the lease shows that the DC of this term is not DC any more. */
  static boolean isGone(TermDocument term, @Nullable Stored stored) {
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    return lease != null
        && (lease.state().isOver() || !lease.incarnation().equals(term.incarnation()));
  }

  public void advance(Moment now) {
    Stored stored = documents.get(DocumentKey.TERM);
    if (underWay
        || isHeld()
        || !lifecycle.takesPart()
        || !reads.observes()
        || !lifecycle.mayAct(now)
        || ownTerm() != null) {
      return;
    }
    TermDocument term = stored == null ? null : stored.as(TermDocument.class);
    if (term == null) {
      if (documents.get(DocumentKey.CONFIG) != null && due(now)) {
        if (tracesRead) {
          electWithoutTerm(stored, now);
        } else {
          readTraces();
        }
      }
      return;
    }
    if (stored != null && term.incarnation().equals(lifecycle.incarnation())) {
      // Its own trace was deleted or written over: without it nothing can be written in this term.
      elect(raise(stored, term.term()));
      return;
    }
    String dc = term.node();
    Stored leaseStored = documents.get(DocumentKey.lease(dc));
    if (leaseStored == null && term.isOfNobody()) {
      // The hold has covered the missing lease, and no DC can have taken a new one.
      if (due(now)) {
        elect(raise(stored, term.term()));
      }
      return;
    }
    LeaseObservation seen = observations.observe(dc, now);
    boolean gone = isGone(term, leaseStored);
    if (stored != null && leaseStored != null && gone && due(now)) {
      List<Transaction.Step> steps = new ArrayList<>();
      steps.add(new Transaction.Check(leaseStored.key(), leaseStored.version()));
      steps.addAll(raise(stored, term.term()));
      elect(steps);
    } else if (stored != null && !gone && now.nanos() - seen.dueAtNanos() - stagger() >= 0) {
      List<Transaction.Step> steps =
          new ArrayList<>(
              leaseStored == null
                  ? List.of(new Transaction.Create(DocumentKey.lease(dc), seen.substitute()))
                  : succession(leaseStored, dc, now));
      steps.addAll(raise(stored, term.term()));
      elect(steps);
    } else if (!gone) {
      warnOfLongWait(dc, seen, now);
    }
  }

  /** Says once why there is no DC, when a witness that lives would have taken over by now. */
  private void warnOfLongWait(String dc, LeaseObservation seen, Moment now) {
    long ago = now.nanos() - Witnesses.PATIENCE.toNanos() - seen.waitNanos();
    boolean waits = seen.waitsForLimit(ago);
    if (waits && !warned) {
      String text =
          "the DC %s is lost with its witnesses, and may run on their promises for %s s more: if you are sure that it is dead, run pk fence confirm %s"
              .formatted(
                  dc,
                  Duration.ofNanos(Math.max(0, seen.dueAtNanos() - now.nanos())).toSeconds(),
                  dc);
      out.publish(new ClusterEvent.Warned(self.node(), text, Warning.Kind.FENCING));
    }
    warned = waits;
  }

  /** Returns whether there has been no DC for so long that it is this candidate's turn. */
  private boolean due(Moment now) {
    if (vacantSince == null) {
      vacantSince = now.nanos();
    }
    return now.nanos() - vacantSince - stagger() >= 0;
  }

  /**
   * Reads everything again before this node creates a missing term. What it knows may be older than
   * the last term, and a term that is used twice repeats its fencing tokens.
   */
  private void readTraces() {
    tracesRead = true;
    reads.waitForRead();
  }

  /**
   * Creates a term that is missing or unreadable, above every term that any document names. The
   * versions of a deleted document start again, so comparing them proves nothing; therefore the
   * election record of every node is overwritten. A DC of the deleted term, and whoever raised it,
   * compares its record, and fails.
   */
  private void electWithoutTerm(@Nullable Stored stored, Moment now) {
    long highest = highestTerm;
    for (Stored orders : documents.all(Kind.ORDERS)) {
      OrdersDocument read = orders.as(OrdersDocument.class);
      highest = Math.max(highest, read == null ? 0 : read.number().term());
    }
    for (Stored reports : documents.all(Kind.REPORT)) {
      ReportDocument read = reports.as(ReportDocument.class);
      highest = Math.max(highest, read == null ? 0 : read.consumed().term());
    }
    SortedSet<String> nodes = new TreeSet<>();
    for (Kind kind : List.of(Kind.ELECTED, Kind.LEASE, Kind.MEMBER)) {
      for (Stored trace : documents.all(kind)) {
        ElectedDocument read = trace.as(ElectedDocument.class);
        highest = Math.max(highest, read == null ? 0 : read.term());
        nodes.add(trace.key().node());
      }
    }
    nodes.remove(self.node());
    if (stored != null) {
      // The traces may be gone, too. Each election wrote the document once, before it was damaged.
      highest = Math.max(highest, stored.version());
    }
    StoreRollback rollback = restored();
    if (stored == null && wasWiped()) {
      rollback = StoreRollback.ofWipe(highest, now.wall());
      highest = rollback.term();
    }
    List<Transaction.Step> steps = new ArrayList<>(raise(stored, highest, rollback));
    if (stored == null) {
      ElectedDocument over = new ElectedDocument(highest + 1, lifecycle.incarnation());
      for (String node : nodes) {
        DocumentKey trace = DocumentKey.elected(node);
        steps.add(Transaction.write(trace, documents.get(trace), over));
      }
    }
    elect(steps);
  }

  /**
   * Returns whether the store has been wiped: this JVM has seen a DC before, but all election
   * records and orders are gone. The histories of jobs are then lost too, as after a restore. A JVM
   * that starts after the wipe cannot distinguish the wiped store from a new cluster.
   */
  private boolean wasWiped() {
    return highestTerm > 0
        && documents.all(Kind.ELECTED).isEmpty()
        && documents.all(Kind.ORDERS).isEmpty();
  }

  /**
   * Returns the steps that make this incarnation DC of the next term, which is above the one that
   * was read and above the one in this node's election record. Both documents are compared: if the
   * term was deleted and created again, its version alone would prove nothing.
   */
  private List<Transaction.Step> raise(@Nullable Stored stored, long term) {
    return raise(stored, term, restored());
  }

  private List<Transaction.Step> raise(
      @Nullable Stored stored, long term, @Nullable StoreRollback rollback) {
    DocumentKey key = DocumentKey.elected(self.node());
    Stored trace = documents.get(key);
    ElectedDocument last = trace == null ? null : trace.as(ElectedDocument.class);
    long next = Math.max(term, last == null ? 0 : last.term()) + 1;
    return List.of(
        Transaction.write(
            DocumentKey.TERM,
            stored,
            new TermDocument(next, self.node(), lifecycle.incarnation(), rollback)),
        Transaction.write(key, trace, new ElectedDocument(next, lifecycle.incarnation())));
  }

  private void elect(List<Transaction.Step> steps) {
    underWay = true;
    tracesRead = false;
    out.commit(
        steps,
        answer -> {
          underWay = false;
          vacantSince = null;
          if (answer.isCommitted()) {
            reads.reread();
            read();
          } else {
            reads.waitForRead();
          }
        });
  }

  /**
   * Returns the steps that end the expired lease of the former DC. If that does not prove that the
   * node is dead, or if a device has waited for the end of its promises, the lease is not revoked,
   * but can never be renewed again. The new DC then fences it like any other node.
   */
  private List<Transaction.Step> succession(Stored stored, String dc, Moment now) {
    LeaseDocument lease = stored.as(LeaseDocument.class);
    if (lease == null || (documents.expiryProvesDeath(lease) && !awaitsDevice(dc, lease, now))) {
      CurrentPlan plan =
          lease == null || planTried
              ? null
              : CurrentPlan.of(documents, reads, dc, lease.incarnation());
      planTried = true;
      List<Transaction.Step> steps = new ArrayList<>(plan == null ? List.of() : plan.steps());
      steps.addAll(LostNodeRevocation.steps(self, documents, reasons, dc, now));
      return steps;
    }
    return List.of(
        lease.equals(lease.lapsed())
            ? new Transaction.Check(stored.key(), stored.version())
            : new Transaction.Set(stored.key(), stored.version(), lease.lapsed()));
  }

  private boolean awaitsDevice(String dc, LeaseDocument lease, Moment now) {
    Set<String> resources = documents.effective().definitions().keySet();
    return reasons.wasPutOff(
        dc,
        lease,
        NodeReading.of(documents, dc, documents.config(), resources, EarlierReadings.NONE),
        now);
  }

  /** Returns how much later this node tries than the first candidate. */
  long stagger() {
    String fencer = fencer();
    int place = rank() + (fencer == null || fencer.equals(self.node()) ? 0 : 1);
    return place * STAGGER + (lifecycle.phase() == NodeLifecycle.Phase.LEAVING ? LEAVES_LATER : 0);
  }

  /** Returns the candidate that fences the DC, or null. It goes first, so that its call goes on. */
  private @Nullable String fencer() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    FencingDocument known =
        term == null
            ? null
            : documents.get(DocumentKey.fencing(term.node()), FencingDocument.class);
    FencingDocument.Request open = known == null ? null : known.request();
    return term != null && open != null && open.incarnation().equals(term.incarnation())
        ? open.candidate()
        : null;
  }

  /** Returns this node's place among the candidates, from 0: how many of them joined before it. */
  private int rank() {
    if (self.node().equals(fencer())) {
      return 0;
    }
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    String dc = term == null ? "" : term.node();
    Stored own = dc.equals(self.node()) ? null : documents.get(self.memberKey);
    int before = 0;
    for (Stored member : documents.all(Kind.MEMBER)) {
      if (!member.key().node().equals(dc) && (own == null || BY_JOINING.compare(member, own) < 0)) {
        before++;
      }
    }
    // Only its witnesses can replace a lost DC in time.
    return term != null && observations.isWitnessOf(dc) ? Math.min(before, OBSERVERS - 1) : before;
  }

  public long wakeAtNanos(Moment now) {
    Long heldUntilNanos = hold.untilNanos();
    if (heldUntilNanos != null) {
      return heldUntilNanos;
    }
    if (underWay
        || !lifecycle.takesPart()
        || !reads.observes()
        || !lifecycle.mayAct(now)
        || ownTerm() != null) {
      return turnAtNanos;
    }
    if (vacantSince != null) {
      return vacantSince + stagger();
    }
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    LeaseObservation seen = term == null ? null : observations.get(term.node());
    return seen == null ? Long.MAX_VALUE : seen.dueAtNanos() + stagger();
  }
}
