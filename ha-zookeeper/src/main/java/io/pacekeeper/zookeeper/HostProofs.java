package io.pacekeeper.zookeeper;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.HostChallenges;
import io.pacekeeper.store.HostChallenges.Verdict;
import io.pacekeeper.zookeeper.access.CredentialsProof;
import io.pacekeeper.zookeeper.connection.Identity;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.BlockingLayer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
    new HostChallenges(client, notFoundMessage(open), answer -> judge(answer, without, open))
        .ask(
            nodes,
            by,
            timeout,
            one -> results.accept(new Result(one.node(), one.authorized(), one.text())));
  }

  private String notFoundMessage(boolean open) {
    return open || options.credentials() == null
        ? "no JVM with this name was found: start it"
        : "no JVM with this name was found: start it, or, if it runs, give it the cluster's"
            + " credentials";
  }

  private Verdict judge(HostChallenges.Proof answer, @Nullable String without, boolean open) {
    String node = answer.node();
    CredentialsProof proof = CredentialsProof.parse(answer.text());
    String holds =
        proof.user().isEmpty() ? "it has no password" : "it has the credentials of " + proof.user();
    if (without != null) {
      return new Verdict(node, !proof.user().equals(without), holds);
    }
    if (options.credentials() != null && proof.user().equals(options.credentials().user())) {
      boolean same =
          proof.isSame(CredentialsProof.of(options, node, answer.process(), answer.challenge()));
      return new Verdict(
          node,
          same,
          same
              ? "by the password of " + proof.user()
              : "it has a different password for " + proof.user());
    }
    Credentials own = options.credentials();
    if (own != null && client.access().isNode(own.user())) {
      return new Verdict(node, false, holds + ": restart it with the credentials of " + own.user());
    }
    String writer =
        open ? "the cluster is open, and its credentials differ from yours" : whyUntrusted(node);
    return new Verdict(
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
