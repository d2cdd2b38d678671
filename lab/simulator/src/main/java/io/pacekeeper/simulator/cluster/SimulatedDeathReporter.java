package io.pacekeeper.simulator.cluster;

import com.google.common.collect.Maps;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.core.lease.PreparedDeath;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.testkit.store.StoreClient;
import io.pacekeeper.testkit.time.SkewedClock;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link DeathReport} on the store in memory. The real companion blocks while it
 * waits for an answer; this one goes on when the answer arrives.
 */
final class SimulatedDeathReporter implements DeathReporter {
  private static final long SOON_NANOS = Duration.ofMillis(5).toNanos();
  private static final long ANSWER_TIMEOUT_NANOS = DeathReport.ANSWER_TIMEOUT.toNanos();

  private final SimulatedCluster cluster;
  private final String node;
  private final StoreClient layer;
  private final Timeline timeline;
  private final SkewedClock clock;
  private final Log log;
  private final Runnable finished;
  private @Nullable DeathReport<Transaction> report;
  private long giveUpAtNanos;
  private long request;
  private String explanation = "";

  /** What the companion has heard of its node so far, which may be outdated. */
  private PreparedDeath<Transaction> prepared;

  /** The incarnation whose host is still to be cleaned up, or null. */
  private @Nullable String toCleanUp;

  /**
   * Makes one.
   *
   * @param finished called when a confirmation has come to its end
   */
  SimulatedDeathReporter(
      SimulatedCluster cluster,
      String node,
      StoreClient layer,
      Timeline timeline,
      SkewedClock clock,
      Log log,
      Runnable finished) {
    this.cluster = cluster;
    this.node = node;
    this.layer = layer;
    this.timeline = timeline;
    this.clock = clock;
    this.log = log;
    this.finished = finished;
    this.prepared = PreparedDeath.of(node, List::of);
  }

  @Override
  public void open(Log said) {
    layer.start(this::hear);
  }

  @Override
  public String confirm(String incarnation, long giveUpAt) {
    toCleanUp = cluster.hosts().hasList(node) ? incarnation : null;
    giveUpAtNanos = giveUpAt;
    Host host = toCleanUp == null ? Host.UNKNOWN : Host.STOPPING;
    carryOut(newReport(incarnation, host).begin(prepared, clock.now().wall()));
    return "of incarnation " + incarnation + " the death is being written down";
  }

  @Override
  public void explain(String how) {
    explanation = how;
  }

  @Override
  public void close() {
    layer.close();
  }

  /** Returns whether a confirmation is on its way. */
  boolean isBusy() {
    return report != null;
  }

  private DeathReport<Transaction> newReport(String incarnation, Host host) {
    DeathCertificate certificate = new DeathCertificate(node, incarnation, host, explanation);
    report = new DeathReport<>(certificate, List::of, clock.now().nanos(), giveUpAtNanos);
    return report;
  }

  private void follow(Input.FromLayer input) {
    if (input instanceof Input.Connected) {
      layer.execute(new Effect.Watch(new Effect.Interest(node, false)));
      layer.execute(new Effect.Refresh(Set.copyOf(prepared.keys())));
    } else if (input instanceof Input.Changed changed) {
      prepared = prepared.with(changed.stored().key(), changed.stored());
    } else if (input instanceof Input.Removed removed) {
      prepared = prepared.with(removed.key(), null);
    }
  }

  private void carryOut(DeathReport.Step<Transaction> step) {
    request++;
    switch (step) {
      case DeathReport.Send<Transaction> send ->
          ask(new Effect.Commit(request, together(send.operations())));
      case DeathReport.Read<Transaction> read ->
          timeline.after(
              read.afterNanos(),
              () -> ask(new Effect.Read(request, new Effect.Interest(node, false))));
      case DeathReport.Done<Transaction> done -> finish(done.result());
    }
  }

  private static Transaction together(List<Transaction> parts) {
    List<Transaction.Step> steps = new ArrayList<>();
    SortedMap<DocumentKey, Long> leases = new TreeMap<>();
    for (Transaction part : parts) {
      steps.addAll(part.steps());
      leases.putAll(part.leases());
    }
    return new Transaction(steps, leases);
  }

  private void ask(Effect.ToLayer effect) {
    long asked = request;
    layer.execute(effect);
    timeline.after(
        ANSWER_TIMEOUT_NANOS,
        () -> {
          if (request == asked && report != null) {
            layer.forgetSession(0);
          }
        });
  }

  private void hear(Input.FromLayer input) {
    DeathReport<Transaction> open = report;
    long now = clock.now().nanos();
    if (open == null) {
      follow(input);
    } else if (input instanceof Input.ReadDone done && done.request() == request) {
      carryOut(open.read(Maps.uniqueIndex(done.documents(), Stored::key), clock.now().wall()));
    } else if (input instanceof Input.Committed committed && committed.request() == request) {
      carryOut(open.committed(now));
    } else if (input instanceof Input.ReadFailed failed && failed.request() == request) {
      carryOut(open.failed(failed.reason(), false, now));
    } else if (input instanceof Input.Conflicted conflicted && conflicted.request() == request) {
      carryOut(open.failed(conflicted.key() + " has changed", false, now));
    } else if (input instanceof Input.Uncertain uncertain && uncertain.request() == request) {
      carryOut(open.failed("the store does not answer", false, now));
    } else if (input instanceof Input.Refused refused && refused.request() == request) {
      carryOut(open.failed(refused.reason(), true, now));
    }
  }

  private void finish(String how) {
    report = null;
    log.say(how);
    String incarnation = toCleanUp;
    if (incarnation != null) {
      toCleanUp = null;
      timeline.after(
          cluster.random().logBetween(SOON_NANOS, ANSWER_TIMEOUT_NANOS),
          () -> cleanUp(incarnation));
      return;
    }
    close();
    timeline.after(SOON_NANOS, finished);
  }

  private void cleanUp(String incarnation) {
    Host host = cluster.hosts().cleanUp(node) ? Host.STOPPED : Host.UNKNOWN;
    carryOut(newReport(incarnation, host).begin());
  }
}
