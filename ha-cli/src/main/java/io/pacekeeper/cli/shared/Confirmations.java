package io.pacekeeper.cli.shared;

import io.pacekeeper.runtime.admin.ConfirmationWait;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.function.Predicate;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The last step of every command that can forbid something: it succeeds only when no forbidden
 * operation can begin any more. This also holds if the command has changed nothing, because an
 * earlier try may have timed out.
 */
public final class Confirmations {
  private Confirmations() {}

  /** Waits for all nodes. */
  public static void await(CommandSpec spec, ClusterClient client) {
    awaitAffected(spec, client, node -> true);
  }

  /** Waits for these nodes. */
  public static void await(CommandSpec spec, ClusterClient client, Collection<String> nodes) {
    awaitAffected(spec, client, nodes::contains);
  }

  private static void awaitAffected(
      CommandSpec spec, ClusterClient client, Predicate<String> affected) {
    PrintWriter out = spec.commandLine().getOut();
    out.flush();
    ConfirmationWait.await(
        client.store(),
        affected,
        ((RootCommand) spec.root().userObject()).timeout(),
        notice -> {
          out.println(notice);
          out.flush();
        });
  }
}
