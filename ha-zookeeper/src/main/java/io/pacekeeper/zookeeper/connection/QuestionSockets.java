package io.pacekeeper.zookeeper.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.X509Util;
import org.jspecify.annotations.Nullable;

/** Adds a client's TLS to sockets for four-letter words. It reads the key stores only once. */
final class QuestionSockets {
  private final ZKClientConfig config;
  private @Nullable SSLSocketFactory factory;

  QuestionSockets(ZKClientConfig config) {
    this.config = config;
  }

  Socket secured(Socket socket, InetSocketAddress server) throws IOException, X509Exception {
    return config.getBoolean(ZKClientConfig.SECURE_CLIENT)
        ? factory().createSocket(socket, server.getHostString(), server.getPort(), true)
        : socket;
  }

  private synchronized SSLSocketFactory factory() throws X509Exception {
    if (factory == null) {
      try (X509Util certificates = new ClientX509Util()) {
        factory = certificates.createSSLContext(config).getSocketFactory();
      }
    }
    return factory;
  }
}
