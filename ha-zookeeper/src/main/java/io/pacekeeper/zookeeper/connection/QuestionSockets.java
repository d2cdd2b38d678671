package io.pacekeeper.zookeeper.connection;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.X509Exception.KeyManagerException;
import org.apache.zookeeper.common.X509Exception.SSLContextException;
import org.apache.zookeeper.common.X509Exception.TrustManagerException;
import org.apache.zookeeper.common.X509Util;
import org.jspecify.annotations.Nullable;

/** Adds a client's TLS to sockets for four-letter words. It keeps the keys that work. */
final class QuestionSockets {
  private static final long KEEP_NANOS = Duration.ofSeconds(5).toNanos();

  private final ZKClientConfig config;
  private final boolean checksName;
  private @Nullable SSLSocketFactory factory;
  private long readNanos;

  QuestionSockets(ZKClientConfig config) {
    this(config, false);
  }

  /** If {@code checksName} is set, a handshake fails unless the certificate names the server. */
  QuestionSockets(ZKClientConfig config, boolean checksName) {
    this.config = config;
    this.checksName = checksName;
  }

  Socket secured(Socket socket, InetSocketAddress server) throws IOException, X509Exception {
    if (!config.getBoolean(ZKClientConfig.SECURE_CLIENT)) {
      return socket;
    }
    Socket secured = factory().createSocket(socket, server.getHostString(), server.getPort(), true);
    if (checksName && secured instanceof SSLSocket tls) {
      SSLParameters parameters = tls.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      tls.setSSLParameters(parameters);
    }
    return secured;
  }

  boolean canReadKeys() {
    try {
      factory();
      return true;
    } catch (SSLContextException e) {
      return true; // The JDK lacks something else, which Netty's OpenSSL may have.
    } catch (X509Exception e) {
      return false;
    }
  }

  /** A server has broken off, perhaps because the certificates were replaced meanwhile. */
  synchronized void rejected() {
    if (System.nanoTime() - readNanos > KEEP_NANOS) {
      factory = null;
    }
  }

  private synchronized SSLSocketFactory factory() throws X509Exception {
    if (factory == null) {
      try (X509Util certificates = new ClientX509Util()) {
        factory = certificates.createSSLContext(config).getSocketFactory();
        readNanos = System.nanoTime();
      } catch (SSLContextException e) {
        throw switch (e.getCause()) {
          case KeyManagerException cause -> unusable("key", cause);
          case TrustManagerException cause -> unusable("trust", cause);
          case null, default -> e;
        };
      } catch (RuntimeException e) {
        // For example, the file of a password is missing.
        throw new X509Exception(
            "the settings of TLS cannot be used (%s): check zookeeper.ssl.*"
                .formatted(Throwables.getRootCause(e)),
            e);
      }
    }
    return factory;
  }

  /** ZooKeeper's own message, "Failed to create KeyManager", names neither cause nor setting. */
  private static X509Exception unusable(String kind, X509Exception e) {
    Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
    return new X509Exception(
        "the %s store cannot be used (%s): check zookeeper.ssl.%sStore.location and its password"
            .formatted(kind, cause.getMessage(), kind),
        e);
  }
}
