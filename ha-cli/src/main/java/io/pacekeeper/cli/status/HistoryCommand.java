package io.pacekeeper.cli.status;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.core.status.ClusterHistory.Event;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.FoldedInstances;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * {@code pk history}: the events of the cluster, and who changed what.
 *
 * <p>The text of an event may name only a few resources, and end in "and 5 more". The option {@code
 * --resource} also finds the event for those five, because the event stores their ids. If an event
 * has too many ids to store, it is shown for every resource.
 */
@Command(
    name = "history",
    sortOptions = false,
    description = {
      "Shows the events of the cluster, oldest first: elections, nodes joining and leaving,"
          + " transitions, moves, failures, fencing, and changes with their author.",
      "The property history-limit sets how many events are kept. Apart from those, the last 500 changes and 100 requests for runs are kept."
    })
public final class HistoryCommand implements Callable<Integer> {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS zzz", Locale.ROOT);

  @Spec private CommandSpec spec;
  @ParentCommand private RootCommand pk;

  @Option(names = "--node", paramLabel = "NODE", description = "Only events of this node.")
  private @Nullable String node;

  @Option(
      names = "--resource",
      paramLabel = "RESOURCE",
      description = "Only events of this resource, and the transition that started it.")
  private @Nullable String resource;

  @Option(
      names = "--since",
      paramLabel = "DURATION|TIME",
      description = "Only events since then, such as 10m (ago) or 2026-01-31T12:00:00Z.")
  private @Nullable String since;

  @Option(names = "--json", description = "Prints JSON. See docs/json.md.")
  private boolean json;

  @Override
  public Integer call() {
    Instant from = since == null ? null : from(since, Instant.now());
    try (ClusterClient client = pk.connect()) {
      List<Stored> documents = client.documents();
      ClusterView view = ClusterView.of(documents, Instant.now());
      ClusterHistory history = view.history();
      List<Event> omitting = new ArrayList<>();
      if (resource != null) {
        omitting.addAll(ClusterHistory.omitting(documents, InstanceName.resource(resource)));
      }
      requireKnown(view, history, omitting);
      omitting.addAll(ClusterHistory.omitting(documents, HistoryDocument.ANY_RESOURCE));
      List<Event> events =
          history.events().stream().filter(event -> isWanted(event, view, from, omitting)).toList();
      PrintWriter out = spec.commandLine().getOut();
      if (json) {
        out.println(JsonOutput.history(client.cluster(), events));
      } else {
        print(resource == null ? FoldedInstances.of(events) : events, out);
      }
      out.flush();
      history.problems().forEach(it -> spec.commandLine().getErr().println("pk: " + it));
      return history.problems().isEmpty() ? ExitStatus.DONE : ExitStatus.FAILED;
    }
  }

  /** Parses {@code --since}, which is a time or a duration before now. */
  private static Instant from(String since, Instant now) {
    try {
      return Instant.parse(since);
    } catch (DateTimeParseException noTime) {
      try {
        return now.minus(CommandInput.duration("--since", since));
      } catch (HaException noDurationEither) {
        throw new HaException(
            "invalid time '"
                + since
                + "' for --since: write it like 30m, 2h, 7d or 2026-01-31T12:00:00Z",
            noDurationEither);
      }
    }
  }

  /** Throws for a name that is in neither the cluster nor its history, to catch typing errors. */
  private void requireKnown(ClusterView view, ClusterHistory history, List<Event> omitting) {
    if (node != null && history.events().stream().noneMatch(event -> event.isAboutNode(node))) {
      requireKnown("node", node, view.status().nodes().stream().map(one -> one.name()).toList());
    }
    if (resource != null
        && omitting.isEmpty()
        && history.events().stream().noneMatch(event -> event.isAboutResource(resource))) {
      ClusterLookup.requireNoDevice(view, resource);
      requireKnown(
          "resource", resource, view.status().resources().stream().map(one -> one.id()).toList());
    }
  }

  private static void requireKnown(String kind, String name, List<String> known) {
    if (!known.contains(name)) {
      throw ClusterLookup.unknown(kind, name, known);
    }
  }

  private boolean isWanted(
      Event event, ClusterView view, @Nullable Instant from, List<Event> omitting) {
    return (from == null || !event.at().isBefore(from))
        && (node == null || event.isAboutNode(node))
        && (resource == null
            || event.isAboutResource(resource)
            || omitting.contains(event)
            || startedIt(event, view));
  }

  /** Returns whether an event is the transition of the resource's present activation. */
  private boolean startedIt(Event event, ClusterView view) {
    // The moves of other resources in that transition have the same token.
    return event.token() != 0
        && event.resource() == null
        && view.status().resources().stream()
            .filter(one -> one.id().equals(resource))
            .flatMap(one -> one.active().stream())
            .map(Activity::fencingToken)
            .anyMatch(token -> token == event.token());
  }

  private static void print(List<Event> events, PrintWriter out) {
    DateTimeFormatter time = TIME.withZone(ZoneId.systemDefault());
    int kinds = width(events.stream().map(Event::kind).toList());
    int by = width(events.stream().map(Event::by).toList());
    for (Event event : events) {
      out.println(
          time.format(event.at())
              + "  "
              + padded(event.kind(), kinds)
              + "  "
              + padded(event.by(), by)
              + "  "
              + event.text());
    }
    if (events.isEmpty()) {
      out.println("no events");
    }
  }

  private static int width(List<String> words) {
    return words.stream().mapToInt(String::length).max().orElse(0);
  }

  private static String padded(String word, int width) {
    return word + " ".repeat(width - word.length());
  }
}
