package io.pacekeeper.cli.access;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.zookeeper.ClusterAccess;
import io.pacekeeper.zookeeper.HostProofs;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
  /** How long a JVM may take to prove its credentials. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @ParentCommand private RootCommand pk;

  private static String rewritten(int lists) {
    return lists == 0
        ? ""
        : lists == 1
            ? "; one access list rewritten"
            : "; %s access lists rewritten".formatted(lists);
  }

  /** Connects to the cluster. Roles and proofs are built on ZooKeeper's access lists. */
  static ZooKeeperClusterClient connect(RootCommand pk) {
    ClusterClient client = pk.connect();
    if (client instanceof ZooKeeperClusterClient zooKeeper) {
      return zooKeeper;
    }
    client.close();
    throw new HaException("this command works only with ZooKeeper: use the tools of your store");
  }

  /** Throws if a running JVM may depend on the password of this user. */
  private static void requireUnused(ZooKeeperClusterClient client, String user)
      throws InterruptedException {
    String name = user.replaceFirst("^digest:([^:]+).*", "$1");
    Set<String> ofNodes = client.access().roles().getOrDefault(Role.NODE, new TreeSet<>());
    // The last identity of the nodes cannot be revoked anyway.
    if (ofNodes.size() > 1 && ofNodes.contains("digest:" + name)) {
      List<HostProofs.Result> results = new ArrayList<>();
      client
          .hostProofs()
          .askWithout(name, running(client), CommandAuthor.name(), TIMEOUT, results::add);
      requireNoneLockedOut(results, "restart them with other credentials, or use --force");
    }
  }

  private static List<String> running(ZooKeeperClusterClient client) {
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

  /** {@code pk access list}. */
  @Command(name = "list", description = "Shows the role of each user.")
  static final class Listing implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private AccessCommand parent;

    @Override
    public Integer call() {
      try (ZooKeeperClusterClient client = connect(parent.pk)) {
        PrintWriter out = spec.commandLine().getOut();
        ClusterAccess access = client.access();
        if (access.isOpen()) {
          out.println(
              "The cluster is open: everybody who can reach ZooKeeper may change it. To protect it,"
                  + " run pk access protect.");
          return ExitStatus.DONE;
        }
        access
            .roles()
            .forEach(
                (role, names) ->
                    names.forEach(
                        name -> out.println("%-8s  %s".formatted(DisplayText.word(role), name))));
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
            "A user name with a password, x509:SUBJECT for a certificate, or sasl:NAME for a SASL"
                + " login.")
    private String user;

    @Option(
        names = "--password-file",
        paramLabel = "FILE",
        description =
            "A file with the password, alone or as user:password. Default:"
                + " $$PACEKEEPER_NEW_PASSWORD, or you are asked.")
    private @Nullable String passwordFile;

    @Override
    public Integer call() throws Exception {
      Role wanted = role(role);
      try (ZooKeeperClusterClient client = connect(parent.pk)) {
        // Check the permission first, so that the user does not type a password in vain.
        client.access().roles();
        char[] password =
            user.contains(":")
                ? null
                : parent.pk.credentialSource().newPassword(user, passwordFile);
        ChangeNote note = CommandAuthor.note(spec, role + " to " + user);
        ClusterAccess.Change change =
            CommandInput.checked(() -> client.access().grant(wanted, user, password, note));
        spec.commandLine()
            .getOut()
            .println(
                user
                    + (change.changed() ? " is now " : " is already ")
                    + article(wanted)
                    + rewritten(change.lists()));
      }
      return ExitStatus.DONE;
    }

    private static String article(Role role) {
      String word = DisplayText.word(role);
      return (role == Role.NODE ? "a " : "an ") + word;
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
      description = "Takes the role of a user away, with all its permissions.")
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
      try (ZooKeeperClusterClient client = connect(parent.pk)) {
        if (!force) {
          requireUnused(client, user);
        }
        ChangeNote note = CommandAuthor.note(spec, user);
        ClusterAccess.Change change =
            CommandInput.checked(() -> client.access().revoke(user, note));
        spec.commandLine()
            .getOut()
            .println(
                user
                    + (change.changed() ? " no longer has a role" : " had no role; nothing changed")
                    + rewritten(change.lists()));
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk access protect}. */
  @Command(
      name = "protect",
      sortOptions = false,
      description = {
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
      try (ZooKeeperClusterClient client = connect(parent.pk)) {
        boolean open = client.access().isOpen();
        if (open && !force) {
          requireProofs(client);
        }
        ClusterAccess.Change change = client.access().protect(CommandAuthor.note(spec, "protect"));
        spec.commandLine()
            .getOut()
            .println(
                "cluster "
                    + client.cluster()
                    + (change.changed() ? " is now protected" : " is protected")
                    + rewritten(change.lists()));
      }
      return ExitStatus.DONE;
    }

    private static void requireProofs(ZooKeeperClusterClient client) throws InterruptedException {
      List<HostProofs.Result> results = new ArrayList<>();
      client.hostProofs().ask(running(client), CommandAuthor.name(), TIMEOUT, results::add);
      requireNoneLockedOut(results, "restart them with the credentials given here");
    }
  }
}
