package io.pacekeeper.cli.shared;

import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.StoreSettings;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The root of all commands: its options select the cluster and the credentials. */
public abstract class RootCommand extends CommandGroup {
  private static final String DEFAULT_ADDRESS = "localhost:2181";

  @Spec private CommandSpec spec;

  @Option(
      names = {"--zookeeper", "--store"},
      paramLabel = "STORE",
      scope = ScopeType.INHERIT,
      description =
          "The ZooKeeper servers as HOST:PORT,...[/PATH], or the JDBC URL of a PostgreSQL. Default: $$PACEKEEPER_ZOOKEEPER, $$PACEKEEPER_STORE, or localhost:2181.")
  private @Nullable String zooKeeper;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = "The cluster. Default: $$PACEKEEPER_CLUSTER, or the only cluster there is.")
  private @Nullable String cluster;

  @Option(
      names = "--chroot",
      paramLabel = "PATH",
      scope = ScopeType.INHERIT,
      description =
          "The path in ZooKeeper that holds the clusters. Default: $$PACEKEEPER_CHROOT, or"
              + " /pacekeeper.")
  private @Nullable String chroot;

  @Option(
      names = "--credentials-file",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description =
          "A file with the line user:password, for a protected cluster. Default: the line in"
              + " $$PACEKEEPER_CREDENTIALS, or the file in $$PACEKEEPER_CREDENTIALS_FILE.")
  private @Nullable String credentialsFile;

  @Option(
      names = "--ask-credentials",
      scope = ScopeType.INHERIT,
      description = "Asks for user and password.")
  private boolean askCredentials;

  @Option(
      names = "--exact-password",
      scope = ScopeType.INHERIT,
      description = "Keeps white space, such as a line end, at the end of the credentials.")
  private boolean exactPassword;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      scope = ScopeType.INHERIT,
      description =
          "How long to wait for the store, such as 500ms or 20s. Default: 10s. Also limits the"
              + " wait for nodes to confirm a change, by default a little more than their lease.")
  private @Nullable String timeout;

  @Option(
      names = "--debug",
      scope = ScopeType.INHERIT,
      description = "Logs to the standard error output, with the stack trace of an error.")
  private boolean debug;

  private final Map<String, String> environment;
  private final Prompt prompt;
  private boolean warned;
  private @Nullable Credentials credentials;

  protected RootCommand(Map<String, String> environment, Prompt prompt) {
    this.environment = environment;
    this.prompt = prompt;
  }

  /** Returns whether errors are shown with their stack trace. */
  public boolean isDebug() {
    return debug;
  }

  /**
   * Throws if an option selects a cluster, for commands that use none.
   *
   * @param why the message
   */
  public void requireNoTarget(String why) {
    boolean login = credentialsFile != null || askCredentials || exactPassword;
    if (zooKeeper != null || cluster != null || chroot != null || login) {
      throw new ParameterException(spec.commandLine(), why);
    }
  }

  /** Connects to the cluster that the options, the environment and the defaults name. */
  public ClusterClient connect() {
    return CommandInput.checked(() -> settings().connect());
  }

  /** Returns the cluster that the options and the environment name, and how it is reached. */
  public StoreSettings settings() {
    return settings(setting(cluster, "PACEKEEPER_CLUSTER"));
  }

  /**
   * Connects to a cluster, and prepares the store for it if it does not exist yet.
   *
   * @param name the cluster's name, which overrides the environment
   * @param noCredentials whether a new cluster may be open to everybody
   */
  public ClusterClient connectToNew(String name, boolean noCredentials) {
    if (cluster != null && !cluster.equals(name)) {
      throw new ParameterException(
          spec.commandLine(), "--cluster %s does not match the name %s".formatted(cluster, name));
    }
    StoreSettings settings = settings(name);
    CredentialSource.requireFitForACluster(settings);
    return CommandInput.checked(
        () -> settings.provider().connect(settings.withNoCredentials(noCredentials), true));
  }

  private StoreSettings settings(@Nullable String name) {
    return new StoreSettings(
        address(), setting(chroot, "PACEKEEPER_CHROOT"), name, credentials(), timeout(), Map.of());
  }

  /**
   * Returns the credentials. Reads them only once, because a terminal or a pipe cannot be reread.
   */
  private @Nullable Credentials credentials() {
    if (credentials == null) {
      credentials = credentialSource().credentials(credentialsFile, askCredentials, exactPassword);
    }
    return credentials;
  }

  private String address() {
    String given = setting(zooKeeper, "PACEKEEPER_ZOOKEEPER");
    // In the container of a Spring application this variable is pacekeeper.store.
    String store = environment.getOrDefault("PACEKEEPER_STORE", "");
    if (given != null) {
      if (zooKeeper == null
          && store.contains(":")
          && !store.replaceFirst("^zookeeper://", "").equals(given)
          && !warned) {
        warned = true;
        spec.commandLine()
            .getErr()
            .println(
                "pk: warning: PACEKEEPER_ZOOKEEPER and PACEKEEPER_STORE name different stores, and pk uses the first: unset one of them");
      }
      return given;
    } else if (store.equalsIgnoreCase("datasource")) {
      throw new ParameterException(
          spec.commandLine(),
          "PACEKEEPER_STORE is datasource, which pk cannot see: give its JDBC URL with --store");
    }
    return store.isBlank() || store.equalsIgnoreCase("zookeeper") ? DEFAULT_ADDRESS : store;
  }

  /** Returns the value of {@code --timeout}, or null if there is none. */
  public @Nullable Duration timeout() {
    return timeout == null ? null : CommandInput.duration("--timeout", timeout);
  }

  /** Returns the terminal, to ask questions whose answer is not secret. */
  public Prompt prompt() {
    return prompt;
  }

  /** Returns the source of passwords. */
  public CredentialSource credentialSource() {
    return new CredentialSource(environment, prompt);
  }

  /** Returns a variable of the environment, which is empty if it is not set. */
  public String variable(String name) {
    return environment.getOrDefault(name, "").strip();
  }

  private @Nullable String setting(@Nullable String option, String variable) {
    return option != null ? option : environment.get(variable);
  }
}
