package io.pacekeeper.core.lease;

import com.google.common.collect.ImmutableList;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a companion has read of its node while the JVM lives, so that a death needs no reading. The
 * succession plan is encoded when it is read; a death only adds the evidence. The documents may be
 * outdated. The transaction then fails, because it compares their versions. Instances are
 * immutable.
 *
 * @param <T> an operation of the store
 */
public final class PreparedDeath<T> {
  private final DocumentKey planKey;
  private final Function<Transaction, List<T>> encoder;
  private final Map<DocumentKey, Stored> documents;
  private final @Nullable PlanDocument plan;
  private final List<T> planOperations;

  private PreparedDeath(
      DocumentKey planKey,
      Function<Transaction, List<T>> encoder,
      Map<DocumentKey, Stored> documents,
      @Nullable PlanDocument plan,
      List<T> planOperations) {
    this.planKey = planKey;
    this.encoder = encoder;
    this.documents = documents;
    this.plan = plan;
    this.planOperations = planOperations;
  }

  /**
   * Returns one that has read nothing yet.
   *
   * @param encoder turns a transaction into operations of the store
   */
  public static <T> PreparedDeath<T> of(String node, Function<Transaction, List<T>> encoder) {
    return new PreparedDeath<>(DocumentKey.plan(node), encoder, Map.of(), null, List.of());
  }

  /** Returns the documents to follow: the plan, and then those that the evidence needs. */
  public List<DocumentKey> keys() {
    return ImmutableList.<DocumentKey>builder()
        .add(planKey)
        .addAll(DeathCertificate.keys(planKey.node()))
        .build();
  }

  /** Returns one that knows a document as it was read, or that it does not exist. */
  public PreparedDeath<T> with(DocumentKey key, @Nullable Stored stored) {
    if (!key.equals(planKey)) {
      Map<DocumentKey, Stored> read = new HashMap<>(documents);
      read.compute(key, (same, old) -> stored);
      return new PreparedDeath<>(planKey, encoder, read, plan, planOperations);
    }
    return stored != null && stored.document() instanceof PlanDocument read && !read.isUsed()
        ? new PreparedDeath<>(
            planKey, encoder, documents, read, encoder.apply(new Transaction(read.steps(stored))))
        : new PreparedDeath<>(planKey, encoder, documents, null, List.of());
  }

  /** Returns the incarnation that there is a plan for, or null if there is no plan. */
  public @Nullable String plannedFor() {
    return plan == null ? null : plan.incarnation();
  }

  /**
   * Returns the transaction that uses the plan and confirms the death. It is empty if there is no
   * plan for this death, or if the evidence does not end the lease.
   */
  List<T> operations(DeathCertificate certificate, Instant now) {
    if (plan == null || !plan.isFor(certificate.incarnation(), now)) {
      return List.of();
    }
    Transaction evidence = certificate.write(documents, now);
    if (evidence == null || !DeathCertificate.endsLease(evidence)) {
      return List.of();
    }
    List<T> all = new ArrayList<>(planOperations);
    all.addAll(encoder.apply(evidence));
    return all;
  }
}
