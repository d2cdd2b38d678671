package io.pacekeeper.zookeeper.connection;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/** Knows when ZooKeeper's client wants a server's name in its certificate, and explains a lack. */
final class ServerNameCheck {
  private static final String ZOOKEEPER_SWITCH = "zookeeper.ssl.hostnameVerification";
  private static final String NETTY_SWITCH =
      "io.netty.handler.ssl.defaultEndpointVerificationAlgorithm";

  /** The JDK and ZooKeeper's trust manager have no exception type for this. */
  private static final Pattern MISMATCH =
      Pattern.compile("No subject alternative|No name matching|Failed to verify (both )?host ");

  private final ZKClientConfig config;

  ServerNameCheck(ZKClientConfig config) {
    this.config = config;
  }

  /**
   * Returns whether the client has the JDK check the name. Outside FIPS mode, ZooKeeper's own trust
   * manager checks it instead, on every socket.
   */
  boolean isLeftToTheJdk() {
    boolean ownTrustManager =
        !config.getBoolean("zookeeper.fips-mode", true)
            && !config.getProperty("zookeeper.ssl.trustStore.location", "").isEmpty();
    return (isWanted() && !ownTrustManager) || isForcedByNetty();
  }

  /** Returns the cause and the remedy if a handshake has failed for the name, else null. */
  @Nullable String explain(IOException failure, InetSocketAddress server) {
    if (Throwables.getCausalChain(failure).stream().noneMatch(ServerNameCheck::isMismatch)) {
      return null;
    }
    String remedy =
        isWanted()
            ? "connect with a name that it has, or give the server a certificate with this one"
            : "Netty 4.2 checks that despite %s=false, so also set -D%s=NONE"
                .formatted(ZOOKEEPER_SWITCH, NETTY_SWITCH);
    return "the server's certificate lacks the name %s: %s"
        .formatted(server.getHostString(), remedy);
  }

  private static boolean isMismatch(Throwable cause) {
    return cause instanceof CertificateException
        && MISMATCH.matcher(String.valueOf(cause.getMessage())).lookingAt();
  }

  private boolean isWanted() {
    return config.getBoolean(ZOOKEEPER_SWITCH, true);
  }

  /** Netty checks names by default from 4.2 on, and ZooKeeper never turns that off. */
  private static boolean isForcedByNetty() {
    return ZKClientConfig.class.getResource("/io/netty/channel/IoHandler.class") != null
        && !"NONE".equalsIgnoreCase(System.getProperty(NETTY_SWITCH));
  }
}
