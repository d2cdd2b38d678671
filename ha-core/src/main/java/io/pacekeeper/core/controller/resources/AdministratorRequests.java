package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.AnswersDocument.Answer;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what administrators ask of this node: each request once, by its id, with a written
 * answer. A request that was answered before, even by an earlier JVM, is not carried out again;
 * neither is one that is so old that nobody waits for it any more.
 *
 * <p>A JVM that waits to join answers, too. If two JVMs have the same name, only the one that
 * speaks for the node does.
 *
 * <p>{@code Controller} calls {@link #take} in step 3 and {@link #answer} in step 8. It reads the
 * node's {@link RequestsDocument}, acts through {@link ManualOperations}, and writes the {@link
 * AnswersDocument}.
 */
public final class AdministratorRequests {
  /**
   * How old a request may be, and how far the clocks of the administrator and this node may differ.
   */
  public static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** How long an operation or a proof may take before the request fails. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final long RETRY = Duration.ofMillis(100).toNanos();

  private final NodeIdentity self;
  private final Documents documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final LocalResources services;
  private final DocumentKey requestsKey;
  private final DocumentKey answersKey;

  /** The ids of the requests that were taken and are still open. */
  private final Set<String> taken = new HashSet<>();

  /** Until when each running request is waited for, by its id. */
  private final Map<String, Long> open = new TreeMap<>();

  /** Answers that have not been written yet, oldest first. */
  private List<Answer> answers = new ArrayList<>();

  private boolean writing;
  private long writeAtNanos;
  private @Nullable String lastRefusal;

  public AdministratorRequests(
      NodeIdentity self,
      Documents documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      LocalResources services) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.services = services;
    this.requestsKey = DocumentKey.requests(self.node());
    this.answersKey = DocumentKey.answers(self.node());
  }

  /** Takes new requests. */
  public void take(Moment now, LocalResources.Conditions given) {
    RequestsDocument asked = documents.get(requestsKey, RequestsDocument.class);
    if (asked == null || !reads.isConnected() || !reads.hasRead() || !speaksForNode()) {
      return;
    }
    AnswersDocument answered = documents.get(answersKey, AnswersDocument.class);
    Set<String> known = new HashSet<>(open.keySet());
    answers.forEach(answer -> known.add(answer.request()));
    for (NodeRequest request : asked.requests()) {
      known.add(request.id());
      if (!isAnswered(request.id(), answered) && taken.add(request.id())) {
        take(request, now, given);
      }
    }
    taken.retainAll(known);
  }

  private static boolean isAnswered(String request, @Nullable AnswersDocument answered) {
    return answered != null
        && answered.answers().stream().anyMatch(answer -> answer.request().equals(request));
  }

  /** Returns whether this JVM is the one that answers for the node. */
  private boolean speaksForNode() {
    if (lifecycle.takesPart()) {
      return !lifecycle.isReleasing();
    }
    Stored stored = documents.get(DocumentKey.host(self.node()));
    HostDocument shown = stored == null ? null : stored.as(HostDocument.class);
    return stored != null
        && shown != null
        && stored.owner() == reads.session()
        && shown.process().equals(self.process)
        && (lifecycle.phase() == NodeLifecycle.Phase.JOINING
            || lifecycle.phase() == NodeLifecycle.Phase.WAITING);
  }

  private void take(NodeRequest request, Moment now, LocalResources.Conditions given) {
    Duration age = Duration.between(request.at(), now.wall()).abs();
    if (age.compareTo(MAX_AGE) > 0) {
      answer(
          request.id(),
          false,
          "the request was made at %s, but the clock of this node says %s: repeat it, or correct the clocks"
              .formatted(request.at(), now.wall()),
          now);
      return;
    }
    ManualOperations manualOperations = services.manualOperations();
    String resource = request.resource();
    ManualOperations.Result result =
        switch (request.kind()) {
          case CLEANUP ->
              resource == null || request.argument().equals(NodeRequest.OF_GROUP)
                  ? manualOperations.cleanup(resource, /* named= */ false)
                  : manualOperations.cleanupDroppingAtMost(resource, request.mayDrop());
          case REFRESH -> manualOperations.refresh(resource, now);
          case RUN ->
              resource == null
                  ? new ManualOperations.Result(false, "the request names no resource")
                  : manualOperations.run(
                      request.id(), request.argument(), resource, request.by(), now, given);
          case PROVE -> {
            out.add(new Effect.Prove(request.id(), request.argument(), self.process));
            yield null;
          }
        };
    if (result == null) {
      open.put(request.id(), now.nanos() + TIMEOUT.toNanos());
    } else {
      answer(request.id(), result.done(), result.text(), now);
    }
  }

  /** Takes in the answer to a request for a proof. */
  public void proved(Input.Proved proved, Moment now) {
    if (open.remove(proved.request()) != null) {
      answer(proved.request(), proved.done(), proved.text(), now);
    }
  }

  /** Returns whether a request is done, and its answer is not stored yet. */
  public boolean hasAnswers() {
    return !answers.isEmpty() || services.manualOperations().hasResults();
  }

  /** Writes answers. */
  public void answer(Moment now) {
    services.manualOperations().retain(open.keySet());
    services
        .manualOperations()
        .takeResults()
        .forEach((request, result) -> {
          if (open.remove(request) != null) {
            answer(request, result.done(), result.text(), now);
          }
        });
    Predicate<Map.Entry<String, Long>> late = entry -> now.nanos() - entry.getValue() >= 0;
    open.entrySet().stream()
        .filter(late)
        .forEach(entry ->
            answer(
                entry.getKey(),
                false,
                "it did not finish within " + TIMEOUT.toMinutes() + " minutes",
                now));
    open.entrySet().removeIf(late);
    boolean may = reads.isConnected() && reads.hasRead() && speaksForNode();
    if (!answers.isEmpty() && may && !writing && now.nanos() - writeAtNanos >= 0) {
      write(now);
    }
  }

  private void answer(String request, boolean done, String text, Moment now) {
    answers.add(new Answer(request, done, text, now.wall()));
    writeAtNanos = now.nanos();
  }

  private void write(Moment now) {
    Stored stored = documents.get(answersKey);
    AnswersDocument before = stored == null ? null : stored.as(AnswersDocument.class);
    answers.removeIf(answer -> isAnswered(answer.request(), before));
    if (answers.isEmpty()) {
      return;
    }
    List<Answer> sent = List.copyOf(answers);
    List<Answer> all = new ArrayList<>(before == null ? List.of() : before.answers());
    all.addAll(sent);
    writing = true;
    out.commit(
        List.of(Transaction.write(answersKey, stored, new AnswersDocument(self.process, all))),
        answer -> {
          writing = false;
          writeAtNanos = now.nanos() + RETRY;
          if (answer.isCommitted()) {
            answers.removeAll(sent);
            lastRefusal = null;
          } else if (answer.result() == Outbox.Answer.Result.REFUSED) {
            answers.removeAll(sent); // The same would be refused again.
            refused(answer.detail());
          } else if (reads.isConnected()) {
            out.refresh(answersKey);
          }
        });
  }

  private void refused(String detail) {
    String refusal = "its answers to requests of administrators are refused: " + detail;
    if (!refusal.equals(lastRefusal)) {
      lastRefusal = refusal;
      out.publish(new ClusterEvent.Warned(self.node(), refusal, Warning.Kind.STORE));
    }
  }

  /** Returns when something is due by time alone; MAX_VALUE for nothing. */
  public long wakeAtNanos() {
    long wake = Long.MAX_VALUE;
    for (long until : open.values()) {
      wake = WakeTimes.earlier(wake, until);
    }
    boolean waits = reads.isConnected() && reads.hasRead() && !writing && !answers.isEmpty();
    return waits && speaksForNode() ? WakeTimes.earlier(wake, writeAtNanos) : wake;
  }
}
