package io.pacekeeper.core.controller.membership;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.ForbiddenOperations;
import io.pacekeeper.core.controller.resources.LocalResources;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.CurrentPlan;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Notices;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.Backoff;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.MemberDocument.Published;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.HeldLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes the documents of this node: its report, its member document, and its declarations.
 *
 * <p>Reports are batched, so that even many starts and stops normally need only one or two. When
 * all orders are done, the report is written at once. While operations are unfinished, the report
 * is delayed by 50 ms to 1 s. The delay grows with the number of those operations, and with each
 * report that is written.
 *
 * <p>Each report names the last orders that the node has seen. The DC needs that to interpret a
 * resource that is missing from the report: the resource is stopped only if the node has seen all
 * orders that could have started it.
 *
 * <p>See {@code docs/design/core.md#a-few-documents-for-each-node}.
 */
public final class Reporter {
  private static final long FIRST_WAIT = Duration.ofMillis(50).toNanos();
  private static final long WAIT_FOR_EACH = Duration.ofMillis(2).toNanos();
  private static final long MAX_WAIT = Duration.ofSeconds(1).toNanos();

  /** How long changed attributes and values wait, so that they cannot flood the store. */
  private static final long ATTRIBUTES_WAIT = Duration.ofSeconds(1).toNanos();

  /** How long the values of a service wait that has started or stopped. */
  private static final long PUBLISHED_WAIT = Duration.ofMillis(100).toNanos();

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final NodeProfile profile;
  private final Notices notices;
  private final LocalResources services;
  private final ForbiddenOperations forbidden;
  private final Joining joining;
  private final Declarer declarer;
  private final DeclarationBurst burst = new DeclarationBurst();
  private boolean reporting;
  private boolean showing;
  private boolean dirty;
  private boolean urgent;
  private boolean held;
  private long dirtySince;
  private long wait = FIRST_WAIT;

  /** When the member document was written last; null for never. */
  private @Nullable Long shownAtNanos;

  /** When a change may be written that waits now; MAX_VALUE if none does. */
  private long showAtNanos = Long.MAX_VALUE;

  private SortedMap<String, Published> published = new TreeMap<>();

  /** The session in which the member document was seen; 0 for none. */
  private long shownIn;

  /** A version of a document, and the version of the declarations that it was compared with. */
  record Compared(long modified, long declarations) {}

  /** The member document that lists the declared resources. */
  private @Nullable Compared named;

  /** The declared services that it leaves out. */
  private Set<String> unnamed = Set.of();

  private @Nullable ReportDocument written;
  private @Nullable String lastRefusal;

  public Reporter(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      NodeProfile profile,
      Notices notices,
      LocalResources services,
      ForbiddenOperations forbidden,
      Joining joining) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.profile = profile;
    this.notices = notices;
    this.services = services;
    this.forbidden = forbidden;
    this.joining = joining;
    this.declarer = new Declarer(self, documents, out, reads, lifecycle, profile, notices);
  }

  /**
   * Writes the documents that are due.
   *
   * @param answering whether the node is about to answer an administrator. The report is then not
   *     batched, because the administrator's next command expects the effect in the status.
   */
  public void advance(Moment now, boolean answering) {
    noticeChanges(now);
    urgent |= answering;
    burst.advance(profile.declarations(), now);
    declarer.tell(now);
    if (!lifecycle.takesPart()
        || !reads.isConnected()
        || !reads.hasRead()
        || lifecycle.isReleasing()) {
      return;
    }
    report(now);
    show(now);
    if (!burst.goesOn()) {
      declarer.advance(now);
    }
  }

  private void noticeChanges(Moment now) {
    showAtNanos = Long.MAX_VALUE;
    boolean quiet = services.isQuiet() && !forbidden.disagreesWithDc(now);
    boolean changed = services.takeChanged();
    if (changed) {
      published = services.published(profile::definition);
    }
    if (changed && !dirty) {
      dirty = true;
      dirtySince = now.nanos();
      wait = Math.max(wait, firstWait());
    }
    if (quiet) {
      wait = FIRST_WAIT;
    } else if (changed && services.awaitsOnlySlowOnes()) {
      wait = firstWait(); // A stop of many minutes would slow every step of the others.
    }
    urgent = quiet;
  }

  private void report(Moment now) {
    if (reporting || held) {
      return;
    }
    boolean leaving = lifecycle.phase() == NodeLifecycle.Phase.LEAVING;
    Stored stored = documents.get(self.reportKey);
    ReportDocument read = stored == null ? null : stored.as(ReportDocument.class);
    boolean intact =
        read != null
            && read.incarnation().equals(lifecycle.incarnation())
            && read.noQuorumPolicy() == documents.noQuorumPolicy()
            && (written == null || written.equals(read));
    boolean asks = leaving && (written == null || !written.leaving());
    boolean due = dirty && (urgent || now.nanos() - dirtySince - wait >= 0);
    boolean confirms = written != null && !forbidden.confirmed().equals(written.confirmed());
    if (!due && !asks && !confirms && intact) {
      return;
    }
    ReportDocument states =
        new ReportDocument(
                lifecycle.incarnation(),
                services.consumed(),
                leaving,
                services.states(),
                services.released(),
                services.handovers(),
                services.notifying(),
                services.external().probes(),
                forbidden.confirmed(),
                new TreeSet<>(published.keySet()))
            .sparing(documents.noQuorumPolicy(), joining.spared())
            .withMaxLease(joining.neededMaxLease())
            .withJobs(services.jobs().report());
    dirty = false;
    ActivationLog former = read == null ? null : read.log();
    if (read != null
        && former != null
        && states
            .withLog(services.activations().log(now.wall()).with(former.stamp()))
            .equals(read)) {
      written = read;
      return;
    }
    ReportDocument report = states.withLog(log(now));
    wait = new Backoff(Duration.ofNanos(wait), Duration.ofNanos(MAX_WAIT)).after(1).toNanos();
    reporting = true;
    out.commit(
        List.of(Transaction.write(self.reportKey, stored, report)),
        answer -> {
          reporting = false;
          if (!report.incarnation().equals(lifecycle.incarnation())) {
            return;
          }
          if (answer.isCommitted()) {
            written = report;
            lastRefusal = null;
          } else {
            failed(answer, now);
          }
        });
  }

  private ActivationLog log(Moment now) {
    HeldLease lease = lifecycle.lease();
    int version = lease == null ? Integer.MAX_VALUE : lease.version();
    return services
        .activations()
        .log(now.wall())
        .with(new ActivationLog.Stamp(now.wall(), version, self.options.lease().renewEvery()));
  }

  private void failed(Outbox.Answer answer, Moment now) {
    if (!dirty) {
      dirty = true;
      dirtySince = now.nanos();
    }
    if (answer.result() == Outbox.Answer.Result.REFUSED) {
      String refusal = "its report is refused: " + answer.detail();
      if (!refusal.equals(lastRefusal)) {
        lastRefusal = refusal;
        warn(refusal);
      }
    }
    if (reads.isConnected()) {
      reads.waitForRead();
    }
  }

  /** Writes the member document if it is missing, outdated, or belongs to another session. */
  private void show(Moment now) {
    if (showing) {
      return;
    }
    Stored stored = documents.get(self.memberKey);
    MemberDocument shown = stored == null ? null : stored.as(MemberDocument.class);
    if (stored != null
        && shown != null
        && shown.incarnation().equals(lifecycle.incarnation())
        && Objects.equals(shown.obstacle(), profile.obstacle())
        && shown.devices().equals(profile.devices())
        && shown.unreliableDevices().equals(profile.unreliableDevices())
        && Objects.equals(shown.unguarded(), profile.unguarded())
        && Objects.equals(shown.uncovered(), profile.uncovered())
        && Objects.equals(shown.peer(), profile.peer())
        && Objects.equals(shown.notice(), notices.notice())
        && shown.leftAlone().equals(notices.leftAlone())
        && hasAttributes(shown, now)
        && hasPublished(shown, now)
        && stored.owner() == reads.session()
        && (burst.goesOn() || names(stored, shown))) {
      shownIn = reads.session();
      return;
    }
    if (stored == null && shownIn == reads.session()) {
      out.publish(
          new ClusterEvent.DocumentUnreadable(
              self.memberKey.path(), "it was deleted, although its session is alive"));
    }
    shownIn = 0;
    List<Transaction.Step> steps = new ArrayList<>();
    Stored lease = documents.get(self.leaseKey);
    if (lease == null || lifecycle.lease() == null) {
      return;
    }
    if (stored != null && shown != null && isOwn(stored, shown)) {
      steps.add(new Transaction.Set(self.memberKey, stored.version(), saying(shown, now)));
    } else {
      steps.addAll(CurrentPlan.voidAll(self, documents));
      if (stored != null) {
        steps.add(new Transaction.Delete(self.memberKey, stored.version()));
      }
      steps.add(
          new Transaction.Create(self.memberKey, joining.member(now).withPublished(published)));
    }
    showing = true;
    shownAtNanos = now.nanos();
    out.commit(
        steps,
        answer -> {
          showing = false;
          if (!answer.isCommitted() && reads.isConnected()) {
            reads.waitForRead();
          }
        });
  }

  /** Returns whether the member document has the current attributes, or they have to wait. */
  private boolean hasAttributes(MemberDocument shown, Moment now) {
    return shown.attributes().equals(profile.attributes().all()) || waits(ATTRIBUTES_WAIT, now);
  }

  /** Returns whether the member document has what services have published, or that has to wait. */
  private boolean hasPublished(MemberDocument shown, Moment now) {
    if (shown.published().equals(published)) {
      return true;
    }
    boolean same = activations(shown.published()).equals(activations(published));
    return waits(same ? ATTRIBUTES_WAIT : PUBLISHED_WAIT, now);
  }

  private static Map<String, Long> activations(SortedMap<String, Published> published) {
    return Maps.transformValues(published, Published::token);
  }

  /** Returns whether the member document was written too recently for another change. */
  private boolean waits(long pause, Moment now) {
    Long last = shownAtNanos;
    if (last == null || now.nanos() - last - pause >= 0) {
      return false;
    }
    showAtNanos = WakeTimes.earlier(showAtNanos, last + pause);
    return true;
  }

  /**
   * Returns whether the document belongs to this incarnation and session, so that it can be changed
   * in place.
   */
  private boolean isOwn(Stored stored, MemberDocument shown) {
    return stored.owner() == reads.session() && shown.incarnation().equals(lifecycle.incarnation());
  }

  /** Returns the current member document, with the time at which this incarnation joined. */
  private MemberDocument saying(MemberDocument shown, Moment now) {
    return joining.member(new Moment(now.nanos(), shown.joined())).withPublished(published);
  }

  private boolean names(Stored stored, MemberDocument shown) {
    Compared compared = new Compared(stored.modified(), profile.declarations());
    if (!compared.equals(named) || !profile.misfits().equals(unnamed)) {
      unnamed = profile.misfits();
      boolean same = shown.agents().equals(profile.code()) && profile.kinds().equals(shown.kinds());
      named = same ? compared : null;
    }
    return compared.equals(named);
  }

  private void warn(String warning) {
    out.publish(new ClusterEvent.Warned(self.node(), warning, Warning.Kind.STORE));
  }

  /** Returns how long a report waits for the operations that are open now. */
  long firstWait() {
    return Math.min(FIRST_WAIT + services.outstanding() * WAIT_FOR_EACH, MAX_WAIT);
  }

  /** Sets whether the report must stay as it is. */
  void holdReport(boolean holds) {
    held = holds;
  }

  /** Returns whether the stored report has all that has happened. */
  boolean isUpToDate() {
    return !dirty && !reporting;
  }

  /** Returns whether all writes have been answered. */
  boolean isIdle() {
    return !reporting && !showing && declarer.isIdle();
  }

  /** Forgets what was written, for a new incarnation. */
  public void reset() {
    written = null;
    wait = FIRST_WAIT;
  }

  public long wakeAtNanos() {
    boolean waits =
        dirty
            && !reporting
            && !held
            && lifecycle.takesPart()
            && reads.isConnected()
            && reads.hasRead()
            && !lifecycle.isReleasing();
    long wake = waits ? dirtySince + wait : Long.MAX_VALUE;
    long declaring = WakeTimes.earlier(burst.wakeAtNanos(), declarer.wakeAtNanos());
    return lifecycle.takesPart()
        ? WakeTimes.earlier(wake, WakeTimes.earlier(showAtNanos, declaring))
        : wake;
  }
}
