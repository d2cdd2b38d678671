package io.pacekeeper.core.lease;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The protocol by which a companion reports one death. It sends the evidence with the succession
 * plan once. If there is no plan or that fails, it reads and writes the evidence alone, until that
 * succeeds, is no longer needed, or the time is over.
 *
 * <p>The caller carries out each {@link Step} and passes on the answer. The real companion, the
 * simulator and the warm-up all use this class.
 *
 * @param <T> an operation of the store
 */
public final class DeathReport<T> {
  /** How long a server may take to answer before the caller asks another one. */
  public static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

  private static final long RETRY_NANOS = Duration.ofMillis(5).toNanos();

  /** What the caller has to do next. */
  @SuppressWarnings("UnusedTypeParameter") // It gives the operations of a Send their type.
  public sealed interface Step<T> {}

  /** Send one transaction, and call {@link #committed} or {@link #failed}. */
  public record Send<T>(List<T> operations) implements Step<T> {}

  /** Wait, read these documents, and call {@link #read} or {@link #failed}. */
  public record Read<T>(long afterNanos, List<DocumentKey> keys) implements Step<T> {}

  /** The report is over, and this sentence says how it ended. */
  public record Done<T>(String result) implements Step<T> {}

  private final DeathCertificate certificate;
  private final Function<Transaction, List<T>> encoder;
  private final long begunNanos;
  private final long giveUpAtNanos;
  private boolean withPlan;
  private boolean endsLease;

  /** The time of the first attempt, which is the nearest to the death. */
  private @Nullable Instant seenAt;

  /**
   * Creates a report.
   *
   * @param encoder turns the evidence into operations of the store
   */
  public DeathReport(
      DeathCertificate certificate,
      Function<Transaction, List<T>> encoder,
      long nowNanos,
      long giveUpAtNanos) {
    this.certificate = certificate;
    this.encoder = encoder;
    this.begunNanos = nowNanos;
    this.giveUpAtNanos = giveUpAtNanos;
  }

  /** Returns the first step of a report that may use a plan. */
  public Step<T> begin(PreparedDeath<T> prepared, Instant now) {
    seenAt = now;
    List<T> operations;
    try {
      operations = prepared.operations(certificate, now);
    } catch (RuntimeException e) {
      return begin(); // No plan may keep the death from being reported.
    }
    withPlan = !operations.isEmpty();
    endsLease = withPlan;
    return withPlan ? new Send<>(operations) : begin();
  }

  /** Returns the first step of a report without a plan. */
  public Step<T> begin() {
    return new Read<>(0, certificate.keys());
  }

  /** The documents have been read. Those that are not in the map do not exist. */
  public Step<T> read(Map<DocumentKey, Stored> documents, Instant now) {
    seenAt = seenAt == null ? now : seenAt;
    Transaction evidence = certificate.write(documents, seenAt);
    if (evidence == null) {
      return new Done<>(
          "incarnation "
              + certificate.incarnation()
              + " needs no confirmation: it has left, or is already confirmed dead");
    }
    endsLease = DeathCertificate.endsLease(evidence);
    return new Send<>(encoder.apply(evidence));
  }

  /** The transaction has been written. */
  public Step<T> committed(long nowNanos) {
    return new Done<>(
        "incarnation "
            + certificate.incarnation()
            + " is confirmed dead"
            + (endsLease ? ", and its lease has ended" : "; its lease had ended before")
            + ", after "
            + (nowNanos - begunNanos) / 1_000_000
            + " ms"
            + (withPlan ? "; its succession plan is in use" : ""));
  }

  /**
   * A step has failed, or got no answer. A transaction may have been written all the same; the next
   * read shows that.
   *
   * @param refused whether the store would give the same answer again
   */
  public Step<T> failed(String reason, boolean refused, long nowNanos) {
    if (withPlan) {
      withPlan = false;
      return begin();
    }
    return refused || nowNanos - giveUpAtNanos >= 0
        ? new Done<>(
            "the death of incarnation "
                + certificate.incarnation()
                + " could not be written: "
                + reason)
        : new Read<>(RETRY_NANOS, certificate.keys());
  }
}
