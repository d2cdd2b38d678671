package io.pacekeeper.zookeeper;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.access.AccessLists;
import io.pacekeeper.zookeeper.access.OperatorDocuments;
import io.pacekeeper.zookeeper.connection.AnonymousRead;
import io.pacekeeper.zookeeper.connection.Identity;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.BlockingLayer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * Shows, grants and revokes the roles of a cluster, and updates the access lists of its znodes to
 * match. Each change is stored first and applied afterwards, so repeating an interrupted change
 * completes it. Every failure is a {@link HaException} with a one-sentence message.
 */
@ToolApi
public final class ClusterAccess {
  private final ZooKeeperOptions options;
  private final BlockingLayer layer;
  private final ZooKeeperClusterClient client;

  ClusterAccess(ZooKeeperOptions options, BlockingLayer layer, ZooKeeperClusterClient client) {
    this.options = options;
    this.layer = layer;
    this.client = client;
  }

  /**
   * The result of a change.
   *
   * @param changed whether a role or a password has changed
   * @param lists how many access lists were rewritten
   */
  public record Change(boolean changed, int lists) {}

  /** Returns whether every client that can reach ZooKeeper has full access. */
  public boolean isOpen() {
    return layer.readAccess().lists().areOpen();
  }

  /**
   * Returns the identities of each role as {@code scheme:name}, without password hashes.
   *
   * @throws HaException if the cluster is open, or the caller may not read the roles
   */
  public SortedMap<Role, SortedSet<String>> roles() {
    SortedMap<Role, SortedSet<String>> names = new TreeMap<>();
    for (Map.Entry<Role, SortedSet<String>> role : required().identities().entrySet()) {
      SortedSet<String> of = new TreeSet<>();
      role.getValue().forEach(text -> of.add(Identity.parse(text).name()));
      names.put(role.getKey(), of);
    }
    return names;
  }

  /** Returns whether this user of a password has the role node. */
  boolean isNode(String user) {
    return layer.readAccess().lists().document().of(Role.NODE).stream()
        .anyMatch(text -> names(text, Identity.DIGEST + ":" + user));
  }

  /** Reads the cluster without credentials at each server, and returns the results by address. */
  public Map<String, AnonymousRead> readAnonymously(Duration timeout) {
    return AnonymousRead.tryEach(options, timeout);
  }

  /** Returns the paths of the znodes whose access lists do not match the roles. */
  public List<String> differing() {
    AccessLists lists = AccessLists.of(required());
    return new AccessListUpdater(options, layer).differing(lists);
  }

  /**
   * Grants a role to a user, replacing any previous role.
   *
   * @param user a user name that goes with a password, or an identity such as {@code x509:CN=anna}
   *     or {@code sasl:anna}
   * @param password the password, or null if there is none; copied
   */
  public Change grant(Role role, String user, char @Nullable [] password, ChangeNote note) {
    AccessDocument before = required();
    Identity who = identity(user, password);
    requireOther(who.name());
    requireSameDigests(before);
    if (before.of(Role.NODE).stream().anyMatch(text -> names(text, who.name()))
        && !(role == Role.NODE && before.of(Role.NODE).contains(who.text()))) {
      throw new HaException(
          "the nodes use the identity %s: grant node to another user, give the nodes its credentials, then revoke %s"
              .formatted(who.name(), who.name()));
    }
    AccessListUpdater rewriting = new AccessListUpdater(options, layer);
    rewriting.requireUnderstood(who);
    return apply(rewriting, note, roles -> put(roles, role, who));
  }

  /**
   * Revokes a user's role, and with it all permissions.
   *
   * @param user a user name that goes with a password, or an identity
   */
  public Change revoke(String user, ChangeNote note) {
    AccessDocument before = required();
    String name = user.contains(":") ? Identity.parse(user).name() : Identity.DIGEST + ":" + user;
    requireOther(name);
    if (before.of(Role.NODE).stream().allMatch(text -> names(text, name))) {
      throw new HaException(
          name
              + " is the only identity with the role node: grant node to another user first, and"
              + " give the nodes its credentials");
    }
    return apply(new AccessListUpdater(options, layer), note, roles -> without(roles, name));
  }

  /**
   * Restricts an open cluster to the credentials of this connection. Clients without them,
   * including nodes, are locked out at once.
   */
  public Change protect(ChangeNote note) {
    if (options.credentials() == null) {
      throw new HaException("to protect a cluster, give the credentials that its nodes will use");
    }
    boolean open = isOpen();
    AccessListUpdater rewriting = new AccessListUpdater(options, layer);
    if (open) {
      rewriting.takeRoot();
    }
    required();
    Change made = apply(rewriting, note, roles -> roles);
    return new Change(open, made.lists() + (open ? 1 : 0));
  }

  private interface Edit {
    SortedMap<Role, SortedSet<String>> of(SortedMap<Role, SortedSet<String>> roles);
  }

  private Change apply(AccessListUpdater rewriting, ChangeNote note, Edit edit) {
    AccessDocument absent = required();
    AccessDocument[] wanted = {absent};
    boolean changed =
        client.change(
            DocumentKey.ACCESS,
            absent,
            before -> {
              SortedMap<Role, SortedSet<String>> roles = edit.of(copy(before.identities()));
              wanted[0] = roles.equals(before.identities()) ? before : before.with(roles, note);
              return wanted[0];
            });
    layer.readAccess();
    int lists = rewriting.rewrite(AccessLists.of(wanted[0]));
    if (!wanted[0].of(Role.OPERATOR).isEmpty()) {
      // A conflict is harmless: another client has created the document.
      OperatorDocuments.missing(client.documents())
          .forEach((key, document) ->
              client.write(Transaction.of(new Transaction.Create(key, document))));
    }
    return new Change(changed, lists);
  }

  private static SortedMap<Role, SortedSet<String>> copy(SortedMap<Role, SortedSet<String>> roles) {
    SortedMap<Role, SortedSet<String>> copy = new TreeMap<>();
    roles.forEach((role, of) -> copy.put(role, new TreeSet<>(of)));
    return copy;
  }

  private static SortedMap<Role, SortedSet<String>> put(
      SortedMap<Role, SortedSet<String>> roles, Role role, Identity who) {
    without(roles, who.name());
    roles.computeIfAbsent(role, r -> new TreeSet<>()).add(who.text());
    return roles;
  }

  private static SortedMap<Role, SortedSet<String>> without(
      SortedMap<Role, SortedSet<String>> roles, String name) {
    roles.values().forEach(of -> of.removeIf(text -> names(text, name)));
    roles.values().removeIf(of -> of.isEmpty());
    return roles;
  }

  private static boolean names(String text, String name) {
    return Identity.parse(text).name().equals(name);
  }

  private static Identity identity(String user, char @Nullable [] password) {
    if (!user.contains(":")) {
      if (password == null) {
        throw new HaException("the user " + user + " needs a password");
      }
      return Identity.of(Credentials.of(user, password));
    }
    Identity who = Identity.parse(user);
    if (who.scheme().equals(Identity.DIGEST)) {
      throw new HaException(
          "leave out the scheme of a user with a password: write "
              + who.name().substring(Identity.DIGEST.length() + 1));
    }
    if (password != null) {
      throw new HaException(who.name() + " does not use a password: leave it out");
    }
    return who;
  }

  /** Returns the roles, or throws if the cluster is open or they cannot be read. */
  private AccessDocument required() {
    AccessLists lists = layer.readAccess().lists();
    if (lists.areKnown()) {
      return lists.document();
    }
    throw new HaException(
        lists.areOpen()
            ? options.describe()
                + " is open to everybody and has no roles: protect it with pk access protect"
            : lists.areForOthers()
                ? layer.permissionDenied()
                : "permission denied to read the roles of "
                    + options.describe()
                    + ": this needs the role admin");
  }

  /** Throws if the name is the caller's own, because the change would lock the caller out. */
  private void requireOther(String name) {
    if (isOwn(name)) {
      throw new HaException(
          name
              + " is your own identity, and the change would lock you out: let another admin do it,"
              + " or use the nodes' credentials");
    }
  }

  /**
   * Returns whether this client is logged in with the given identity. For a certificate or a SASL
   * login, this method asks ZooKeeper, because only the server knows the resulting identity.
   */
  private boolean isOwn(String name) {
    if (!name.startsWith(Identity.DIGEST + ":")) {
      return layer.whoAmI().contains(name);
    }
    Credentials credentials = options.credentials();
    return credentials != null && name.equals(Identity.DIGEST + ":" + credentials.user());
  }

  /** Throws if the servers hash passwords with another algorithm than this JVM. */
  private void requireSameDigests(AccessDocument document) {
    Credentials credentials = options.credentials();
    if (credentials == null) {
      return;
    }
    Identity own = Identity.of(credentials);
    boolean named = false;
    boolean same = false;
    for (SortedSet<String> of : document.identities().values()) {
      named |= of.stream().anyMatch(text -> names(text, own.name()));
      same |= of.contains(own.text());
    }
    if (named && !same) {
      throw new HaException(
          "the ZooKeeper servers hash passwords with another algorithm: set their"
              + " zookeeper.DigestAuthenticationProvider.digestAlg as -D in PACEKEEPER_JAVA_OPTS");
    }
  }

  /** Returns whether two access lists have equal entries, in any order. */
  static boolean areSame(List<ACL> one, List<ACL> other) {
    return new HashSet<>(one).equals(new HashSet<>(other));
  }
}
