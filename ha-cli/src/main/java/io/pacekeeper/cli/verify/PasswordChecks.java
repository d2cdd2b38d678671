package io.pacekeeper.cli.verify;

import io.pacekeeper.cli.shared.PlainPasswords;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import java.util.List;

/** Checks that only admins and nodes can read the passwords of agents. */
final class PasswordChecks {
  private static final String CHECK = "agent-passwords";

  private PasswordChecks() {}

  /**
   * Checks who can read the plain-text passwords in the store. Returns no finding if there are no
   * such passwords.
   */
  static List<Finding> ask(ClusterClient client) {
    PlainPasswords passwords = PlainPasswords.in(client.documents());
    if (passwords.isEmpty()) {
      return List.of();
    }
    // A caller who is not an admin cannot list the roles. But that caller has just read the
    // passwords, which proves that they are exposed.
    boolean exposed =
        client.isOpen() || !isAdmin(client) || !PlainPasswords.readers(client).isEmpty();
    Finding finding =
        exposed
            ? Finding.problem(
                CHECK,
                "others than admins and nodes can read these passwords in the store",
                PlainPasswords.REMEDY + ", and then change the passwords")
            : Finding.ok(CHECK, "only admins and nodes can read these passwords in the store");
    return List.of(finding.about(passwords.names()));
  }

  private static boolean isAdmin(ClusterClient client) {
    return client.mayWrite(
        new Transaction.Set(DocumentKey.CONFIG, Transaction.Set.MAX_VERSION, ConfigDocument.EMPTY));
  }
}
