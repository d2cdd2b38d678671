package io.pacekeeper.zookeeper;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ToolApi;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.AnswersDocument.Answer;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.access.CredentialsProof;
import io.pacekeeper.zookeeper.connection.Identity;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.BlockingLayer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Asks the JVMs of nodes to prove that they hold the cluster's credentials. Each JVM answers a
 * fresh random challenge. If the node and the caller are one user, the answer must be computed from
 * the caller's password. A caller with the role node accepts no other user. Otherwise it must be in
 * a znode that only the cluster's nodes may write.
 */
@ToolApi
public final class HostProofs {
  private static final int CHALLENGE_BYTES = 32;

  private final ZooKeeperOptions options;
  private final BlockingLayer layer;
  private final ZooKeeperClusterClient client;

  HostProofs(ZooKeeperOptions options, BlockingLayer layer, ZooKeeperClusterClient client) {
    this.options = options;
    this.layer = layer;
    this.client = client;
  }

  /**
   * The result for one node.
   *
   * @param node the node's name
   * @param authorized whether the node proved its credentials
   * @param text one clause that describes the proof or the problem
   */
  public record Result(String node, boolean authorized, String text) {}

  /**
   * A challenge that awaits its answer.
   *
   * @param without the user that the node must not be, or null
   */
  private record Open(String request, String challenge, String process, @Nullable String without) {}

  /**
   * Challenges nodes in parallel.
   *
   * @param nodes their names
   * @param by the author of the requests
   * @param timeout how long to wait for answers
   * @param results receives each result as soon as it is known, in the calling thread
   * @throws HaException if the challenges cannot be sent
   */
  public void ask(List<String> nodes, String by, Duration timeout, Consumer<? super Result> results)
      throws InterruptedException {
    ask(nodes, by, timeout, null, results);
  }

  /** Like {@link #ask}, but a node passes if it does not depend on the password of this user. */
  public void askWithout(
      String user,
      List<String> nodes,
      String by,
      Duration timeout,
      Consumer<? super Result> results)
      throws InterruptedException {
    ask(nodes, by, timeout, user, results);
  }

  private void ask(
      List<String> nodes,
      String by,
      Duration timeout,
      @Nullable String without,
      Consumer<? super Result> results)
      throws InterruptedException {
    boolean open = client.access().isOpen();
    if (open && options.credentials() == null) {
      throw new HaException(
          options.describe()
              + " is open to everybody, so there is nothing to prove: give the nodes credentials,"
              + " then run pk access protect");
    }
    if (!open) {
      // Fail early if the caller may not read the roles, which are needed to check the answers.
      client.access().roles();
    }
    Semaphore changes = new Semaphore(1);
    client.watch(changes::release);
    SortedMap<String, Open> waiting = new TreeMap<>();
    for (String node : new TreeSet<>(nodes)) {
      String process = process(client.documents(), node);
      if (process == null) {
        results.accept(new Result(node, false, notFoundMessage(open)));
      } else if (process.isEmpty()) {
        results.accept(
            new Result(
                node, false, "runs a version that cannot prove its credentials: upgrade it"));
      } else {
        waiting.put(node, put(node, process, by, without));
      }
    }
    long until = System.nanoTime() + timeout.toNanos();
    for (long left = timeout.toNanos();
        left > 0 && !waiting.isEmpty();
        left = until - System.nanoTime()) {
      if (changes.tryAcquire(left, TimeUnit.NANOSECONDS)) {
        changes.drainPermits();
        collectAnswers(waiting, open, results);
      }
    }
    // Checking a proof takes long, and more answers may have come in time meanwhile.
    if (!waiting.isEmpty()) {
      collectAnswers(waiting, open, results);
    }
    waiting.forEach(
        (node, asked) -> {
          withdraw(node, asked.request());
          results.accept(
              new Result(node, false, "did not answer within " + Durations.format(timeout)));
        });
  }

  private String notFoundMessage(boolean open) {
    return open || options.credentials() == null
        ? "no JVM with this name was found: start it"
        : "no JVM with this name was found: start it, or, if it runs, give it the cluster's"
            + " credentials";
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

  private Open put(String node, String process, String by, @Nullable String without) {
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
    return new Open(request.id(), challenge, process, without);
  }

  private void withdraw(String node, String request) {
    client.change(
        DocumentKey.requests(node),
        RequestsDocument.EMPTY,
        before ->
            new RequestsDocument(
                before.requests().stream().filter(one -> !one.id().equals(request)).toList()));
  }

  private void collectAnswers(
      SortedMap<String, Open> waiting, boolean open, Consumer<? super Result> results) {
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
          results.accept(judge(node, asked, answers.process(), answer, open));
        }
      }
    }
  }

  private Result judge(String node, Open asked, String process, Answer answer, boolean open) {
    if (!process.equals(asked.process())) {
      return new Result(node, false, "another JVM with this name answered: run the command again");
    } else if (!answer.done()) {
      return new Result(node, false, answer.text());
    }
    CredentialsProof proof = CredentialsProof.parse(answer.text());
    String holds =
        proof.user().isEmpty() ? "it has no password" : "it has the credentials of " + proof.user();
    if (asked.without() != null) {
      return new Result(node, !proof.user().equals(asked.without()), holds);
    }
    if (options.credentials() != null && proof.user().equals(options.credentials().user())) {
      boolean same =
          proof.isSame(CredentialsProof.of(options, node, asked.process(), asked.challenge()));
      return new Result(
          node,
          same,
          same
              ? "by the password of " + proof.user()
              : "it has a different password for " + proof.user());
    }
    Credentials own = options.credentials();
    if (own != null && client.access().isNode(own.user())) {
      return new Result(node, false, holds + ": restart it with the credentials of " + own.user());
    }
    String writer =
        open ? "the cluster is open, and its credentials differ from yours" : whyUntrusted(node);
    return new Result(
        node, writer == null, writer == null ? "by its right to write answers/" + node : writer);
  }

  /** Returns why a node's answers cannot be trusted, or null if only nodes may write them. */
  private @Nullable String whyUntrusted(String node) {
    Set<String> nodes = new HashSet<>();
    try {
      nodes.addAll(client.access().roles().getOrDefault(Role.NODE, new TreeSet<>()));
      for (ACL entry :
          layer.connected().getACL(options.paths().of(DocumentKey.answers(node)), new Stat())) {
        String name = name(entry);
        if ((entry.getPerms() & Perms.WRITE) != 0 && !nodes.contains(name)) {
          return name + " may write answers/" + node + " without the role node";
        }
      }
      return null;
    } catch (KeeperException e) {
      return layer.errors().describe(e.code());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }

  private static String name(ACL entry) {
    try {
      return Identity.of(entry.getId()).name();
    } catch (IllegalArgumentException e) {
      return entry.getId().getScheme() + ":" + entry.getId().getId();
    }
  }
}
