package io.pacekeeper.cli.access;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.HostChallenges.Verdict;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The roles of a cluster, which each store keeps by its own means. */
interface StoreAccess {
  /**
   * The result of a change.
   *
   * @param remark text to append to the message about the change, or empty
   * @param inherited a higher role that the user keeps through a group, or null
   */
  record Change(boolean changed, String remark, @Nullable Role inherited) {
    Change(boolean changed, String remark) {
      this(changed, remark, null);
    }
  }

  static StoreAccess of(ClusterClient client, RootCommand pk) {
    if (client instanceof ZooKeeperClusterClient zooKeeper) {
      return new ZooKeeperAccess(zooKeeper, pk);
    } else if (client instanceof PostgresClient postgres) {
      return new PostgresAccess(postgres);
    }
    throw new HaException(
        "this command works only with ZooKeeper and PostgreSQL: use the tools of your store");
  }

  static String line(Role role, String name) {
    return "%-8s  %s".formatted(DisplayText.word(role), name);
  }

  void list(PrintWriter out);

  Change grant(Role role, String user, @Nullable String passwordFile, ChangeNote note);

  Change revoke(String user, boolean force, ChangeNote note) throws InterruptedException;

  Change protect(boolean force, ChangeNote note) throws InterruptedException;

  /** Makes the JVMs of nodes prove that they may be nodes. */
  void prove(List<String> nodes, Duration timeout, Consumer<Verdict> results)
      throws InterruptedException;
}
