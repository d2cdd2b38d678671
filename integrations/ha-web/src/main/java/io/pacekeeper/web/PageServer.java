package io.pacekeeper.web;

import com.google.common.base.Throwables;
import io.pacekeeper.api.HaException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/**
 * Serves a page with an embedded Jetty, for applications without a servlet container, such as those
 * on Spring WebFlux. It requires the dependency {@code org.eclipse.jetty.ee10:jetty-ee10-servlet}.
 * Closing the server closes the page.
 */
public final class PageServer implements AutoCloseable {
  /** The threads for everything but the streams of viewers. */
  private static final int OTHER_THREADS = 30;

  private final ClusterPage page;
  private final Server server;
  private final ServerConnector connector;

  private PageServer(ClusterPage page, InetSocketAddress address, @Nullable SSLContext tls) {
    this.page = page;
    server = new Server(new QueuedThreadPool(page.settings().maxViewers() + OTHER_THREADS, 2));
    HttpConfiguration configuration = new HttpConfiguration();
    configuration.setSendServerVersion(false);
    SslContextFactory.Server secure = null;
    if (tls != null) {
      secure = new SslContextFactory.Server();
      secure.setSslContext(tls);
    }
    connector = new ServerConnector(server, secure, new HttpConnectionFactory(configuration));
    connector.setHost(address.getAddress().getHostAddress());
    connector.setPort(address.getPort());
    server.addConnector(connector);
    ServletContextHandler context = new ServletContextHandler("/");
    context.addServlet(new ServletHolder(page.servlet()), "/*");
    server.setHandler(context);
  }

  /** Serves a page to this machine. Port 0 picks a free port. */
  public static PageServer start(ClusterPage page, int port) {
    return start(page, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), null);
  }

  /**
   * Serves a page on an address.
   *
   * @param tls the TLS context with the server's key; may be null only for a loopback address, or
   *     if the page has a trusted proxy
   * @throws HaException if the address cannot be used
   */
  public static PageServer start(
      ClusterPage page, InetSocketAddress address, @Nullable SSLContext tls) {
    String where = address.getHostString() + ":" + address.getPort();
    if (address.isUnresolved()) {
      throw new HaException(
          address.getHostString() + " is not a known host: use an address of this machine");
    }
    if (tls == null
        && page.settings().proxies().isEmpty()
        && !address.getAddress().isLoopbackAddress()) {
      throw new HaException(
          "other machines can reach "
              + where
              + ", so it needs TLS: give it a key store, or name a trusted proxy");
    }
    PageServer started = new PageServer(page, address, tls);
    try {
      started.server.start();
      return started;
    } catch (Exception e) {
      started.close();
      throw new HaException(
          "cannot listen on %s (%s): choose another port or address"
              .formatted(where, Throwables.getRootCause(e).getMessage()),
          e);
    }
  }

  /** Returns the port that it listens on. */
  public int port() {
    return connector.getLocalPort();
  }

  /** Waits until the server is closed. */
  public void join() throws InterruptedException {
    server.join();
  }

  @Override
  public void close() {
    page.close();
    LifeCycle.stop(server);
  }
}
