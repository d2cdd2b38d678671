package io.pacekeeper.cli.status;

import com.google.common.net.InetAddresses;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.Logging;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.runtime.file.FileProblem;
import io.pacekeeper.runtime.file.TextFile;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.web.PageServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk web}: serves the page of the cluster. */
@Command(
    name = "web",
    sortOptions = false,
    description = {
      "Serves a page that shows the cluster, until it is stopped.",
      "People log in with their own credentials; those of pk are not used."
    })
public final class WebCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @ParentCommand private RootCommand pk;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "7630",
      description = "The port; 0 takes a free one. Default: 7630.")
  private int port;

  @Option(names = "--allow-changes", description = "Lets people change what their role allows.")
  private boolean changes;

  @Option(
      names = "--listen",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description =
          "The address. Any but loopback needs --host, and --key-store or --trusted-proxy."
              + " Default: 127.0.0.1.")
  private String address;

  @Option(
      names = "--host",
      paramLabel = "NAME",
      description = "A name under which browsers on other machines ask for the page.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--trusted-proxy",
      paramLabel = "ADDRESS",
      description =
          "A reverse proxy that ends TLS, such as 127.0.0.1 or 10.0.0.0/24. Needs --host.")
  private List<String> proxies = new ArrayList<>();

  @Option(
      names = "--key-store",
      paramLabel = "FILE",
      description = "A PKCS #12 file with the key and the certificate for TLS.")
  private @Nullable Path keyStore;

  @Option(
      names = "--key-store-password-file",
      paramLabel = "FILE",
      description = "A file with its password. Default: it has none.")
  private @Nullable Path passwordFile;

  @Option(
      names = "--session-length",
      paramLabel = "DURATION",
      defaultValue = "8h",
      description = "How long a login lasts. Default: 8h.")
  private String sessionLength;

  @Option(
      names = "--idle-timeout",
      paramLabel = "DURATION",
      defaultValue = "30m",
      description = "How long it lasts after its page was closed. Default: 30m.")
  private String idleTimeout;

  @Option(
      names = "--max-viewers",
      paramLabel = "COUNT",
      defaultValue = "50",
      description = "How many pages may be open at once. Default: 50.")
  private int maxViewers;

  @Override
  public Integer call() throws InterruptedException {
    Logging.toConsole();
    if (port < 0 || port > 0xFFFF) {
      throw new HaException("invalid port " + port + ": use 0 to 65535");
    }
    InetSocketAddress listen = new InetSocketAddress(address, port);
    if (!listen.isUnresolved()
        && !listen.getAddress().isLoopbackAddress()
        && (hosts.isEmpty() || (keyStore == null && proxies.isEmpty()))) {
      throw new HaException(
          "other machines can reach "
              + address
              + ": add --key-store or --trusted-proxy for TLS, and --host with the name that they use");
    }
    SSLContext tls = keyStore == null ? null : tls(keyStore);
    try (ClusterPage page = CommandInput.checked(this::page);
        PageServer server = PageServer.start(page, listen, tls)) {
      String where =
          (tls == null ? "http://" : "https://")
              + (!proxies.isEmpty()
                  ? InetAddresses.toUriString(listen.getAddress())
                  : tls == null || hosts.isEmpty() ? "localhost" : hosts.get(0))
              + ":"
              + server.port();
      spec.commandLine()
          .getOut()
          .printf(
              "The page is at %s/%s%s. Ctrl-C ends it.%n",
              where,
              proxies.isEmpty() ? "" : " for the proxy of " + hosts.get(0),
              changes ? " (changes allowed)" : " (read-only)");
      server.join();
    }
    return ExitStatus.DONE;
  }

  private ClusterPage page() {
    StoreSettings store = pk.settings();
    ClusterPage.Builder builder =
        ClusterPage.builder(store.address())
            .allowChanges(changes)
            .maxViewers(maxViewers)
            .sessionLength(CommandInput.duration("--session-length", sessionLength))
            .idleTimeout(CommandInput.duration("--idle-timeout", idleTimeout));
    // The page gets no credentials: each visitor logs in.
    Optional.ofNullable(store.chroot()).ifPresent(builder::chroot);
    Optional.ofNullable(store.cluster()).ifPresent(builder::cluster);
    Optional.ofNullable(store.timeout()).ifPresent(builder::timeout);
    hosts.forEach(builder::host);
    proxies.forEach(builder::trustedProxy);
    return builder.build();
  }

  private SSLContext tls(Path file) {
    char[] password = passwordFile == null ? new char[0] : passwordIn(passwordFile);
    try {
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(KeyStore.getInstance(file.toFile(), password), password);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), null, null);
      return context;
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new HaException(
          "cannot open the key store "
              + file
              + ": check that it is a PKCS #12 file, and its password file",
          e);
    }
  }

  private static char[] passwordIn(Path file) {
    try {
      return TextFile.read(file).strip().toCharArray();
    } catch (IOException e) {
      throw new HaException(
          "cannot read the password file %s: %s".formatted(file, FileProblem.reason(e)), e);
    }
  }
}
