package io.pacekeeper.core.status;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ClaimNote.State;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.document.OperatorAction;
import io.pacekeeper.core.document.OperatorAction.Request;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Puts an action into the words of the history. */
final class ActionText {
  private ActionText() {}

  /** Returns a line such as {@code standby of node2 (reason: new disk), via pk on host1}. */
  static String of(OperatorAction action) {
    List<Request> claims = action.requests().stream().filter(one -> one.state() != null).toList();
    List<Request> ended = claims.stream().filter(Request::ended).toList();
    // When one member of a group is enabled, the others get copies of the group's claims.
    List<Request> shown = ended.isEmpty() ? claims : ended;
    SetMultimap<String, String> subjects = LinkedHashMultimap.create();
    shown.forEach(one -> subjects.putAll(verb(one), one.subjects()));
    List<String> deeds = new ArrayList<>();
    subjects.asMap().forEach((verb, all) -> deeds.add(verb + " of " + String.join(", ", all)));
    deeds.addAll(action.deeds());
    Set<String> details = details(action, shown);
    ChangeNote author = action.author();
    return String.join(", ", deeds)
        + (action.omitted() == 0 ? "" : " and " + action.omitted() + " more")
        + (details.isEmpty() ? "" : " (" + String.join("; ", details) + ")")
        + ", via "
        + author.via()
        + (author.node() == null ? "" : " on " + author.node())
        + outcome(action);
  }

  static String of(ActionHistory.Expiry expiry) {
    Request request = expiry.request();
    String deed =
        request.state() == null
            ? String.join(", ", expiry.action().deeds())
            : verb(request) + " of " + String.join(", ", request.subjects());
    return "the "
        + deed
        + (request.state() == null ? "" : " that " + request.owner() + " had requested")
        + " has expired";
  }

  private static String verb(Request request) {
    State state = request.state();
    if (request.ofJobs() || state == null) {
      return request.ended() ? "resume" : "pause";
    }
    return state.verb(!request.ended());
  }

  private static Set<String> details(OperatorAction action, List<Request> shown) {
    Set<String> details = new LinkedHashSet<>();
    for (Request request : shown) {
      if (!request.ended() && !request.owner().equals(action.author().by())) {
        details.add("owner: " + request.owner());
      } else if (request.ended() && !request.owner().equals(ActionHistory.UNKNOWN_OWNER)) {
        details.add("ends the request of " + request.owner());
      }
      if (!request.reason().isEmpty()) {
        details.add("reason: " + request.reason());
      }
    }
    // While a move is under way, the time of its constraint is only a precaution.
    for (Request request : action.requests()) {
      Instant until = request.until();
      if (until != null
          && (request.state() == null ? action.ending() != null : shown.contains(request))) {
        details.add("until " + until.truncatedTo(ChronoUnit.SECONDS));
      }
    }
    return details;
  }

  private static String outcome(OperatorAction action) {
    Ending ending = action.ending();
    if (ending == Ending.DONE && action.outcome().isEmpty()) {
      return "";
    }
    String word =
        switch (ending) {
          case null -> "no outcome so far";
          case DONE -> "done";
          case REFUSED -> "refused";
          case FAILED -> "failed";
          case UNFINISHED -> "unfinished";
          case UNKNOWN -> "outcome unknown";
        };
    return "; " + word + (action.outcome().isEmpty() ? "" : ": " + action.outcome());
  }
}
