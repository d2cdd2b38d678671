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
 * Runs the companion's code for reporting a JVM's death many times without writing to the store, so
 * that the JIT has compiled the code before a real death. Each pass builds a report for the real
 * holder of the node's lease, because a report for an invented JVM would skip most of the code. Not
 * thread-safe.
 *
 * <p>The companion warms up even with {@code warmup(false)}, because it benefits most, and uses no
 * thread of the application.
 *
 * @param <T> an operation of the store
 */
public final class WarmUp<T> {
  /**
   * The pause between two practice runs of the code that reports a death, so that the companion's
   * warm-up does not take the processors and the store away from the node.
   */
  public static final Duration PAUSE = Duration.ofMillis(4);

  private static final int READ_EVERY = 20;

  /**
   * How many times the companion runs the code that reports a death for practice, which is enough
   * for the JIT to compile that code.
   */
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

  /**
   * Returns whether the caller has to read the documents named by {@link #keys} from the store, and
   * pass them to {@link #take}, before the next pass of the warm-up.
   */
  public boolean wantsRead() {
    return passes % READ_EVERY == 0;
  }

  public List<DocumentKey> keys() {
    return sample().keys();
  }

  public void take(Map<DocumentKey, Stored> documents) {
    read = documents;
  }

  /** Practises once, and returns the report, whose steps must not be carried out. */
  public DeathReport<T> pass(PreparedDeath<T> plan) {
    DeathReport<T> report = new DeathReport<>(sample(), encoder, 0, 0);
    report.begin(plan, Instant.now());
    report.read(read, Instant.now());
    passes++;
    if (isDone()) {
      // Release the documents that were read from the store once the warm-up is over, because a
      // companion has little heap.
      read = Map.of();
    }
    return report;
  }

  private DeathCertificate sample() {
    Stored stored = read.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    return new DeathCertificate(node, lease == null ? "nobody" : lease.incarnation());
  }
}
