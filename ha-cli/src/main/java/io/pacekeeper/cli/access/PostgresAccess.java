package io.pacekeeper.cli.access;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.postgresql.tool.PostgresRoles;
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
    return new StoreAccess.Change(client.roles().grant(role, user, note), "");
  }

  @Override
  public StoreAccess.Change revoke(String user, boolean force, ChangeNote note) {
    return new StoreAccess.Change(client.roles().revoke(user, force, note), "");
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
