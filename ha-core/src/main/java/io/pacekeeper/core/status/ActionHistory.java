package io.pacekeeper.core.status;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.core.document.ActionLog;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ClaimNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OperatorAction;
import io.pacekeeper.core.document.OperatorAction.Request;
import io.pacekeeper.core.document.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Who changed what. That is the {@link ActionLog}, and the documents' own notes that it lacks:
 * those of nodes, of agents and of older releases.
 *
 * @param entries the actions, oldest first
 */
record ActionHistory(ActionLog log, List<Entry> entries) {
  /** The owner of a claim whose end is known only from a note. */
  static final String UNKNOWN_OWNER = "";

  /**
   * An action.
   *
   * @param node the node whose document has the note, or null
   */
  record Entry(OperatorAction action, @Nullable String node) {}

  /** A request that lasted until its time was over, with the subjects for which it did. */
  record Expiry(Instant at, OperatorAction action, Request request) {}

  private record Target(ClaimNote.@Nullable State state, String subject) {}

  static ActionHistory of(Collection<Stored> documents) {
    ActionLog copied = ActionLog.EMPTY;
    ActionLog.Inbox inbox = ActionLog.Inbox.EMPTY;
    for (Stored stored : documents) {
      if (stored.document() instanceof HistoryDocument history) {
        copied = history.actions();
      } else if (stored.document() instanceof DirectivesDocument directives) {
        inbox = directives.actions();
      }
    }
    ActionLog log = copied.with(inbox);
    ListMultimap<String, OperatorAction> byAuthor = ArrayListMultimap.create();
    List<Entry> entries = new ArrayList<>();
    for (OperatorAction action : log.actions()) {
      byAuthor.put(action.author().by(), action);
      entries.add(new Entry(action, onlyNode(action)));
    }
    for (Stored stored : documents) {
      String node = stored.document() instanceof NodeDocument ? stored.key().node() : null;
      String document = node == null ? stored.key().path() : "what is said of " + node;
      for (ChangeNote note : notes(stored)) {
        if (byAuthor.get(note.by()).stream().noneMatch(action -> covers(action, note))) {
          entries.add(new Entry(action(note, document), node));
        }
      }
    }
    entries.sort(Comparator.comparing(entry -> entry.action().at()));
    return new ActionHistory(log, List.copyOf(entries));
  }

  private static @Nullable String onlyNode(OperatorAction action) {
    List<String> nodes =
        action.requests().stream()
            .filter(request -> request.state() == ClaimNote.State.STANDBY)
            .flatMap(request -> request.subjects().stream())
            .distinct()
            .toList();
    return nodes.size() == 1 ? nodes.getFirst() : null;
  }

  private static List<ChangeNote> notes(Stored stored) {
    return switch (stored.document()) {
      case ConfigDocument config -> config.changes();
      case DirectivesDocument directives -> directives.changes();
      case NodeDocument node -> node.changes();
      case null, default -> List.of();
    };
  }

  /** Returns whether the action says what the note says. */
  private static boolean covers(OperatorAction action, ChangeNote note) {
    if (note.at().isBefore(action.at())
        || note.at().isAfter(action.lastStep())
        || !note.via().equals(action.author().via())) {
      return false;
    }
    ClaimNote claim = ClaimNote.parse(note);
    return claim == null
        ? action.deeds().contains(Objects.requireNonNullElse(note.deed(), ""))
        : action.requests().stream().anyMatch(one -> one.subjects().contains(claim.subject()));
  }

  private static OperatorAction action(ChangeNote note, String document) {
    ClaimNote claim = ClaimNote.parse(note);
    List<String> deeds = List.of();
    List<Request> requests = List.of();
    if (claim == null) {
      deeds = List.of(Objects.requireNonNullElse(note.what(), "changed " + document));
    } else {
      String owner = claim.claims() ? note.by() : UNKNOWN_OWNER;
      requests =
          List.of(
              new Request(
                  claim.state(),
                  List.of(claim.subject()),
                  false,
                  owner,
                  "",
                  null,
                  !claim.claims()));
    }
    return new OperatorAction("", note, note.at(), deeds, requests, 0, false, Ending.DONE, "");
  }

  /** Returns the timed requests that have ended by themselves, and not by a later action. */
  List<Expiry> expiries(Instant now) {
    List<Expiry> expiries = new ArrayList<>();
    // Go back in time, so that the next change of each owner's request is known.
    Map<Target, Map<String, Instant>> changed = new HashMap<>();
    for (Entry entry : entries.reversed()) {
      for (Request request : entry.action().requests().reversed()) {
        Instant until = request.until();
        List<String> expired = new ArrayList<>();
        for (String subject : request.subjects()) {
          Map<String, Instant> next =
              changed.computeIfAbsent(new Target(request.state(), subject), _ -> new HashMap<>());
          if (until != null
              && !until.isAfter(now)
              && !until.isAfter(next.getOrDefault(request.owner(), now))
              && !until.isAfter(next.getOrDefault(UNKNOWN_OWNER, now))) {
            expired.add(subject);
          }
          next.put(request.owner(), entry.action().at());
        }
        if (until != null && !expired.isEmpty()) {
          expiries.add(new Expiry(until, entry.action(), request.withSubjects(expired)));
        }
      }
    }
    return expiries;
  }
}
