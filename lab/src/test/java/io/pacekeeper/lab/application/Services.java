package io.pacekeeper.lab.application;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.lab.application.Fact.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The application's services and shards. */
final class Services {
  /** So long that a dependent which does not wait is caught. */
  private static final Duration START = Duration.ofMillis(200);

  private final Recorder recorder;
  private final ScheduledExecutorService saver = Executors.newSingleThreadScheduledExecutor();

  Services(Recorder recorder) {
    this.recorder = recorder;
  }

  List<Resource> of(Release release) {
    return Stream.of(
            Resource.whileOpen("ledger", this::open),
            Resource.whileOpen("invoices", this::open).after("ledger"),
            Resource.whileOpen("pool", this::open).group("front", 1).after("invoices"),
            Resource.whileOpen("api", this::open).group("front", 2),
            Resource.whileOpen(release.ownService(), this::open),
            Resource.of("cache", Replica::new).promotable(clone -> {}),
            Resource.whileOpen("tenant", this::openShard)
                .shards(release.shards, release.other().shards)
                .checkpoints())
        .map(Resource.Builder::build)
        .toList();
  }

  private AutoCloseable open(Activation activation) throws IOException {
    AutoCloseable active = recorder.active(activation.resource(), activation.fencingToken());
    LockSupport.parkNanos(START.toNanos());
    recorder.note(Kind.READY, activation.resource(), activation.fencingToken(), 0, "");
    return active;
  }

  private AutoCloseable openShard(Activation activation) throws IOException {
    String shard = "tenant:" + activation.instance();
    long token = activation.fencingToken();
    AutoCloseable active = recorder.active(shard, token);
    long found = Long.parseLong(activation.checkpoints().get("offset").orElse("0"));
    recorder.note(Kind.FOUND, shard, token, found, activation.declaredInstances().orElseThrow());
    Future<?> saves =
        saver.scheduleWithFixedDelay(() -> save(shard, activation), 0, 500, TimeUnit.MILLISECONDS);
    return () -> {
      saves.cancel(false);
      active.close();
    };
  }

  private void save(String shard, Activation activation) {
    long offset = System.nanoTime();
    activation
        .checkpoints()
        .saveAsync(Map.of("offset", Long.toString(offset)))
        .thenRun(() -> recorder.note(Kind.SAVED, shard, activation.fencingToken(), offset, ""));
  }

  /** Counts as active while it is the primary. */
  private final class Replica implements ResourceAgent {
    private AutoCloseable primary = () -> {};

    @Override
    public void start(Activation activation) {
      activation.promotionScore(1);
    }

    @Override
    public void promote(Activation activation) throws IOException {
      primary = recorder.active("cache", activation.fencingToken());
    }

    @Override
    public void demote() throws Exception {
      primary.close();
      primary = () -> {};
    }

    @Override
    public void stop() throws Exception {
      demote();
    }
  }
}
