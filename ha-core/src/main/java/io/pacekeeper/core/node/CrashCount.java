package io.pacekeeper.core.node;

import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the deaths of JVMs during the starts of Java services. The last report and orders of a
 * dead JVM show which starts were under way. For example, if node2 dies while its report shows
 * "ledger" as starting, the {@link CrashedStart} of "ledger" gets one more death. The DC counts,
 * and so does a joining JVM before overwriting the report of its dead predecessor.
 *
 * <p>See {@code docs/decisions/0034-crashing-starts.md}.
 */
public final class CrashCount {
  /**
   * How long after the last death the count of a service is reset. The time is much longer than the
   * longest start delay.
   */
  private static final Duration DEATH_WINDOW = Duration.ofHours(1);

  /** The first feature set whose DC heeds {@link CrashedStart#failed}. */
  private static final int FAILED_STARTS_FEATURE_SET = 12;

  private final Documents documents;
  private final Instant now;
  private final @Nullable Stored stored;

  /**
   * The stored directives, which hold the counts; null if the directives or the configuration are
   * unreadable.
   */
  private final @Nullable DirectivesDocument directives;

  private final boolean marksFailedStarts;
  private final Map<String, CrashedStart> crashes = new TreeMap<>();

  /**
   * The starts that were under way when a JVM died, according to that JVM's report. Each entry
   * counts one death.
   */
  private final List<CrashedStart> unfinished = new ArrayList<>();

  /**
   * The history notes that say that a service is held back, by resource. A resource gets only one
   * note, because all its shards may fail together.
   */
  private final Map<String, ChangeNote> notes = new TreeMap<>();

  private boolean urgent;

  private CrashCount(Documents documents, Instant now) {
    this.documents = documents;
    this.now = now;
    stored = documents.get(DocumentKey.DIRECTIVES);
    ConfigDocument config = documents.get(DocumentKey.CONFIG, ConfigDocument.class);
    DirectivesDocument read =
        stored == null ? DirectivesDocument.EMPTY : stored.as(DirectivesDocument.class);
    directives = config == null ? null : read;
    marksFailedStarts = config != null && config.featureSet() >= FAILED_STARTS_FEATURE_SET;
    if (directives != null) {
      directives.crashes().forEach(crash -> crashes.put(crash.name(), crash));
    }
  }

  /**
   * Counts the death of the JVM that wrote a node's last report, unless that JVM has left the
   * cluster cleanly.
   */
  public static CrashCount ofFormerJvm(Documents documents, String node, Instant now) {
    CrashCount count = new CrashCount(documents, now);
    count.read(node, state -> state != LeaseDocument.State.RELEASED);
    count.count(node, "join of " + node);
    return count;
  }

  /** Counts the deaths of all nodes. The DC must have read all documents. */
  public static CrashCount ofAll(Documents documents, String dc, Instant now) {
    return ofAll(documents, Set.of(), dc, now);
  }

  /**
   * Counts the deaths of all nodes, and treats the nodes in {@code ending} as if their leases were
   * already over.
   */
  public static CrashCount ofAll(Documents documents, Set<String> ending, String dc, Instant now) {
    CrashCount count = new CrashCount(documents, now);
    for (Stored report : documents.all(DocumentKey.Kind.REPORT)) {
      String node = report.key().node();
      count.read(
          node,
          state ->
              (state.isOver() || ending.contains(node)) && state != LeaseDocument.State.RELEASED);
    }
    count.count(dc, "the DC");
    // Keep a record whose count was reset as long as a dead JVM's report still shows the start.
    // Without the record's token, the same death would be counted again.
    Set<String> reported =
        count.unfinished.stream().map(CrashedStart::name).collect(Collectors.toSet());
    count
        .crashes
        .values()
        .removeIf(crash -> crash.deaths() == 0 && !reported.contains(crash.name()));
    return count;
  }

  private void read(String node, Predicate<LeaseDocument.State> died) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    if (lease == null
        || report == null
        || !died.test(lease.state())
        || !lease.incarnation().equals(report.incarnation())) {
      return;
    }
    Map<String, Long> starts = new TreeMap<>();
    OpenActivations.states(documents, node, report)
        .forEach(
            (name, state) -> {
              if (isUnfinished(state)
                  && !report.probes().results().containsKey(InstanceName.resource(name))) {
                starts.put(name, state.token());
              }
            });
    starts.forEach(
        (name, token) -> {
          ResourceState reported = report.resources().getOrDefault(name, ResourceState.STOPPED);
          boolean failed = marksFailedStarts && reported.needsStopAfterFailedStart();
          unfinished.add(
              new CrashedStart(name, token, 1, starts.size(), List.of(node), false, failed, now));
        });
  }

  /**
   * Returns whether a state shows a start that has begun and has not succeeded. This includes a
   * start that hangs or calls {@code System.exit}, and whose stop is already due.
   */
  private static boolean isUnfinished(ResourceState state) {
    return state.phase().isPossiblyActive()
        && state.phase() != ResourceState.Phase.STARTED
        && state.since() == null
        && state.token() > 0
        && !state.waitsToBegin();
  }

  private void count(String by, String via) {
    crashes.replaceAll(
        (name, crash) ->
            crash.isWithin(DEATH_WINDOW, now) || crash.avoidedUntil(now) != null
                ? withSuccesses(crash)
                : crash.forgiven());
    unfinished.sort(Comparator.comparingLong(CrashedStart::token));
    for (CrashedStart start : unfinished) {
      CrashedStart before = crashes.get(start.name());
      if (before == null ? crashes.size() < CrashedStart.LIMIT : before.token() < start.token()) {
        CrashedStart crash = withSuccesses(before == null ? start : start.after(before));
        crashes.put(crash.name(), crash);
        urgent |= crash.isSuspect();
        if (crash.heldUntil(now) != null) {
          notes.putIfAbsent(
              InstanceName.resource(crash.name()),
              new ChangeNote(by, via, now, by, crash.reason(now)));
        }
      }
    }
  }

  private CrashedStart withSuccesses(CrashedStart counted) {
    CrashedStart crash = counted;
    for (Stored report : documents.all(DocumentKey.Kind.REPORT)) {
      String node = report.key().node();
      ResourceState state =
          report.document() instanceof ReportDocument read
              ? read.resources().get(crash.name())
              : null;
      // A successful start that is older than the crashed start counts only while its node is
      // alive. An example is another instance of the same clone that is still running.
      if (state != null
          && state.since() != null
          && (state.token() > crash.token() || isAlive(node))) {
        crash = crash.startedOn(node, state.token());
      }
    }
    return crash;
  }

  private boolean isAlive(String node) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease != null && !lease.state().isOver();
  }

  /**
   * Returns the write that stores the counts in the directives, or an empty list if nothing has
   * changed.
   */
  public List<Transaction.Step> steps() {
    if (directives == null) {
      return List.of();
    }
    DirectivesDocument next = directives.withCrashes(List.copyOf(crashes.values()));
    for (ChangeNote note : notes.values()) {
      next = next.with(note);
    }
    return next.equals(directives)
        ? List.of()
        : List.of(Transaction.write(DocumentKey.DIRECTIVES, stored, next));
  }

  /**
   * Returns {@link #steps} only if a newly counted death makes a service a suspect, which changes
   * the DC's next orders. Otherwise returns an empty list, so that a first failover does not wait
   * for this write.
   */
  public List<Transaction.Step> urgentSteps() {
    return urgent ? steps() : List.of();
  }
}
