package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.history.TransitionNotes.Attempt;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.ActionLog;
import io.pacekeeper.core.document.Backoff;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HistoryDocument.Entry;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the history of the cluster, as the DC sees it. Entries are added to the DC's next
 * transaction; if there is none within a second, they are written alone. The history never delays a
 * decision: after a failed write the next transaction goes without it, and if too many entries
 * wait, the oldest are dropped, and an entry says how many.
 */
public final class HistoryWriter {
  /**
   * How long entries wait for a transaction that they can be added to. The wait doubles with each
   * failure. It is the longest while a node is unclean, because a transaction follows then anyway.
   */
  private static final Backoff TIMEOUT = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  /** How many entries may wait to be written, unless the history keeps more. */
  private static final int MAX_WAITING = 100;

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final RepeatedStarts repeats;
  private final ReportComparison reported;
  private final MoveReasons reasons;

  /** The last attempt to start each failed resource on another node, until it runs somewhere. */
  private final Map<String, Attempt> attempts = new TreeMap<>();

  /** The transaction that wrote the configuration whose resources are remembered. */
  private long configured;

  private final List<Note> waiting = new ArrayList<>();

  /** How many entries were dropped before the oldest waiting entry. */
  private long dropped;

  /** Entries that become true only if the next transaction is committed. */
  private List<Note> proposed = List.of();

  private boolean unclean;

  /** How many writes of the history have failed in a row. */
  private int failures;

  /** Since when an entry has been waiting, or null if none is. */
  private @Nullable Long waitingSince;

  /**
   * What is added to a transaction.
   *
   * @param step what is written, or null if nothing is
   * @param notes the things that it writes down, or that are so if the transaction is committed
   * @param covered how many dropped and waiting entries the step accounts for
   */
  public record Addition(Transaction.@Nullable Step step, List<Note> notes, long covered) {}

  /** Creates the writer of a DC; its election is the first entry. */
  public HistoryWriter(
      NodeIdentity self, ClusterDocuments documents, Outbox out, TermDocument term) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.repeats = new RepeatedStarts(out::publish);
    this.reported = new ReportComparison(repeats);
    this.reasons = new MoveReasons(documents, reported);
    String text = new ClusterEvent.DcElected(term.node(), term.term()).describe();
    add(List.of(new Note(documents.wall(), Kind.ELECTION, term.node(), null, 0, text)));
  }

  /** Takes in the reports and the membership of all nodes. */
  public void look(Map<String, NodeFacts> nodes) {
    unclean = nodes.values().stream().anyMatch(node -> node.membership() == Membership.UNCLEAN);
    reasons.look(nodes);
    Stored config = documents.get(DocumentKey.CONFIG);
    if (config != null && config.document() != null && config.modified() != configured) {
      configured = config.modified();
      Set<String> resources = documents.effective().definitions().keySet();
      reasons.retain(resources);
      reported.retain(resources);
      attempts.keySet().removeIf(name -> !resources.contains(InstanceName.resource(name)));
    }
    add(reported.look(documents.all(DocumentKey.Kind.REPORT), documents.wall()));
    tellOfSuccesses();
  }

  /** Takes in the scheduler's decision on what {@link #look} has last seen. */
  public void decided(Transition transition) {
    reasons.decided(transition);
  }

  /** Tells of the attempts that have become moves, and forgets those that later starts overtook. */
  private void tellOfSuccesses() {
    Map<OrderNumber, List<Attempt>> succeeded = new LinkedHashMap<>();
    for (Attempt attempt : List.copyOf(attempts.values())) {
      long token = reported.lastToken(attempt.resource());
      if (token >= attempt.number().token()) {
        attempts.remove(attempt.resource());
      }
      if (token == attempt.number().token()
          && attempt.move().to().equals(home(attempt.resource()))) {
        succeeded.computeIfAbsent(attempt.number(), number -> new ArrayList<>()).add(attempt);
      }
    }
    succeeded.forEach((number, all) -> {
      TransitionNotes moved = TransitionNotes.succeeded(number, all, documents.wall());
      add(moved.notes());
      moved.moves().forEach(out::publish);
    });
  }

  private TransitionNotes describe(
      OrderNumber number,
      SortedMap<String, OrdersDocument> orders,
      Function<String, @Nullable String> homes) {
    TransitionNotes transition =
        TransitionNotes.of(number, orders, homes, reasons, documents.wall());
    transition.attempts().forEach(attempt -> attempts.put(attempt.resource(), attempt));
    return transition;
  }

  /** Adds an event that belongs in the history. */
  public void happened(ClusterEvent event) {
    add(notes(event));
  }

  /**
   * Adds that the next transaction forgets these nodes. It then copies the logs of the very reports
   * that it deletes; an earlier copy may lack a node's last report.
   */
  public void proposeForgetting(SortedMap<String, String> texts, List<Transaction.Step> steps) {
    List<Note> notes = new ArrayList<>();
    for (Transaction.Step step : steps) {
      if (step instanceof Transaction.Delete && step.key().kind() == DocumentKey.Kind.FENCING) {
        lastExplainedDeath(step.key().node()).ifPresent(notes::add);
      }
    }
    texts.forEach(
        (node, text) -> notes.add(new Note(documents.wall(), Kind.NODE, node, null, 0, text)));
    proposed = notes;
  }

  /** A companion may report long after the DC has noted the death, so the reason is copied last. */
  private Optional<Note> lastExplainedDeath(String node) {
    FencingDocument fencing = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return (fencing == null ? FencingDocument.EMPTY : fencing)
        .lastExplainedDeath()
        .map(death -> node + " was " + death.deathReport())
        .map(text -> new Note(documents.wall(), Kind.FENCING, node, null, 0, text));
  }

  /** Adds that a node renews its lease again. */
  public void renewed(String node) {
    String text = HistoryDocument.renewsAgain(node);
    add(List.of(new Note(documents.wall(), Kind.LEASE, node, null, 0, text, true, List.of())));
  }

  /** Adds a warning about the lease of a node. */
  public void lease(String node, String text) {
    add(List.of(new Note(documents.wall(), Kind.LEASE, node, null, 0, text)));
  }

  /** Adds that the DC cannot decide, or can again. */
  public void decision(String text) {
    add(List.of(new Note(documents.wall(), Kind.TRANSITION, self.node(), null, 0, text)));
  }

  private void add(List<Note> notes) {
    waiting.addAll(notes);
    int tooMany = waiting.size() - Math.max(MAX_WAITING, limit());
    if (tooMany > 0) {
      waiting.subList(0, tooMany).clear();
      dropped += tooMany;
    }
  }

  private List<Note> notes(ClusterEvent event) {
    Kind kind = Kind.NODE;
    String node;
    if (event instanceof ClusterEvent.NodeOnline online) {
      node = online.node();
    } else if (event instanceof ClusterEvent.NodeOffline offline) {
      node = offline.node();
    } else if (event instanceof ClusterEvent.NodeUnclean lost) {
      node = lost.node();
    } else if (event instanceof ClusterEvent.NodeFenced fenced) {
      kind = Kind.FENCING;
      node = fenced.node();
    } else {
      return List.of();
    }
    return List.of(new Note(documents.wall(), kind, node, null, 0, event.describe()));
  }

  /**
   * Adds what will have happened if the next transaction is committed.
   *
   * @return the events that tell of resources that move then
   */
  public List<ClusterEvent> propose(
      List<ClusterEvent> events, OrderNumber number, SortedMap<String, OrdersDocument> orders) {
    List<Note> notes = new ArrayList<>();
    for (ClusterEvent event : events) {
      notes.addAll(notes(event));
      if (event instanceof ClusterEvent.NodeFenced fenced) {
        reasons.fenced(fenced.node());
      }
    }
    TransitionNotes transition = describe(number, orders, this::home);
    List<ClusterEvent> told = transition.moves();
    if (onlyRepeats(number, orders)) {
      told.add(0, TransitionNotes.event(number, orders, ""));
      repeats.withhold(number, orders, transition.notes(), told);
      told = List.of();
    } else {
      notes.addAll(transition.notes());
    }
    proposed = notes;
    return told;
  }

  /** Returns whether a transition only repeats failed starts. It is told if one succeeds. */
  public boolean onlyRepeats(OrderNumber number, SortedMap<String, OrdersDocument> orders) {
    return repeats.areAll(number, orders);
  }

  /** Adds the orders of a node's succession plan, and returns the events that tell of the moves. */
  public List<ClusterEvent> planUsed(
      String node, OrderNumber number, SortedMap<String, OrdersDocument> orders) {
    // The survivors may have reported the resources already.
    ReportDocument last = documents.get(DocumentKey.report(node), ReportDocument.class);
    Function<String, @Nullable String> homes =
        id -> last != null && last.resources().containsKey(id) && home(id) != null ? node : null;
    TransitionNotes transition = describe(number, orders, homes);
    add(transition.notes());
    return transition.moves();
  }

  /**
   * Returns the node where a resource was last active, or null for an anonymous clone, which is
   * active on many.
   */
  private @Nullable String home(String resource) {
    ResourceDefinition definition = documents.effective().definitions().get(resource);
    return definition != null && definition.isAnonymousClone() ? null : reported.home(resource);
  }

  /**
   * Returns what to add to a transaction that is about to be sent.
   *
   * @param alone whether there is nothing else in it
   */
  public Addition addition(boolean alone) {
    List<Note> then = proposed;
    proposed = List.of();
    if (failures > 0 && !alone) {
      return new Addition(null, then, 0);
    }
    List<Note> notes = new ArrayList<>(waiting);
    notes.addAll(then);
    if (notes.isEmpty() && !lacksActions()) {
      return new Addition(null, notes, 0);
    }
    if (dropped > 0 && !notes.isEmpty()) {
      // Last, because the history's limit would cut off an entry before all waiting entries.
      notes.add(missingBefore(notes.get(0).at()));
    }
    Stored stored = documents.get(DocumentKey.HISTORY);
    HistoryDocument before = history();
    List<Entry> entries = new ArrayList<>(notes.size());
    for (Note note : notes) {
      entries.add(
          new Entry(
                  before.next() + entries.size(),
                  note.at(),
                  note.kind(),
                  self.node(),
                  note.node(),
                  note.resource(),
                  note.token(),
                  note.text(),
                  note.goodNews())
              .about(note.instances()));
    }
    HistoryDocument next =
        Departures.addTo(before.with(entries, limit()), before, notes, documents).with(inbox());
    return new Addition(
        Transaction.write(DocumentKey.HISTORY, stored, next), notes, dropped + waiting.size());
  }

  private HistoryDocument history() {
    HistoryDocument read = documents.get(DocumentKey.HISTORY, HistoryDocument.class);
    return read == null ? HistoryDocument.EMPTY : read;
  }

  private ActionLog.Inbox inbox() {
    DirectivesDocument read = documents.get(DocumentKey.DIRECTIVES, DirectivesDocument.class);
    return read == null ? ActionLog.Inbox.EMPTY : read.actions();
  }

  private boolean lacksActions() {
    return history().actions().lacks(inbox());
  }

  private Note missingBefore(Instant oldestKept) {
    String text =
        "the history lacks %s until about %s, because too many waited to be written: see the log of %s"
            .formatted(
                dropped == 1 ? "1 event" : dropped + " events",
                oldestKept.truncatedTo(ChronoUnit.SECONDS),
                self.node());
    return new Note(documents.wall(), Kind.TRANSITION, self.node(), null, 0, text);
  }

  /** Takes in whether a transaction was committed. */
  public void answered(Addition addition, boolean committed) {
    if (addition.step() == null) {
      // The wait goes on, or a DC that writes all the time would never write the history alone.
      if (committed) {
        add(addition.notes());
      }
      return;
    }
    if (committed) {
      waiting.removeAll(addition.notes());
      // An entry that was dropped while the transaction was under way is not missing.
      dropped = Math.max(0, dropped - addition.covered());
      failures = 0;
    } else {
      failures++;
    }
    waitingSince = null;
  }

  private int limit() {
    ConfigDocument config = documents.config();
    return (config == null ? ConfigDocument.EMPTY : config).options().historyLimit();
  }

  /** Returns whether the history is to be written alone. */
  public boolean isDue(Moment now) {
    long at = wakeAtNanos(now);
    return at != Long.MAX_VALUE && now.nanos() - at >= 0;
  }

  /** Returns when the history is to be written alone. */
  public long wakeAtNanos(Moment now) {
    if (waiting.isEmpty() && !lacksActions()) {
      waitingSince = null;
      return Long.MAX_VALUE;
    }
    Long since = waitingSince == null ? Long.valueOf(now.nanos()) : waitingSince;
    waitingSince = since;
    if (failures == 0 && inbox().isCrowded(history().actions())) {
      return since;
    }
    return since + (unclean ? TIMEOUT.max() : TIMEOUT.after(failures)).toNanos();
  }
}
