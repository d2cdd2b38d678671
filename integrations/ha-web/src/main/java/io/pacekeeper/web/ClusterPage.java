package io.pacekeeper.web;

import io.pacekeeper.api.Durations;
import io.pacekeeper.store.StoreSettings;
import jakarta.servlet.Servlet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The web page of a cluster. It has no permissions of its own: users log in with their own
 * credentials. By default it is read-only, and answers only local requests.
 *
 * <pre>{@code
 * ClusterPage page = ClusterPage.builder("zk1:2181").cluster("shop").build();
 * }</pre>
 *
 * <p>Map its {@link #servlet} to a path such as {@code /cluster/*}, or give it to a {@link
 * PageServer}.
 *
 * <p>The page protects the cluster in these ways:
 *
 * <ul>
 *   <li>A request counts as local only if it comes from a loopback address and names a loopback
 *       host. A request with a forwarding header, or from a trusted proxy, is never local.
 *   <li>Requests with an unknown {@code Host} or {@code Origin} header are refused.
 *   <li>Every refusal and every change is logged.
 *   <li>After five failed logins, further logins from that address must wait for up to a minute.
 *   <li>If a user's role is revoked, that user's open page loses access within 30 s.
 *   <li>If the page connects to ZooKeeper with its own certificate or SASL login, rather than as
 *       the user, it is always read-only and answers only local requests.
 * </ul>
 */
public final class ClusterPage implements AutoCloseable {
  private final PageServlet servlet;
  private final PageSettings settings;

  private ClusterPage(PageSettings settings) {
    servlet = new PageServlet(settings);
    this.settings = settings;
  }

  /** Returns a builder of a page of a cluster on these ZooKeeper servers, or at this JDBC URL. */
  public static Builder builder(String servers) {
    return new Builder(servers);
  }

  /** Returns the servlet. Each viewer takes one thread of the container. */
  public Servlet servlet() {
    return servlet;
  }

  PageSettings settings() {
    return settings;
  }

  /** Ends all sessions, and the connections to the store. */
  @Override
  public void close() {
    servlet.destroy();
  }

  /** Builds a page. Every setting has a default. */
  public static final class Builder {
    private final String servers;
    private final Map<String, String> properties = new HashMap<>();
    private final Set<String> hosts = new HashSet<>();
    private final List<TrustedProxy> proxies = new ArrayList<>();
    private @Nullable String cluster;
    private @Nullable String chroot;
    private @Nullable Duration timeout;
    private boolean changes;
    private Duration sessionLength = Duration.ofHours(8);
    private Duration idleTimeout = Duration.ofMinutes(30);
    private int maxViewers = 50;

    private Builder(String servers) {
      this.servers = servers;
    }

    /** Names the cluster. By default it is the only one that is there. */
    public Builder cluster(String name) {
      cluster = Objects.requireNonNull(name, "name");
      return this;
    }

    /** Sets the parent path of all clusters in ZooKeeper. Default {@code /pacekeeper}. */
    public Builder chroot(String path) {
      chroot = Objects.requireNonNull(path, "path");
      return this;
    }

    /** Sets how long the store may take to answer. Default 10 seconds. */
    public Builder timeout(Duration timeout) {
      this.timeout = Objects.requireNonNull(timeout, "timeout");
      return this;
    }

    /** Sets a property of the store's client, such as one for TLS. */
    public Builder property(String name, String value) {
      properties.put(name, value);
      return this;
    }

    /** Sets whether people may make the changes that their role allows. Default false. */
    public Builder allowChanges(boolean wanted) {
      changes = wanted;
      return this;
    }

    /**
     * Adds a host name under which other machines may request the page. They need TLS and a login.
     */
    public Builder host(String name) {
      if (!name.matches("[\\w.-]+|\\[[\\p{XDigit}:.]+]")) {
        throw new IllegalArgumentException(
            "'" + name + "' is not a host name: write it without scheme and port");
      }
      hosts.add(name.toLowerCase(Locale.ROOT));
      return this;
    }

    /**
     * Adds a reverse proxy that terminates TLS. The page trusts its headers {@code
     * X-Forwarded-Proto}, {@code X-Forwarded-For} and {@code X-Forwarded-Host}. Requests through
     * the proxy never count as local, so you must set a {@link #host}, and users must log in. By
     * default the page trusts no proxy, even if the servlet container does.
     *
     * <p>This setting works only on Tomcat, Jetty and Undertow. On any other server, use TLS
     * between the proxy and the page instead. There, the page takes a request as encrypted if the
     * server reports a cipher suite. The server must not read that cipher suite from a header,
     * which a client could forge.
     *
     * <p>Failed logins delay further logins from the same address. Tomcat's {@code RemoteIpValve},
     * which Spring Boot enables in Kubernetes, hides the clients' addresses from the page. With
     * that valve, one client's failed logins delay all clients of the proxy.
     *
     * @param address an IP address such as {@code 10.0.0.7}, or a network such as {@code
     *     10.0.0.0/24}
     */
    public Builder trustedProxy(String address) {
      proxies.add(TrustedProxy.parse(address));
      return this;
    }

    /** Sets how long a login lasts. Default 8 hours. */
    public Builder sessionLength(Duration length) {
      sessionLength = positive("sessionLength", length);
      return this;
    }

    /** Sets how long a login lasts after its page was closed. Default 30 minutes. */
    public Builder idleTimeout(Duration timeout) {
      idleTimeout = positive("idleTimeout", timeout);
      return this;
    }

    /** Sets how many pages may be open at once. Default 50. */
    public Builder maxViewers(int count) {
      if (count < 1) {
        throw new IllegalArgumentException("maxViewers must be 1 or more, but it is " + count);
      }
      maxViewers = count;
      return this;
    }

    /**
     * Returns the page. It connects when somebody looks at it.
     *
     * @throws IllegalArgumentException if a setting is not valid
     */
    public ClusterPage build() {
      if (!proxies.isEmpty() && hosts.isEmpty()) {
        throw new IllegalArgumentException(
            "the page has a trusted proxy but no host: add the name that browsers ask the proxy for");
      }
      PageSettings settings =
          new PageSettings(
              new StoreSettings(servers, chroot, cluster, null, timeout, properties),
              Set.copyOf(hosts),
              List.copyOf(proxies),
              changes,
              sessionLength,
              idleTimeout,
              maxViewers);
      settings.store().provider().check(settings.store());
      return new ClusterPage(settings);
    }

    private static Duration positive(String name, Duration value) {
      if (!value.isPositive()) {
        throw new IllegalArgumentException(name + " must be longer than zero");
      }
      return Durations.atMostTenYears(value);
    }
  }
}
