package io.pacekeeper.cli.access;

import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.PlainPasswords;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.store.ClusterClient;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk access}: the roles of users. */
@Command(
    name = "access",
    description = "Shows and changes who may read, operate and administer the cluster.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      AccessCommand.Listing.class,
      AccessCommand.Grant.class,
      AccessCommand.Revoke.class,
      AccessCommand.Protect.class
    })
public final class AccessCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  private static String article(Role role) {
    return (role == Role.NODE ? "a " : "an ") + DisplayText.word(role);
  }

  private static String stillIs(Role inherited) {
    return ", but is still " + article(inherited);
  }

  /** {@code pk access list}. */
  @Command(name = "list", description = "Shows the role of each user.")
  static final class Listing implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private AccessCommand parent;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        StoreAccess.of(client, parent.pk).list(spec.commandLine().getOut());
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk access grant}. */
  @Command(
      name = "grant",
      sortOptions = false,
      description = {
        "Gives a user a role, which replaces the previous one.",
        "observer: read. operator: also standby, maintenance, move and cleanup. admin: also"
            + " configuration, fencing and access. node: the nodes themselves."
      })
  static final class Grant implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private AccessCommand parent;

    @Parameters(index = "0", paramLabel = "ROLE", description = "The role.")
    private String role;

    @Parameters(
        index = "1",
        paramLabel = "USER",
        description =
            "In PostgreSQL, a login or a group of the database. In ZooKeeper, a user name with a password, x509:SUBJECT for a certificate, or sasl:NAME for a SASL login.")
    private String user;

    @Option(
        names = "--password-file",
        paramLabel = "FILE",
        description =
            "For ZooKeeper: a file with the password, alone or as user:password. Default:"
                + " $$PACEKEEPER_NEW_PASSWORD, or you are asked.")
    private @Nullable String passwordFile;

    @Option(
        names = "--force",
        description = "Grants observer or operator although the store holds passwords of agents.")
    private boolean force;

    @Override
    public Integer call() throws Exception {
      Role wanted = role(role);
      try (ClusterClient client = parent.pk.connect()) {
        StoreAccess access = StoreAccess.of(client, parent.pk);
        List<String> warnings = PlainPasswords.checkGrant(client, wanted, user, force);
        ChangeNote note = CommandAuthor.note(spec, role + " to " + user);
        StoreAccess.Change change = access.grant(wanted, user, passwordFile, note);
        Role inherited = change.inherited();
        String result =
            inherited == null
                ? (change.changed() ? " is now " : " is already ") + article(wanted)
                : " has the role " + role + stillIs(inherited);
        spec.commandLine().getOut().println(user + result + change.remark());
        warnings.forEach(line -> spec.commandLine().getOut().println("Warning: " + line));
      }
      return ExitStatus.DONE;
    }

    private Role role(String text) {
      for (Role one : Role.values()) {
        if (DisplayText.word(one).equals(text)) {
          return one;
        }
      }
      throw new ParameterException(
          spec.commandLine(),
          "unknown role '" + text + "'; roles: node, admin, operator, observer");
    }
  }

  /** {@code pk access revoke}. */
  @Command(
      name = "revoke",
      description =
          "Takes the role of a user away. In PostgreSQL, a login keeps the roles of its groups.")
  static final class Revoke implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private AccessCommand parent;

    @Parameters(paramLabel = "USER", description = "The user, as pk access list shows it.")
    private String user;

    @Option(
        names = "--force",
        description =
            "Revokes the role even if a JVM may still use it. The JVM is locked out, and its"
                + " resources stop.")
    private boolean force;

    @Override
    public Integer call() throws Exception {
      try (ClusterClient client = parent.pk.connect()) {
        StoreAccess.Change change =
            StoreAccess.of(client, parent.pk).revoke(user, force, CommandAuthor.note(spec, user));
        Role inherited = change.inherited();
        String result;
        if (inherited == null) {
          result = change.changed() ? " no longer has a role" : " had no role; nothing changed";
        } else {
          result = " has no role of its own" + stillIs(inherited);
        }
        spec.commandLine().getOut().println(user + result + change.remark());
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk access protect}. */
  @Command(
      name = "protect",
      sortOptions = false,
      description = {
        "Only for ZooKeeper: a cluster in PostgreSQL is always protected.",
        "Sets every access list to what the roles say, for example after an interrupted change.",
        "Protects an open cluster with the credentials given here, once all its JVMs have proved"
            + " that they have them."
      })
  static final class Protect implements Callable<Integer> {

    @Spec private CommandSpec spec;
    @ParentCommand private AccessCommand parent;

    @Option(
        names = "--force",
        description =
            "Protects it even if a JVM has not proved that. The JVM is locked out, and its"
                + " resources stop.")
    private boolean force;

    @Override
    public Integer call() throws Exception {
      try (ClusterClient client = parent.pk.connect()) {
        StoreAccess.Change change =
            StoreAccess.of(client, parent.pk).protect(force, CommandAuthor.note(spec, "protect"));
        spec.commandLine()
            .getOut()
            .println(
                "cluster "
                    + client.cluster()
                    + (change.changed() ? " is now protected" : " is protected")
                    + change.remark());
      }
      return ExitStatus.DONE;
    }
  }
}
