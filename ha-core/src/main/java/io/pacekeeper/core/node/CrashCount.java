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
 * Counts how often a JVM has died while a Java service was starting, so that such a service cannot
 * take down one node after the other. The store shows which starts were under way: it has the dead
 * node's last report (its list of active resources) and the instructions it was given. For example,
 * if node2 dies while its report shows "ledger" as starting, the {@link CrashedStart} of "ledger"
 * gets one more death. The DC (the elected node that decides for the cluster) counts, and so does a
 * joining JVM before it overwrites the report of its dead predecessor.
 *
 * <p>See {@code docs/decisions/0034-crashing-starts.md}.
 */
public final class CrashCount {
  /**
   * How long after the last death of a JVM during a service's start the service's count of such
   * deaths is reset. The time is much longer than the longest start delay.
   */
  private static final Duration DEATH_WINDOW = Duration.ofHours(1);

  /**
   * The first version of the cluster's protocol in which the DC heeds {@link CrashedStart#failed}.
   * In an older cluster, that flag is not set.
   */
  private static final int FAILED_STARTS_FEATURE_SET = 12;

  private final Documents documents;
  private final Instant now;
  private final @Nullable Stored stored;

  /**
   * The stored document that holds the counts of JVM deaths, beside the administrators' temporary
   * instructions; null if that document or the configuration is unreadable.
   */
  private final @Nullable DirectivesDocument directives;

  private final boolean marksFailedStarts;
  private final Map<String, CrashedStart> crashes = new TreeMap<>();

  /**
   * The starts that were under way when a JVM died, according to what that JVM last stored. Each
   * entry counts one death.
   */
  private final List<CrashedStart> unfinished = new ArrayList<>();

  /**
   * The entries for the cluster's history that say that a service's start is delayed after a JVM's
   * death, by resource. A resource gets only one entry, because all its parts (shards) may fail
   * together.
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
   * Counts a death against each service that a node's previous JVM was starting when it ended,
   * unless that JVM has left the cluster cleanly.
   */
  public static CrashCount ofFormerJvm(Documents documents, String node, Instant now) {
    CrashCount count = new CrashCount(documents, now);
    count.read(node, state -> state != LeaseDocument.State.RELEASED);
    count.count(node, "join of " + node);
    return count;
  }

  /**
   * Counts a death against each service that any dead node was starting. The caller, the DC, must
   * have read the stored state of all nodes.
   */
  public static CrashCount ofAll(Documents documents, String dc, Instant now) {
    return ofAll(documents, Set.of(), dc, now);
  }

  /**
   * Counts a death against each service that any dead node was starting. The nodes in {@code
   * ending} count as dead although their leases are not over yet.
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
    // Keep a record whose count was reset as long as a dead JVM's stored state still shows the
    // start. The record identifies that start; without it, the same death would be counted again.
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
      // A successful start from before the crash counts only while its node is alive. An example is
      // another copy of the same service that is still running on another node.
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
   * Returns the write that stores how often a JVM has died during each service's start, or an empty
   * list if nothing has changed.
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
   * Returns the write of the counts ({@link #steps}) only if it cannot wait: a newly counted death
   * makes a service suspected of killing JVMs, so its next start must be kept apart from other
   * starts. Otherwise, as after a first crash of unknown cause, returns an empty list, so that the
   * failover does not wait for this write.
   */
  public List<Transaction.Step> urgentSteps() {
    return urgent ? steps() : List.of();
  }
}
