package io.pacekeeper.core.controller.dc.declarations;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.internal.JobHost.TurnedOff;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.CheckpointNotes;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records the periods during which a job was turned off, so that the job does not catch up on their
 * due times when it is turned on again.
 *
 * <p>A node that has a job turned off lists the job as such, instead of declaring it. A period
 * begins when some node lists the job in this way, and neither a node nor the release in force
 * declares it. The period ends when the job is declared again.
 *
 * <p>The periods are stored in the job's checkpoints, so that the job can drop the ones it has
 * processed with its next save. The DC reads those checkpoints only when the job's declarations
 * have changed.
 */
public final class TurnedOffJobs {
  private static final long RETRY = Duration.ofSeconds(1).toNanos();
  private static final int MAX_READS = 100;

  private final ClusterDocuments documents;
  private final Outbox out;
  private final Runnable onFailure;

  /** The jobs whose notes may be outdated. */
  private final Set<String> unchecked = new TreeSet<>();

  private List<DeclaredDocument> listed = List.of();
  private @Nullable Map<String, ResourceDefinition> inForce;
  private Set<String> off = Set.of();
  private int configVersion;
  private boolean underWay;
  private long retryAtNanos = Long.MAX_VALUE;

  public TurnedOffJobs(ClusterDocuments documents, Outbox out, Runnable onFailure) {
    this.documents = documents;
    this.out = out;
    this.onFailure = onFailure;
  }

  /** Follows the declarations of these nodes, which may be down. */
  public void look(Map<String, NodeTracker.Entry> nodes, Moment now) {
    Stored config = documents.get(DocumentKey.CONFIG);
    if (config == null) {
      return;
    }
    configVersion = config.version();
    followDefinitions(documents.effective().definitions());
    listed = new ArrayList<>();
    Set<String> next = new HashSet<>();
    nodes.forEach((node, entry) -> {
      var declared = documents.get(DocumentKey.declared(node), DeclaredDocument.class);
      if (declared != null && DeclarationUpdate.isListed(documents, node, entry)) {
        listed.add(declared);
        next.addAll(declared.turnedOff());
      }
    });
    next.removeIf(this::isDeclared);
    unchecked.addAll(Sets.symmetricDifference(off, next));
    off = next;
    if (retryAtNanos == Long.MAX_VALUE || now.nanos() - retryAtNanos >= 0) {
      retryAtNanos = Long.MAX_VALUE;
      read();
    }
  }

  /** An earlier DC may have left a note open. A start ends it, but a paused job has none. */
  @SuppressWarnings("ReferenceEquality") // Comparing all definitions would take too long.
  private void followDefinitions(Map<String, ResourceDefinition> next) {
    Map<String, ResourceDefinition> before = inForce;
    if (next == before) {
      return;
    }
    for (ResourceDefinition one : next.values()) {
      if (one.handling().job()
          && (before == null
              ? one.targetRole() == TargetRole.STOPPED
              : !before.containsKey(one.id()))) {
        unchecked.add(one.id());
      }
    }
    inForce = next;
  }

  private boolean isDeclared(String job) {
    return (inForce != null && inForce.containsKey(job))
        || listed.stream().anyMatch(one -> one.declarations().resources().containsKey(job));
  }

  private void read() {
    if (underWay || unchecked.isEmpty()) {
      return;
    }
    Set<String> jobs = ImmutableSet.copyOf(Iterables.limit(unchecked, MAX_READS));
    unchecked.removeAll(jobs);
    underWay = true;
    out.read(
        Effect.Interest.inCheckpoints(jobs),
        (found, at) -> found.ifPresentOrElse(all -> write(all, at), () -> retry(jobs, at)));
  }

  private void write(List<Stored> found, Moment now) {
    CheckpointNotes notes = new CheckpointNotes();
    Set<String> jobs = new HashSet<>();
    for (Stored stored : found) {
      if (stored.document() instanceof CheckpointsDocument saved
          && JobRecord.isIn(saved.values())) {
        String job = stored.key().node();
        CheckpointsDocument noted = saved.withTurnedOff(notes(job, saved, now.wall()));
        if (!noted.equals(saved)) {
          (notes.add(stored, noted) ? jobs : unchecked).add(job);
        }
      }
    }
    if (jobs.isEmpty()) {
      goOn();
      return;
    }
    List<Transaction.Step> steps = new ArrayList<>(notes.steps());
    // Another DC may have put the job in force meanwhile.
    steps.add(new Transaction.Check(DocumentKey.CONFIG, configVersion));
    out.commit(
        steps,
        answer -> {
          switch (answer.result()) {
            case COMMITTED, REFUSED -> goOn();
            case CONFLICTED, UNCERTAIN -> retry(jobs, now);
          }
        });
  }

  private List<TurnedOff> notes(String job, CheckpointsDocument saved, Instant now) {
    List<TurnedOff> notes = new ArrayList<>(saved.turnedOff());
    if (off.contains(job) && notes.stream().allMatch(note -> note.until() != null)) {
      notes.add(new TurnedOff(now, null));
    }
    return isDeclared(job) ? saved.turnedOffUntil(now) : notes;
  }

  private void goOn() {
    underWay = false;
    read();
  }

  private void retry(Set<String> jobs, Moment since) {
    underWay = false;
    unchecked.addAll(jobs);
    retryAtNanos = since.nanos() + RETRY;
    onFailure.run();
  }

  public long wakeAtNanos() {
    return retryAtNanos;
  }
}
