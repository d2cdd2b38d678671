package io.pacekeeper.core.status;

import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.DepartedNode;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.document.OperatorAction;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What has happened in a cluster and who changed what, collected from its documents: the history
 * that the DCs write, the actions of people, and the fencing history and the log of each node.
 *
 * @param events what happened, oldest first
 * @param problems which documents could not be read, a sentence each
 * @param runs those of the events that are requests for runs of jobs
 */
public record ClusterHistory(List<Event> events, List<String> problems, Set<Event> runs) {

  /**
   * One thing that happened.
   *
   * @param at when, by the clock of whoever says so
   * @param kind what kind of thing: {@code change}, or a kind of {@link HistoryDocument.Kind} in
   *     small letters
   * @param by who says so, or did it
   * @param node the node that it is about, or null
   * @param resource the resource that it is about, or null
   * @param token the token of the order that it was, 0 for none
   * @param text what happened, as a sentence without its end
   */
  public record Event(
      Instant at,
      String kind,
      String by,
      @Nullable String node,
      @Nullable String resource,
      long token,
      String text) {
    /** Returns whether it is about this node, or names it. */
    public boolean isAboutNode(String name) {
      return name.equals(node) || names(name);
    }

    /** Returns whether it is about this resource, or names it. */
    public boolean isAboutResource(String id) {
      return id.equals(resource) || names(id);
    }

    private boolean names(String name) {
      return Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w.-])")
          .matcher(text)
          .find();
    }
  }

  public ClusterHistory {
    events = List.copyOf(events);
    problems = List.copyOf(problems);
    runs = Set.copyOf(runs);
  }

  /** Returns the history that these documents have. Timed requests expire until {@code now}. */
  public static ClusterHistory of(Collection<Stored> documents, Instant now) {
    List<Event> events = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    Set<Event> runs = addChanges(ActionHistory.of(documents), now, events);
    for (Stored stored : documents) {
      String node = stored.key().node();
      if (stored.document() instanceof HistoryDocument history) {
        history.entries().forEach(entry -> events.add(event(entry)));
      } else if (stored.document() instanceof ReportDocument report) {
        addLeaseStops(node, report.log(), events);
      } else if (stored.problem() != null && hasHistory(stored)) {
        problems.add(stored.key().path() + " cannot be read: " + stored.problem());
      }
    }
    departed(new DocumentSet(documents))
        .forEach(one -> addLeaseStops(one.node(), one.log(), events));
    List<Event> told = List.copyOf(events);
    for (Stored stored : documents) {
      if (stored.document() instanceof FencingDocument fencing) {
        addFencing(stored.key().node(), fencing, told, events);
      }
    }
    events.sort(Comparator.comparing(Event::at));
    return new ClusterHistory(events, problems, runs);
  }

  /** Returns the deaths and lost leases that only the history has, as those of forgotten nodes. */
  public static List<Event> formerFencing(Collection<Stored> documents) {
    DocumentSet all = new DocumentSet(documents);
    HistoryDocument history = all.get(DocumentKey.HISTORY, HistoryDocument.class);
    return (history == null ? HistoryDocument.EMPTY : history)
        .entries().stream()
            .filter(entry -> entry.kind() == Kind.FENCING)
            .map(ClusterHistory::event)
            .filter(event -> !hasConfirmation(event, all))
            .toList();
  }

  /**
   * Returns the events that are about a resource without naming it, as in "and 5 more".
   *
   * @param resource its id, or {@link HistoryDocument#ANY_RESOURCE} for the events that may be
   *     about every resource
   */
  public static List<Event> omitting(Collection<Stored> documents, String resource) {
    HistoryDocument history =
        new DocumentSet(documents).get(DocumentKey.HISTORY, HistoryDocument.class);
    return (history == null ? HistoryDocument.EMPTY : history)
        .entries().stream()
            .filter(entry -> entry.omitted().contains(resource))
            .map(ClusterHistory::event)
            .toList();
  }

  private static boolean hasConfirmation(Event event, DocumentSet documents) {
    String node = event.node();
    FencingDocument fencing =
        node == null ? null : documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return fencing != null
        && fencing.confirmations().stream().anyMatch(one -> event.names(one.incarnation()));
  }

  /** Returns the logs that only the history has, because the reports are gone. */
  static List<DepartedNode> departed(DocumentSet documents) {
    HistoryDocument history = documents.get(DocumentKey.HISTORY, HistoryDocument.class);
    List<DepartedNode> departed = new ArrayList<>(history == null ? List.of() : history.departed());
    departed.removeIf(one -> {
      ReportDocument report = documents.get(DocumentKey.report(one.node()), ReportDocument.class);
      ActivationLog log = report == null ? null : report.log();
      return log != null && log.begun().equals(one.log().begun());
    });
    return departed;
  }

  private static void addLeaseStops(String node, @Nullable ActivationLog log, List<Event> events) {
    if (log != null) {
      for (ActivationLog.LeaseStop stop : log.leaseStops()) {
        events.add(new Event(stop.at(), word(Kind.LEASE), node, node, null, 0, stop.text()));
      }
    }
  }

  private static boolean hasHistory(Stored stored) {
    return switch (stored.key().kind()) {
      case HISTORY, CONFIG, DIRECTIVES, NODE, FENCING -> true;
      default -> false;
    };
  }

  private static Event event(HistoryDocument.Entry entry) {
    return new Event(
        entry.at(),
        word(entry.kind()),
        entry.dc(),
        entry.node(),
        entry.resource(),
        entry.token(),
        entry.text());
  }

  /** Adds who changed what, and returns those of the events that are requests for runs. */
  private static Set<Event> addChanges(ActionHistory history, Instant now, List<Event> events) {
    Set<Event> runs = new HashSet<>();
    addGap(history.log().goneUntil(), "changes", events);
    addGap(history.log().runsGoneUntil(), "requests for runs", events);
    for (ActionHistory.Entry entry : history.entries()) {
      OperatorAction action = entry.action();
      events.add(change(action.at(), action.author().by(), entry.node(), ActionText.of(action)));
      if (action.run()) {
        runs.add(events.getLast());
      }
    }
    for (ActionHistory.Expiry expiry : history.expiries(now)) {
      events.add(change(expiry.at(), expiry.action().author().by(), null, ActionText.of(expiry)));
    }
    return runs;
  }

  private static void addGap(@Nullable Instant until, String what, List<Event> events) {
    if (until != null) {
      events.add(change(until, "-", null, "older " + what + " are no longer all kept"));
    }
  }

  private static Event change(Instant at, String by, @Nullable String node, String text) {
    return new Event(at, "change", by, node, null, 0, text);
  }

  /** Adds what was asked for and done to have a node dead, unless a DC has told of it already. */
  private static void addFencing(
      String node, FencingDocument fencing, List<Event> told, List<Event> events) {
    for (FencingDocument.Attempt attempt : fencing.attempts()) {
      String text =
          "%s of %s by %s %s: %s"
              .formatted(
                  word(attempt.action()),
                  node,
                  attempt.source(),
                  word(attempt.outcome()),
                  attempt.detail());
      events.add(fencing(attempt.at(), attempt.by(), node, text));
    }
    for (FencingDocument.Confirmation confirmation : fencing.confirmations()) {
      boolean explained = confirmation.explainsDeath();
      if (explained) {
        // The DC's entry does not have the reason.
        events.add(
            fencing(
                confirmation.at(), confirmation.by(), node, node + ": " + confirmation.detail()));
      }
      if (!isTold(confirmation.incarnation(), told)) {
        String detail =
            explained || confirmation.detail().isEmpty() ? "" : " (" + confirmation.detail() + ")";
        String text =
            confirmation.means() == FencingDocument.Means.LEASE
                ? node + " has lost its lease, incarnation " + confirmation.incarnation()
                : "%s is confirmed dead by %s%s, incarnation %s"
                    .formatted(
                        node,
                        confirmation.isBySuccessor()
                            ? confirmation.by()
                            : word(confirmation.means()),
                        detail,
                        confirmation.incarnation());
        events.add(fencing(confirmation.at(), confirmation.by(), node, text));
      }
    }
    FencingDocument.Request open = fencing.request();
    if (open != null) {
      String text =
          "%s is to be fenced (%s), incarnation %s: %s"
              .formatted(node, word(open.action()), open.incarnation(), open.reason());
      events.add(fencing(open.at(), open.by(), node, text));
    }
  }

  private static boolean isTold(String incarnation, List<Event> told) {
    return told.stream()
        .anyMatch(event -> event.kind().equals(word(Kind.FENCING)) && event.names(incarnation));
  }

  private static Event fencing(Instant at, String by, String node, String text) {
    return new Event(at, word(Kind.FENCING), by, node, null, 0, text);
  }

  private static String word(Enum<?> word) {
    return word.name().toLowerCase(Locale.ROOT);
  }
}
