package io.pacekeeper.cli.agents;

import com.google.common.base.Throwables;
import com.google.common.net.HostAndPort;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import java.net.InetSocketAddress;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** Serves the meters of a node to Prometheus. */
final class MetricsServer implements AutoCloseable {
  private static final String PATH = "/metrics";
  private static final String TEXT_FORMAT = "text/plain; version=0.0.4; charset=utf-8";

  /** Scrapers must not take the threads and file descriptors that the node needs. */
  private static final int MAX_THREADS = 6;

  private static final int MAX_CONNECTIONS = 32;

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Server server;
  private final ServerConnector connector;

  private MetricsServer(InetSocketAddress address) {
    QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 2);
    threads.setName("pk-metrics");
    threads.setDaemon(true);
    threads.setReservedThreads(0);
    server = new Server(threads);
    HttpConfiguration configuration = new HttpConfiguration();
    configuration.setSendServerVersion(false);
    connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(configuration));
    connector.setHost(address.getAddress().getHostAddress());
    connector.setPort(address.getPort());
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
    server.setHandler(new Scrapes());
  }

  /**
   * Serves the meters of a node on an address.
   *
   * @throws HaException if the address cannot be used
   */
  static MetricsServer start(HaNode node, InetSocketAddress address) {
    MetricsServer started = new MetricsServer(address);
    new PacekeeperMetrics(node).bindTo(started.registry);
    try {
      started.server.start();
      return started;
    } catch (Exception e) {
      started.close();
      throw new HaException(
          "cannot serve meters on %s:%s (%s): choose another --metrics-port or --metrics-listen"
              .formatted(
                  address.getHostString(),
                  address.getPort(),
                  Throwables.getRootCause(e).getMessage()),
          e);
    }
  }

  /** Returns where the meters are. */
  String url() {
    return "http://" + HostAndPort.fromParts(connector.getHost(), connector.getLocalPort()) + PATH;
  }

  @Override
  public void close() {
    LifeCycle.stop(server);
    registry.close();
  }

  private final class Scrapes extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      if (!Request.getPathInContext(request).equals(PATH)) {
        return false;
      }
      if (HttpMethod.GET.is(request.getMethod()) || HttpMethod.HEAD.is(request.getMethod())) {
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, TEXT_FORMAT);
        Content.Sink.write(response, true, registry.scrape(), callback);
      } else {
        response.getHeaders().put(HttpHeader.ALLOW, "GET, HEAD");
        Response.writeError(request, response, callback, HttpStatus.METHOD_NOT_ALLOWED_405);
      }
      return true;
    }
  }
}
