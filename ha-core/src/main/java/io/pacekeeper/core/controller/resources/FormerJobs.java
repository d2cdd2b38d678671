package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.CheckpointNotes;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the checkpoints of jobs that no node declares any more. This happens only when a node
 * finds that the cluster has reached its limit of checkpoint documents, and only to jobs that have
 * been undeclared for a day.
 *
 * <p>The DC records in a job's checkpoints since when the job has been undeclared. The time of the
 * last save would be no substitute, because a declared job may run only monthly. Each write is a
 * compare-and-set, so it fails if the job has started again.
 */
final class FormerJobs {

  /** Reading all checkpoints is costly, so one look serves all changes of this time. */
  private static final long LOOK_AFTER = Duration.ofMinutes(10).toNanos();

  /** For so long after a search in vain, starts fail without another. */
  private static final long SEARCH_AGAIN = Duration.ofSeconds(10).toNanos();

  private static final int MAX_DELETIONS = 200;

  private final String node;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final NodeLifecycle lifecycle;
  private @Nullable EffectiveResources effective;
  private Set<String> jobs = Set.of();
  private @Nullable Long lookAtNanos;
  private @Nullable Long inVainNanos;
  private boolean looks;
  private int roomWanted;

  /** The read or write that is under way, or 0. */
  private long request;

  FormerJobs(String node, ClusterDocuments documents, Outbox out, NodeLifecycle lifecycle) {
    this.node = node;
    this.documents = documents;
    this.out = out;
    this.lifecycle = lifecycle;
  }

  /** Asks for the room of one document. Returns false if there is none to be had. */
  boolean askForRoom(Moment now) {
    if (inVainNanos != null && now.nanos() - inVainNanos < SEARCH_AGAIN) {
      return false;
    }
    roomWanted++;
    return true;
  }

  boolean isMakingRoom() {
    return roomWanted > 0;
  }

  @SuppressWarnings("ReferenceEquality") // Comparing all definitions would take too long.
  void advance(Moment now) {
    if (documents.effective() != effective && lifecycle.isDc() && config() != null) {
      effective = documents.effective();
      Set<String> before = jobs;
      jobs =
          effective.definitions().values().stream()
              .filter(one -> one.handling().job())
              .map(ResourceDefinition::id)
              .collect(Collectors.toSet());
      if (!jobs.equals(before)) {
        lookLater(now);
      }
    }
    if (lookAtNanos != null && now.nanos() - lookAtNanos >= 0) {
      lookAtNanos = null;
      looks = true;
    }
    if ((looks || isMakingRoom()) && request == 0 && lifecycle.mayAct(now)) {
      request = out.read(Effect.Interest.inCheckpoints(Set.of()));
    }
  }

  private void lookLater(Moment now) {
    if (lookAtNanos == null) {
      lookAtNanos = now.nanos() + LOOK_AFTER;
    }
  }

  private @Nullable ConfigDocument config() {
    return documents.get(DocumentKey.CONFIG, ConfigDocument.class);
  }

  /** Takes in an input, and returns whether it answers the request under way. */
  boolean take(Input input, Moment now) {
    if (request == 0) {
      return false;
    }
    if (input instanceof Input.ReadDone done && done.request() == request) {
      request = 0;
      read(done.documents(), now);
    } else if (input instanceof Input.ReadFailed failed && failed.request() == request) {
      request = 0;
      giveUp(now);
    } else {
      return false;
    }
    return true;
  }

  private void giveUp(Moment now) {
    inVainNanos = now.nanos();
    roomWanted = 0;
    looks = false;
    lookLater(now);
  }

  private void read(List<Stored> all, Moment now) {
    ConfigDocument config = config();
    if (config == null || !lifecycle.mayAct(now)) {
      giveUp(now);
      return;
    }
    Set<String> declared = declared(config);
    List<Stored> expired = new ArrayList<>();
    CheckpointNotes notes = new CheckpointNotes();
    boolean more = false;
    for (Stored stored : all) {
      if (stored.document() instanceof CheckpointsDocument job && JobRecord.isAllOf(job.values())) {
        boolean gone = !declared.contains(InstanceName.resource(stored.key().node()));
        Instant since = job.undeclaredSince();
        if (gone != (since != null)) {
          more |= !notes.add(stored, job.withUndeclaredSince(gone ? now.wall() : null));
        } else if (job.isExpired(now.wall())) {
          expired.add(stored);
        }
      }
    }
    if (isMakingRoom() && !expired.isEmpty()) {
      delete(expired, now);
      return;
    }
    if (isMakingRoom()) {
      inVainNanos = now.nanos();
    }
    roomWanted = 0;
    looks = more;
    if (!notes.steps().isEmpty()) {
      write(notes.steps(), now, () -> {});
    }
  }

  private Set<String> declared(ConfigDocument config) {
    Set<String> ids = new HashSet<>();
    config.applications().values().forEach(one -> ids.addAll(one.resources().keySet()));
    for (Stored stored : documents.all(DocumentKey.Kind.MEMBER)) {
      if (stored.document() instanceof MemberDocument member) {
        ids.addAll(member.agents());
      }
    }
    return ids;
  }

  private void delete(List<Stored> expired, Moment now) {
    List<Stored> oldest =
        expired.stream()
            .sorted(Comparator.comparingLong(Stored::modified))
            .limit(Math.min(roomWanted, MAX_DELETIONS))
            .toList();
    String text =
        "the checkpoints were at their limit, so this node deleted those of jobs that nobody has declared for a day: "
            + ManualOperations.list(oldest.stream().map(one -> one.key().node()).toList());
    write(
        oldest.stream()
            .<Transaction.Step>map(one -> new Transaction.Delete(one.key(), one.version()))
            .toList(),
        now,
        () -> out.publish(new ClusterEvent.Warned(node, text, Warning.Kind.STORE)));
  }

  /** Afterwards the starts that wait count the documents again, and ask for what is missing. */
  private void write(List<Transaction.Step> steps, Moment now, Runnable committed) {
    out.commit(
        steps,
        answer -> {
          request = 0;
          roomWanted = 0;
          switch (answer.result()) {
            case COMMITTED -> committed.run();
            case REFUSED -> giveUp(now);
            case CONFLICTED, UNCERTAIN -> lookLater(now);
          }
        });
    request = out.lastRequest();
  }

  long wakeAtNanos() {
    return lookAtNanos == null ? Long.MAX_VALUE : lookAtNanos;
  }
}
