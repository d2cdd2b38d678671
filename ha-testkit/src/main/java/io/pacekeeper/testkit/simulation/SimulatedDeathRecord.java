package io.pacekeeper.testkit.simulation;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.runtime.companion.DeathRecord;
import io.pacekeeper.testkit.store.StoreClient;
import io.pacekeeper.testkit.time.SkewedClock;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes deaths to the store in memory as the production companion writes them to ZooKeeper: reads
 * what there is, writes the certificate that follows from it, and does that again until it is done
 * or pointless. What blocks there goes on by itself here.
 */
final class SimulatedDeathRecord implements DeathRecord {
  private static final long RETRY_NANOS = Duration.ofMillis(5).toNanos();
  private static final long ANSWER_PATIENCE_NANOS = Duration.ofSeconds(2).toNanos();

  private final SimulatedCluster cluster;
  private final String node;
  private final StoreClient layer;
  private final Timeline timeline;
  private final SkewedClock clock;
  private final Voice voice;
  private final Runnable finished;
  private @Nullable DeathCertificate certificate;
  private long giveUpAtNanos;
  private long request;

  /** What the companion has heard of its node so far, which may be outdated. */
  private final Map<DocumentKey, Stored> followed = new TreeMap<>();

  /** The incarnation whose host is still to be cleaned up, or null. */
  private @Nullable String toCleanUp;

  /**
   * Makes one.
   *
   * @param finished called when a confirmation has come to its end
   */
  SimulatedDeathRecord(
      SimulatedCluster cluster,
      String node,
      StoreClient layer,
      Timeline timeline,
      SkewedClock clock,
      Voice voice,
      Runnable finished) {
    this.cluster = cluster;
    this.node = node;
    this.layer = layer;
    this.timeline = timeline;
    this.clock = clock;
    this.voice = voice;
    this.finished = finished;
  }

  @Override
  public void open(Voice said) {
    layer.start(this::hear);
  }

  @Override
  public String confirm(String incarnation, long giveUpAt) {
    toCleanUp = cluster.hosts().hasList(node) ? incarnation : null;
    certificate =
        new DeathCertificate(node, incarnation, toCleanUp == null ? Host.UNKNOWN : Host.STOPPING);
    giveUpAtNanos = giveUpAt;
    tryPlan(certificate);
    return "of incarnation " + incarnation + " the death is being written down";
  }

  @Override
  public void close() {
    layer.close();
  }

  /** Returns whether a confirmation is on its way. */
  boolean isBusy() {
    return certificate != null;
  }

  private void tryPlan(DeathCertificate open) {
    Transaction evidence = evidence(open, followed);
    Transaction planned =
        evidence == null
            ? null
            : open.withPlan(followed.get(DocumentKey.plan(node)), evidence, clock.now().wall());
    if (planned == null || planned.equals(evidence)) {
      read();
    } else {
      ask(new Effect.Commit(++request, planned));
    }
  }

  private void follow(Input.FromLayer input) {
    if (input instanceof Input.Connected) {
      layer.execute(new Effect.Watch(new Effect.Interest(node, false)));
      layer.execute(
          new Effect.Refresh(
              Set.of(
                  DocumentKey.plan(node),
                  DocumentKey.lease(node),
                  DocumentKey.fencing(node),
                  DocumentKey.member(node))));
    } else if (input instanceof Input.Changed changed) {
      followed.put(changed.stored().key(), changed.stored());
    } else if (input instanceof Input.Removed removed) {
      followed.remove(removed.key());
    }
  }

  private @Nullable Transaction evidence(DeathCertificate open, Map<DocumentKey, Stored> read) {
    List<DocumentKey> keys = open.keys();
    return open.write(
        read.get(keys.get(0)), read.get(keys.get(1)), read.get(keys.get(2)), clock.now().wall());
  }

  private void read() {
    if (clock.now().nanos() - giveUpAtNanos >= 0) {
      finish("gives up");
      return;
    }
    ask(new Effect.Read(++request, new Effect.Interest(node, false)));
  }

  private void ask(Effect.ToLayer effect) {
    long asked = request;
    layer.execute(effect);
    timeline.after(
        ANSWER_PATIENCE_NANOS,
        () -> {
          if (request == asked && certificate != null) {
            layer.forgetSession(0);
          }
        });
  }

  private void hear(Input.FromLayer input) {
    DeathCertificate open = certificate;
    if (open == null) {
      follow(input);
      return;
    }
    if (input instanceof Input.ReadDone done && done.request() == request) {
      write(open, done.documents());
    } else if (input instanceof Input.Committed committed && committed.request() == request) {
      finish("has written it down");
    } else if ((input instanceof Input.ReadFailed failed && failed.request() == request)
        || (input instanceof Input.Conflicted conflicted && conflicted.request() == request)
        || (input instanceof Input.Uncertain uncertain && uncertain.request() == request)) {
      request++;
      timeline.after(RETRY_NANOS, this::read);
    }
  }

  private void write(DeathCertificate open, List<Stored> documents) {
    Map<DocumentKey, Stored> read = new TreeMap<>();
    documents.forEach(stored -> read.put(stored.key(), stored));
    Transaction transaction = evidence(open, read);
    if (transaction == null) {
      finish("finds nothing left to confirm");
    } else {
      ask(new Effect.Commit(++request, transaction));
    }
  }

  private void finish(String how) {
    certificate = null;
    request++;
    voice.say(how);
    String incarnation = toCleanUp;
    if (incarnation != null) {
      toCleanUp = null;
      timeline.after(
          cluster.random().logBetween(RETRY_NANOS, ANSWER_PATIENCE_NANOS),
          () -> cleanUp(incarnation));
      return;
    }
    close();
    timeline.after(RETRY_NANOS, finished);
  }

  private void cleanUp(String incarnation) {
    certificate =
        new DeathCertificate(
            node, incarnation, cluster.hosts().cleanUp(node) ? Host.STOPPED : Host.UNKNOWN);
    read();
  }
}
