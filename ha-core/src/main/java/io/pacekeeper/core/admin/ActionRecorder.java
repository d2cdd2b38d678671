package io.pacekeeper.core.admin;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ActionLog;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ClaimNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.OperatorAction;
import io.pacekeeper.core.document.OperatorAction.Request;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds a command to the {@link ActionLog}, in the transaction of the command's own change. It takes
 * the action from what the transaction changes, so that no verb has to describe itself.
 *
 * <p>While the directives cannot be read, nothing is recorded, because a repair must still work.
 */
public final class ActionRecorder {
  private static final int MAX_DEEDS = 10;

  /** The room for the requests of one action. */
  private static final int MAX_REQUEST_BYTES = 6 * 1024;

  private final Map<DocumentKey, Stored> stored;
  private final String id;
  private final Predicate<String> isJob;

  /**
   * Creates a recorder for a command that neither pauses nor runs a job.
   *
   * @param documents the documents from which the command was planned
   * @param id differs from that of every other command
   */
  public ActionRecorder(Collection<Stored> documents, String id) {
    this(documents, id, name -> false);
  }

  /** Creates a recorder for a step that was planned from this view. */
  public ActionRecorder(ClusterView view, Requester caller) {
    this(view.stored(), caller.id(), name -> isJob(view.cib().resources().get(name)));
  }

  private ActionRecorder(Collection<Stored> documents, String id, Predicate<String> isJob) {
    this.stored = Maps.uniqueIndex(documents, Stored::key);
    this.id = id;
    this.isJob = isJob;
  }

  private static boolean isJob(@Nullable ResourceDefinition definition) {
    return definition != null && definition.handling().job();
  }

  /**
   * Returns the transaction with the action that it carries out; unchanged if it adds no note.
   *
   * @param complete whether the command is done once this is written
   */
  public Transaction recording(Transaction transaction, boolean complete) {
    List<ChangeNote> notes = new ArrayList<>();
    for (Transaction.Step step : transaction.steps()) {
      List<ChangeNote> added = new ArrayList<>(notes(written(step)));
      // One by one, because two commands in one instant may have equal notes.
      notes(before(step.key())).forEach(added::remove);
      notes.addAll(added);
    }
    DirectivesDocument directives = directives();
    if (notes.isEmpty() || directives == null) {
      return transaction;
    }
    OperatorAction action = action(transaction, notes, complete);
    List<Transaction.Step> steps = new ArrayList<>(transaction.steps());
    if (steps.stream().noneMatch(step -> written(step) instanceof DirectivesDocument)) {
      steps.add(writing(directives));
    }
    steps.replaceAll(step -> adding(action, step));
    return new Transaction(steps, transaction.leases());
  }

  /** Returns the write of the outcome, or null if the command has recorded no action. */
  public @Nullable Transaction concluding(Ending ending, String outcome) {
    OperatorAction earlier = earlier();
    DirectivesDocument directives = directives();
    return earlier == null || directives == null
        ? null
        : Transaction.of(adding(earlier.withOutcome(ending, outcome), writing(directives)));
  }

  private OperatorAction action(Transaction step, List<ChangeNote> notes, boolean complete) {
    ChangeNote first = notes.getFirst();
    Instant now = first.at();
    OperatorAction earlier = earlier();
    if (earlier == null) {
      ChangeNote author = new ChangeNote(first.by(), first.via(), now, first.node(), null);
      earlier = new OperatorAction(id, author, now, List.of(), List.of(), 0, false, null, "");
    }
    Set<String> deeds = new LinkedHashSet<>(earlier.deeds());
    notes.stream()
        .filter(note -> ClaimNote.parse(note) == null)
        // The note that closes a move repeats its deed, which may be among the omitted ones.
        .filter(note -> deeds.isEmpty() || Objects.equals(note.deed(), note.what()))
        .map(ChangeNote::deed)
        .filter(Objects::nonNull)
        .forEach(deeds::add);
    List<Request> requests = new ArrayList<>(earlier.requests());
    for (Request request : requests(step, now)) {
      // A move that is not sticky ends its own constraint, which is then of no interest.
      if (!(request.ended() && requests.removeIf(own -> isConstraint(own, request.owner())))) {
        requests.add(request);
      }
    }
    List<String> keptDeeds = deeds.stream().limit(MAX_DEEDS).toList();
    List<Request> keptRequests = fitting(requests);
    return new OperatorAction(
        id,
        earlier.author(),
        now,
        keptDeeds,
        keptRequests,
        earlier.omitted()
            + subjects(requests)
            - subjects(keptRequests)
            + deeds.size()
            - keptDeeds.size(),
        earlier.run() || requestsRun(),
        complete ? Ending.DONE : null,
        "");
  }

  private static boolean isConstraint(Request request, String id) {
    return request.state() == null && !request.ended() && request.owner().equals(id);
  }

  private List<Request> requests(Transaction transaction, Instant now) {
    RequestChanges changes = new RequestChanges(now, isJob);
    for (Transaction.Step step : transaction.steps()) {
      Document before = before(step.key());
      if (written(step) instanceof DirectivesDocument after) {
        changes.compare(
            before instanceof DirectivesDocument old ? old : DirectivesDocument.EMPTY, after);
      } else if (written(step) instanceof NodeDocument after) {
        changes.compare(
            step.key().node(),
            before instanceof NodeDocument old ? old : NodeDocument.EMPTY,
            after);
      }
    }
    return changes.requests();
  }

  /** Returns the first requests and subjects, as many as there is room for. */
  private static List<Request> fitting(List<Request> requests) {
    List<Request> kept = new ArrayList<>();
    int room = MAX_REQUEST_BYTES;
    for (Request request : requests) {
      room -= request.withSubjects(List.of()).bytes();
      List<String> subjects = new ArrayList<>();
      for (String subject : request.subjects()) {
        room -= subject.length() + 3;
        if (room >= 0) {
          subjects.add(subject);
        }
      }
      if (!subjects.isEmpty()) {
        kept.add(request.withSubjects(subjects));
      }
    }
    return kept;
  }

  private static int subjects(List<Request> requests) {
    return requests.stream()
        .filter(one -> one.state() != null)
        .mapToInt(one -> one.subjects().size())
        .sum();
  }

  /** A run gets its note when the node has answered, and the request is still stored then. */
  private boolean requestsRun() {
    return stored.values().stream()
        .map(one -> one.as(RequestsDocument.class))
        .filter(Objects::nonNull)
        .flatMap(open -> open.requests().stream())
        .filter(one -> one.kind() == NodeRequest.Kind.RUN && one.id().startsWith(id + "-"))
        .anyMatch(one -> isJob.test(String.valueOf(one.resource())));
  }

  private @Nullable OperatorAction earlier() {
    DirectivesDocument directives = directives();
    ActionLog all = directives == null ? log() : log().with(directives.actions());
    return all.actions().stream().filter(one -> one.id().equals(id)).findFirst().orElse(null);
  }

  private Transaction.Step writing(DirectivesDocument directives) {
    return Transaction.write(
        DocumentKey.DIRECTIVES, stored.get(DocumentKey.DIRECTIVES), directives);
  }

  /** Adds the action to a write of the directives, and leaves any other step as it is. */
  private Transaction.Step adding(OperatorAction action, Transaction.Step step) {
    if (!(written(step) instanceof DirectivesDocument directives)) {
      return step;
    }
    Document next = directives.withActions(directives.actions().with(action, log()));
    return step instanceof Transaction.Set set
        ? new Transaction.Set(set.key(), set.version(), next)
        : new Transaction.Create(step.key(), next);
  }

  private ActionLog log() {
    return before(DocumentKey.HISTORY) instanceof HistoryDocument history
        ? history.actions()
        : ActionLog.EMPTY;
  }

  /** Returns the stored directives, or null if they cannot be read. */
  private @Nullable DirectivesDocument directives() {
    Stored read = stored.get(DocumentKey.DIRECTIVES);
    return read == null ? DirectivesDocument.EMPTY : read.as(DirectivesDocument.class);
  }

  private @Nullable Document before(DocumentKey key) {
    Stored read = stored.get(key);
    return read == null ? null : read.document();
  }

  private static @Nullable Document written(Transaction.Step step) {
    return switch (step) {
      case Transaction.Set set -> set.document();
      case Transaction.Create create -> create.document();
      case Transaction.Check _, Transaction.Delete _ -> null;
    };
  }

  /** The notes of the roles are left out, because observers may read the log but not the roles. */
  private static List<ChangeNote> notes(@Nullable Document document) {
    return switch (document) {
      case ConfigDocument config -> config.changes();
      case DirectivesDocument directives -> directives.changes();
      case NodeDocument node -> node.changes();
      case null, default -> List.of();
    };
  }
}
