package io.pacekeeper.store;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.AnswersDocument.Answer;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Stored;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends a random challenge to the JVMs of nodes. Each store judges the answers in its own way. */
public final class HostChallenges {
  private static final int CHALLENGE_BYTES = 32;

  private final ClusterClient client;
  private final String notFound;
  private final Function<Proof, Verdict> judge;

  /** What the JVM that was asked has answered. */
  public record Proof(String node, String process, String challenge, String text) {}

  /** The result for one node, with one clause that describes the proof or the problem. */
  public record Verdict(String node, boolean authorized, String text) {}

  /** A challenge that awaits its answer. */
  private record Open(String request, String challenge, String process) {}

  /**
   * Creates the challenges.
   *
   * @param notFound the text for a node without a JVM
   */
  public HostChallenges(ClusterClient client, String notFound, Function<Proof, Verdict> judge) {
    this.client = client;
    this.notFound = notFound;
    this.judge = judge;
  }

  /** Challenges nodes in parallel, and passes on each result as soon as it is known. */
  public void ask(
      List<String> nodes, String by, Duration timeout, Consumer<? super Verdict> results)
      throws InterruptedException {
    Semaphore changes = new Semaphore(1);
    client.watch(changes::release);
    SortedMap<String, Open> waiting = new TreeMap<>();
    for (String node : new TreeSet<>(nodes)) {
      String process = process(client.documents(), node);
      if (process == null) {
        results.accept(new Verdict(node, false, notFound));
      } else if (process.isEmpty()) {
        results.accept(
            new Verdict(
                node, false, "runs a version that cannot prove its credentials: upgrade it"));
      } else {
        waiting.put(node, put(node, process, by));
      }
    }
    long until = System.nanoTime() + timeout.toNanos();
    for (long left = timeout.toNanos();
        left > 0 && !waiting.isEmpty();
        left = until - System.nanoTime()) {
      if (changes.tryAcquire(left, TimeUnit.NANOSECONDS)) {
        changes.drainPermits();
        collectAnswers(waiting, results);
      }
    }
    // Checking a proof takes long, and more answers may have come in time meanwhile.
    if (!waiting.isEmpty()) {
      collectAnswers(waiting, results);
    }
    waiting.forEach((node, asked) -> {
      withdraw(node, asked.request());
      results.accept(
          new Verdict(node, false, "did not answer within " + Durations.format(timeout)));
    });
  }

  /** Returns the ID of a node's JVM: null if there is no JVM, empty if it publishes no ID. */
  private static @Nullable String process(List<Stored> documents, String node) {
    String process = null;
    for (Stored stored : documents) {
      if (stored.key().node().equals(node)) {
        MemberDocument member = stored.as(MemberDocument.class);
        HostDocument host = stored.as(HostDocument.class);
        if (member != null) {
          process = member.process() == null ? "" : member.process();
        } else if (host != null && process == null) {
          process = host.process();
        }
      }
    }
    return process;
  }

  private Open put(String node, String process, String by) {
    byte[] bytes = new byte[CHALLENGE_BYTES];
    new SecureRandom().nextBytes(bytes);
    String challenge = HexFormat.of().formatHex(bytes);
    NodeRequest request =
        new NodeRequest(
            UUID.randomUUID().toString(),
            NodeRequest.Kind.PROVE,
            null,
            challenge,
            by,
            Instant.now());
    client.change(
        DocumentKey.requests(node),
        RequestsDocument.EMPTY,
        before -> {
          List<NodeRequest> all = new ArrayList<>(before.requests());
          if (all.stream().noneMatch(one -> one.id().equals(request.id()))) {
            all.add(request);
          }
          return new RequestsDocument(all);
        });
    return new Open(request.id(), challenge, process);
  }

  private void withdraw(String node, String request) {
    client.change(
        DocumentKey.requests(node),
        RequestsDocument.EMPTY,
        before ->
            new RequestsDocument(
                before.requests().stream().filter(one -> !one.id().equals(request)).toList()));
  }

  private void collectAnswers(SortedMap<String, Open> waiting, Consumer<? super Verdict> results) {
    for (Stored stored : client.documents()) {
      String node = stored.key().node();
      Open asked = stored.key().kind() == Kind.ANSWERS ? waiting.get(node) : null;
      AnswersDocument answers = stored.as(AnswersDocument.class);
      if (asked == null || answers == null) {
        continue;
      }
      for (Answer answer : answers.answers()) {
        if (answer.request().equals(asked.request())) {
          waiting.remove(node);
          withdraw(node, asked.request());
          results.accept(judge(node, asked, answers.process(), answer));
        }
      }
    }
  }

  private Verdict judge(String node, Open asked, String process, Answer answer) {
    if (!process.equals(asked.process())) {
      return new Verdict(node, false, "another JVM with this name answered: run the command again");
    }
    return answer.done()
        ? judge.apply(new Proof(node, process, asked.challenge(), answer.text()))
        : new Verdict(node, false, answer.text());
  }
}
