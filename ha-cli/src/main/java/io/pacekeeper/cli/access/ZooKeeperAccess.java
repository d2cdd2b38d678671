package io.pacekeeper.cli.access;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.CredentialSource;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.HostChallenges.Verdict;
import io.pacekeeper.zookeeper.ClusterAccess;
import io.pacekeeper.zookeeper.HostProofs;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Roles that are built on ZooKeeper's access lists. */
record ZooKeeperAccess(ZooKeeperClusterClient client, RootCommand pk) implements StoreAccess {
  /** How long a JVM may take to prove its credentials. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Override
  public void list(PrintWriter out) {
    ClusterAccess access = client.access();
    if (access.isOpen()) {
      out.println(
          "The cluster is open: everybody who can reach ZooKeeper may change it. To protect it,"
              + " run pk access protect.");
      return;
    }
    access
        .roles()
        .forEach((role, names) -> names.forEach(name -> out.println(StoreAccess.line(role, name))));
    List<String> differing = access.differing();
    if (!differing.isEmpty()) {
      out.println(
          "Warning: these access lists do not match the roles: %s%s; run pk access protect"
              .formatted(
                  differing.get(0),
                  differing.size() == 1
                      ? ""
                      : " and %s more znodes".formatted(differing.size() - 1)));
    }
  }

  @Override
  public StoreAccess.Change grant(
      Role role, String user, @Nullable String passwordFile, ChangeNote note) {
    // Check the permission first, so that the user does not type a password in vain.
    client.access().roles();
    char[] password =
        user.contains(":") ? null : pk.credentialSource().newPassword(user, passwordFile);
    return shown(CommandInput.checked(() -> client.access().grant(role, user, password, note)));
  }

  @Override
  public StoreAccess.Change revoke(String user, boolean force, ChangeNote note)
      throws InterruptedException {
    if (!force) {
      requireUnused(user);
    }
    return shown(CommandInput.checked(() -> client.access().revoke(user, note)));
  }

  @Override
  public StoreAccess.Change protect(boolean force, ChangeNote note) throws InterruptedException {
    boolean open = client.access().isOpen();
    if (open) {
      CredentialSource.requireFitForACluster(pk.settings());
    }
    if (open && !force) {
      List<HostProofs.Result> results = new ArrayList<>();
      client.hostProofs().ask(running(), CommandAuthor.name(), TIMEOUT, results::add);
      requireNoneLockedOut(results, "restart them with the credentials given here");
    }
    return shown(client.access().protect(note));
  }

  @Override
  public void prove(List<String> nodes, Duration timeout, Consumer<Verdict> results)
      throws InterruptedException {
    client
        .hostProofs()
        .ask(
            nodes,
            CommandAuthor.name(),
            timeout,
            one -> results.accept(new Verdict(one.node(), one.authorized(), one.text())));
  }

  private static StoreAccess.Change shown(ClusterAccess.Change change) {
    return new StoreAccess.Change(change.changed(), rewritten(change.lists()));
  }

  private static String rewritten(int lists) {
    return lists == 0
        ? ""
        : lists == 1
            ? "; one access list rewritten"
            : "; %s access lists rewritten".formatted(lists);
  }

  /** Throws if a running JVM may depend on the password of this user. */
  private void requireUnused(String user) throws InterruptedException {
    String name = user.replaceFirst("^digest:([^:]+).*", "$1");
    Set<String> ofNodes = client.access().roles().getOrDefault(Role.NODE, new TreeSet<>());
    // The last identity of the nodes cannot be revoked anyway.
    if (ofNodes.size() > 1 && ofNodes.contains("digest:" + name)) {
      List<HostProofs.Result> results = new ArrayList<>();
      client.hostProofs().askWithout(name, running(), CommandAuthor.name(), TIMEOUT, results::add);
      requireNoneLockedOut(results, "restart them with other credentials, or use --force");
    }
  }

  private List<String> running() {
    return client.documents().stream()
        .map(Stored::key)
        .filter(key -> key.kind() == Kind.MEMBER || key.kind() == Kind.HOST)
        .map(key -> key.node())
        .toList();
  }

  private static void requireNoneLockedOut(List<HostProofs.Result> results, String remedy) {
    List<String> refusals =
        results.stream()
            .filter(result -> !result.authorized())
            .map(result -> result.node() + " (" + result.text() + ")")
            .toList();
    if (!refusals.isEmpty()) {
      throw new HaException(
          "nothing changed, because these nodes would be locked out: %s; %s"
              .formatted(String.join(", ", refusals), remedy));
    }
  }
}
