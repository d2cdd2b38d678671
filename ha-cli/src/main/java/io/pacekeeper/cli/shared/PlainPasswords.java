package io.pacekeeper.cli.shared;

import static java.util.stream.Collectors.joining;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.AgentSecrets;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.ClusterClient;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the agents' passwords that are stored as plain text. {@code pk} hides them, but any user
 * with a role can read them with the store's own client.
 *
 * <p>So {@code pk} keeps such passwords out of clusters that have users with the role observer or
 * operator. It refuses to add a parameter such as {@code password=hunter2} if there is such a user,
 * and refuses to grant these roles if there is such a parameter. An older node or a restore can
 * still add such passwords, which {@code pk verify} then reports.
 */
public final class PlainPasswords {
  /** The advice in messages on how to keep a password out of the store. */
  public static final String REMEDY =
      "put each into a file on the hosts, and give it as NAME@file=PATH, or with secretFile in code";

  /** The most passwords or users that one message lists. */
  private static final int MAX_NAMED = 5;

  private final Set<Password> passwords = new LinkedHashSet<>();

  /** A password in a parameter. The owner is the id of a resource or a fencing device. */
  private record Password(String owner, String parameter, String value) {
    @Override
    public String toString() {
      return parameter + " of " + owner;
    }
  }

  private PlainPasswords() {}

  /** Finds the passwords of a cluster, including those of a release that is not in force yet. */
  public static PlainPasswords in(Collection<Stored> documents) {
    PlainPasswords found = new PlainPasswords();
    for (Stored stored : documents) {
      if (stored.document() instanceof ConfigDocument config) {
        found.add(config);
      } else if (stored.document() instanceof DeclaredDocument declared) {
        found.add(declared.declarations());
      }
    }
    return found;
  }

  private PlainPasswords add(ConfigDocument config) {
    config.applications().values().forEach(this::add);
    return this;
  }

  private void add(Application application) {
    application.resources().forEach((id, resource) -> add(id, resource.agent()));
    application.fencing().devices().forEach((id, device) -> add(id, device.agent()));
  }

  /**
   * Adds the passwords of an agent: the parameters that {@code pk} would mask, except file names.
   */
  private void add(String owner, @Nullable AgentDefinition agent) {
    if (agent == null) {
      return;
    }
    for (String name : AgentSecrets.in(agent)) {
      passwords.add(new Password(owner, name, agent.parameters().getOrDefault(name, "")));
    }
  }

  public boolean isEmpty() {
    return passwords.isEmpty();
  }

  /** Returns the names of the parameters, without their values. */
  public List<String> names() {
    return passwords.stream().map(Password::toString).distinct().toList();
  }

  /** Returns the users who are observers or operators. The caller must be an admin. */
  public static List<String> readers(ClusterClient client) {
    return client.users().entrySet().stream()
        .filter(user -> isReader(user.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns whether a role can read the store but should not see passwords. Admins and nodes may
   * see passwords, because they can run any program on the hosts, and so could read a password file
   * too.
   */
  private static boolean isReader(@Nullable Role role) {
    return role == Role.OBSERVER || role == Role.OPERATOR;
  }

  /**
   * Throws if a change of the configuration adds a password that an observer or operator could
   * read.
   *
   * @return the warning to print if {@code force} has overridden the check; otherwise an empty list
   */
  public static List<String> checkChange(
      ClusterClient client, ConfigDocument before, ConfigDocument after, boolean force) {
    PlainPasswords added = new PlainPasswords().add(after);
    added.passwords.removeAll(new PlainPasswords().add(before).passwords);
    return added.isEmpty() ? List.of() : added.check(readers(client), force);
  }

  /**
   * Throws if granting the role observer or operator would let a user read a stored password. A
   * user who already has one of these roles is not checked again.
   *
   * @return the warning to print if {@code force} has overridden the check; otherwise an empty list
   */
  public static List<String> checkGrant(
      ClusterClient client, Role role, String user, boolean force) {
    if (!isReader(role) || client.isOpen() || isReader(client.users().get(user))) {
      return List.of();
    }
    return in(client.documents()).check(List.of(user), force);
  }

  private List<String> check(List<String> readers, boolean force) {
    if (isEmpty() || readers.isEmpty()) {
      return List.of();
    } else if (force) {
      return List.of(
          "%s can read these passwords in the store: %s".formatted(some(readers), some(names())));
    }
    throw new HaException(
        "nothing changed, because %s could read these passwords in the store: %s; %s, or use --force"
            .formatted(some(readers), some(names()), REMEDY));
  }

  private static String some(List<String> all) {
    return all.stream().limit(MAX_NAMED).collect(joining(", "))
        + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "");
  }
}
