package io.pacekeeper.cli.access;

import static java.util.stream.Collectors.joining;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.postgresql.tool.PostgresRoles;
import io.pacekeeper.postgresql.tool.PostgresRoles.Inherited;
import io.pacekeeper.store.HostChallenges;
import io.pacekeeper.store.HostChallenges.Verdict;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Roles of the logins of a database. Such a cluster is always protected. */
record PostgresAccess(PostgresClient client) implements StoreAccess {
  @Override
  public void list(PrintWriter out) {
    for (PostgresRoles.Holder holder : client.roles().list()) {
      out.println(
          StoreAccess.line(
              holder.role(), holder.login() + (holder.owner() ? " (owns the schema)" : "")));
    }
  }

  @Override
  public StoreAccess.Change grant(
      Role role, String user, @Nullable String passwordFile, ChangeNote note) {
    if (passwordFile != null) {
      throw new HaException(
          "PostgreSQL keeps the passwords: leave out --password-file, and use ALTER ROLE");
    }
    List<Inherited> higher =
        client.roles().inherited(user).stream()
            .filter(one -> one.role().compareTo(role) < 0)
            .toList();
    return change(client.roles().grant(role, user, note), higher);
  }

  @Override
  public StoreAccess.Change revoke(String user, boolean force, ChangeNote note) {
    // Read the inherited roles before revoking. An admin who revokes their own role is no longer
    // allowed to read roles.
    List<Inherited> kept = client.roles().inherited(user);
    return change(client.roles().revoke(user, force, note), kept);
  }

  private static StoreAccess.Change change(boolean changed, List<Inherited> kept) {
    if (kept.isEmpty()) {
      return new StoreAccess.Change(changed, "");
    }
    Role highest = kept.get(0).role();
    String groups =
        kept.stream()
            .map(one ->
                one.role() == highest
                    ? one.group()
                    : "%s (%s)".formatted(one.group(), DisplayText.word(one.role())))
            .collect(joining(" and "));
    String revokes =
        kept.stream().flatMap(one -> one.revokes().stream()).distinct().collect(joining("; "));
    return new StoreAccess.Change(
        changed, " through %s: to end that, run %s".formatted(groups, revokes), highest);
  }

  @Override
  public StoreAccess.Change protect(boolean force, ChangeNote note) {
    return new StoreAccess.Change(false, "");
  }

  /** Only the role node can write an answer. */
  @Override
  public void prove(List<String> nodes, Duration timeout, Consumer<Verdict> results)
      throws InterruptedException {
    new HostChallenges(
            client,
            "no JVM with this name was found: start it, or, if it runs, give its login the role node",
            proof -> new Verdict(proof.node(), true, proof.text()))
        .ask(nodes, CommandAuthor.name(), timeout, results);
  }
}
