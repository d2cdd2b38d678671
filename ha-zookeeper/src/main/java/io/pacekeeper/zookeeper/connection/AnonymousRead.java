package io.pacekeeper.zookeeper.connection;

import com.google.common.base.Splitter;
import io.pacekeeper.api.internal.ToolApi;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;

/**
 * What a server does when a client without a password or a login reads a cluster. Nothing else
 * shows whether it enforces the access lists that it stores.
 */
@ToolApi
public enum AnonymousRead {
  REFUSED,
  ALLOWED,
  /** Allowed, but perhaps for the certificate, without which the client might not connect. */
  ALLOWED_WITH_CERTIFICATE,
  UNANSWERED;

  /** Tries each server, and returns the results by address. */
  public static Map<String, AnonymousRead> tryEach(ZooKeeperOptions given, Duration timeout) {
    Map<String, AnonymousRead> results = new LinkedHashMap<>();
    for (String server :
        Splitter.on(',').trimResults().omitEmptyStrings().split(given.connectString())) {
      ZooKeeperOptions options = ZooKeeperOptions.of(server, given.cluster());
      for (Map.Entry<String, String> property : given.properties().entrySet()) {
        options = options.withProperty(property.getKey(), property.getValue());
      }
      options =
          options
              .withProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false")
              .withProperty(
                  ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT,
                  Long.toString(Math.max(1, timeout.toMillis())));
      results.put(server, read(options, given.paths().root(), timeout));
    }
    return results;
  }

  private static AnonymousRead read(ZooKeeperOptions options, String root, Duration timeout) {
    try (DedicatedSession session = new DedicatedSession(options)) {
      ZooKeeper zooKeeper = session.await(System.nanoTime() + timeout.toNanos());
      if (zooKeeper == null) {
        return UNANSWERED;
      }
      boolean forCertificates =
          zooKeeper.getACL(root, new Stat()).stream()
              .anyMatch(entry -> entry.getId().getScheme().equals("x509"));
      return forCertificates && options.usesTls() ? ALLOWED_WITH_CERTIFICATE : ALLOWED;
    } catch (KeeperException e) {
      return e.code() == Code.NOAUTH || e.code() == Code.SESSIONCLOSEDREQUIRESASLAUTH
          ? REFUSED
          : UNANSWERED;
    } catch (IOException e) {
      return UNANSWERED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return UNANSWERED;
    }
  }
}
