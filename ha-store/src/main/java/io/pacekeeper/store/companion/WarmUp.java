package io.pacekeeper.store.companion;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.core.lease.PreparedDeath;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Runs the code that reports a death, but sends none of its steps. It takes the real lease, because
 * the death of another incarnation would leave most of that code cold. Not thread-safe.
 *
 * @param <T> an operation of the store
 */
public final class WarmUp<T> {
  /** Few passes read, and all pause, because the node needs the processors and the store. */
  public static final Duration PAUSE = Duration.ofMillis(4);

  private static final int READ_EVERY = 20;

  /** Enough for the JIT to compile the code. */
  private static final int PASSES = 200;

  private final String node;
  private final Function<Transaction, List<T>> encoder;
  private Map<DocumentKey, Stored> read = Map.of();
  private int passes;

  public WarmUp(String node, Function<Transaction, List<T>> encoder) {
    this.node = node;
    this.encoder = encoder;
  }

  public boolean hasBegun() {
    return passes > 0;
  }

  public boolean isDone() {
    return passes >= PASSES;
  }

  /** Returns whether to {@link #take} the {@link #keys} before the next pass. */
  public boolean wantsRead() {
    return passes % READ_EVERY == 0;
  }

  public List<DocumentKey> keys() {
    return sample().keys();
  }

  public void take(Map<DocumentKey, Stored> documents) {
    read = documents;
  }

  public void pass(PreparedDeath<T> plan) {
    DeathReport<T> report = new DeathReport<>(sample(), encoder, 0, 0);
    report.begin(plan, Instant.now());
    report.read(read, Instant.now());
    passes++;
    if (isDone()) {
      read = Map.of(); // A companion has little heap.
    }
  }

  private DeathCertificate sample() {
    Stored stored = read.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    return new DeathCertificate(node, lease == null ? "nobody" : lease.incarnation());
  }
}
