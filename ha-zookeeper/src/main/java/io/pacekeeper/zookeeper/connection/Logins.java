package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.zookeeper.connection.Refusal.Cure;
import java.util.Arrays;
import java.util.Objects;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/** A client that cannot even begin its SASL login sends an event without a state. */
final class Logins {
  private static final String FIPS_MODE = "zookeeper.fips-mode";

  private Logins() {}

  static KeeperState state(WatchedEvent event) {
    return Objects.requireNonNullElse(event.getState(), KeeperState.AuthFailed);
  }

  /** Returns a refusal if the event says that the client's FIPS mode forbids its login. */
  static @Nullable Refusal forbidden(WatchedEvent event, ZooKeeperOptions options) {
    if (event.getState() != null) {
      return null;
    }
    ZKClientConfig config = options.clientConfig();
    AppConfigurationEntry[] modules =
        Configuration.getConfiguration()
            .getAppConfigurationEntry(
                config.getProperty(
                    ZKClientConfig.LOGIN_CONTEXT_NAME_KEY,
                    ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT));
    // Every login but that of Kerberos is DIGEST-MD5.
    boolean digest =
        modules != null
            && Arrays.stream(modules).noneMatch(one -> one.getLoginModuleName().contains("Krb5"));
    return digest && config.getBoolean(FIPS_MODE, true)
        ? new Refusal(
            "ZooKeeper's client is in FIPS mode, its default, which forbids this DIGEST-MD5 login: set -D%s=false here and on the servers, or log in with Kerberos or a certificate"
                .formatted(FIPS_MODE),
            Cure.SETTING)
        : null;
  }
}
