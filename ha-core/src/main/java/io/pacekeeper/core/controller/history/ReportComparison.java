package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.internal.FailureBan;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LoggedActivation;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares each report with the one before it: finds new failures for the history, and remembers
 * where each resource was last active.
 */
final class ReportComparison {
  private final Map<String, Incarnation> seen = new HashMap<>();
  private final Map<String, Home> homes = new HashMap<>();
  private final OpenFailures open = new OpenFailures();
  private final RepeatedStarts repeats;
  private boolean begun;

  /** One incarnation of a node. Its last report is kept for as long as a home refers to it. */
  static final class Incarnation {
    private ReportDocument report;

    private Incarnation(ReportDocument report) {
      this.report = report;
    }
  }

  /** The node where a resource was active, and the token of its start. */
  record Home(String node, long token, Incarnation incarnation) {
    /** Returns the last report of the incarnation that ran the resource. */
    ReportDocument lastReport() {
      return incarnation.report;
    }
  }

  ReportComparison(RepeatedStarts repeats) {
    this.repeats = repeats;
  }

  /** Reads all reports, and returns what is to be told of failures and of their ends. */
  List<Note> look(Collection<Stored> reports, Instant at) {
    List<Note> failures = new ArrayList<>();
    repeats.expire(at, failures);
    for (Stored stored : reports) {
      ReportDocument report = stored.as(ReportDocument.class);
      String node = stored.key().node();
      ReportDocument before = lastReport(node);
      if (report != null && !report.equals(before)) {
        Incarnation incarnation = seen.get(node);
        if (incarnation == null || !incarnation.report.incarnation().equals(report.incarnation())) {
          incarnation = new Incarnation(report);
          seen.put(node, incarnation);
        }
        incarnation.report = report;
        compare(node, before, incarnation, at, failures);
        open.update(node, report);
      }
    }
    if (seen.size() > reports.size()) {
      seen.keySet()
          .retainAll(reports.stream().map(one -> one.key().node()).collect(Collectors.toSet()));
      open.retain(seen.keySet());
    }
    if (!begun) {
      findLaterActivations();
    }
    // Failures from before this node became DC are already in the history.
    List<Note> told = begun ? failures : List.of();
    begun = true;
    return told;
  }

  /** A new DC may find the last report of a lost node, whose resources have run elsewhere since. */
  private void findLaterActivations() {
    Map<String, Instant> latest = new HashMap<>();
    homes.forEach((resource, home) -> {
      ActivationLog log = home.lastReport().log();
      if (log != null && log.stamp() != null) {
        latest.put(resource, log.stamp().at());
      }
    });
    seen.forEach((node, incarnation) -> {
      ReportDocument report = incarnation.report;
      for (LoggedActivation activation :
          report.log() == null ? List.<LoggedActivation>of() : report.log().activations()) {
        if (activation.from().isAfter(latest.getOrDefault(activation.resource(), Instant.MAX))) {
          latest.put(activation.resource(), activation.from());
          homes.put(
              activation.resource(), new Home(node, lastToken(activation.resource()), incarnation));
        }
      }
    });
  }

  private void compare(
      String node,
      @Nullable ReportDocument before,
      Incarnation incarnation,
      Instant at,
      List<Note> failures) {
    ReportDocument report = incarnation.report;
    boolean same = before != null && before.incarnation().equals(report.incarnation());
    report
        .resources()
        .forEach((resource, state) -> {
          if (state.phase() == ResourceState.Phase.STARTED) {
            homes.merge(
                resource,
                new Home(node, state.token(), incarnation),
                (known, one) -> known.token() > one.token() ? known : one);
            repeats.started(resource, node, state.token(), at, failures);
          }
          ResourceState then = before == null || !same ? null : before.resources().get(resource);
          Failure failure = state.failure();
          if (failure != null && !isKnown(failure, then)) {
            open.add(resource, node, failure, state.token());
            if (!repeats.failed(resource, node, state, failure, at, failures)) {
              failures.add(failed(node, resource, failure, state.failcount(), at));
            }
          }
        });
  }

  /** A failure stays the same when its next attempt becomes due. */
  private static boolean isKnown(Failure failure, @Nullable ResourceState then) {
    return then != null && failure.withRetry(then.retry()).equals(then.failure());
  }

  private static Note failed(
      String node, String resource, Failure failure, int failcount, Instant at) {
    String text =
        "%s of %s failed on %s: %s (%s)"
            .formatted(
                failure.operation().name().toLowerCase(Locale.ROOT),
                resource,
                node,
                failure.reason(),
                FailureBan.effect(failure.reason(), failcount));
    return new Note(at, Kind.FAILURE, node, resource, 0, text);
  }

  /** Forgets the resources that are not among these. */
  void retain(Set<String> resources) {
    homes.keySet().removeIf(name -> !resources.contains(InstanceName.resource(name)));
  }

  /** Returns the node where a resource was last active, or null if that is not known. */
  @Nullable String home(String resource) {
    Home home = homes.get(resource);
    return home == null ? null : home.node();
  }

  /** Returns the same with the details of that activation. */
  @Nullable Home homeOf(String resource) {
    return homes.get(resource);
  }

  /** Returns the last report of a node, or null if it has none. */
  @Nullable ReportDocument lastReport(String node) {
    Incarnation incarnation = seen.get(node);
    return incarnation == null ? null : incarnation.report;
  }

  OpenFailures failures() {
    return open;
  }

  /** Returns the token with which a resource last ran, or 0 if it is not known to have run. */
  long lastToken(String resource) {
    Home home = homes.get(resource);
    return home == null ? 0 : home.token();
  }
}
