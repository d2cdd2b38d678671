package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.runtime.thread.Backoff;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Holds back a client's next attempt to connect while its key store or trust store cannot be read.
 * The client would try every second, and log three stack traces each time.
 */
final class KeyStoreWait implements HostProvider {
  /** Then the client tries anyway, in case it can read what this class cannot. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private static final long LOOK_EVERY_NANOS = Duration.ofMillis(50).toNanos();

  private final HostProvider servers;
  private final ZKClientConfig config;
  private final BooleanSupplier isOver;

  /** Reading the keys takes time, so it is done only after an attempt has failed. */
  private volatile boolean hasTried;

  private KeyStoreWait(HostProvider servers, ZKClientConfig config, BooleanSupplier isOver) {
    this.servers = servers;
    this.config = config;
    this.isOver = isOver;
  }

  /**
   * Adds the wait if the client uses TLS.
   *
   * @param isOver ends the wait, because closing a client waits for the thread that calls {@link
   *     #next}
   */
  static HostProvider around(
      HostProvider servers, ZooKeeperOptions options, BooleanSupplier isOver) {
    return options.usesTls() ? new KeyStoreWait(servers, options.clientConfig(), isOver) : servers;
  }

  @Override
  public InetSocketAddress next(long spinDelay) {
    if (hasTried) {
      awaitKeys();
    }
    hasTried = true;
    return servers.next(spinDelay);
  }

  private void awaitKeys() {
    Backoff delays = new Backoff(Duration.ofSeconds(1), MAX_WAIT.dividedBy(3));
    long readAt = System.nanoTime();
    long until = readAt + MAX_WAIT.toNanos();
    while (!isOver.getAsBoolean() && System.nanoTime() - until < 0) {
      if (System.nanoTime() - readAt >= 0) {
        if (new QuestionSockets(config).canReadKeys()) {
          return;
        }
        readAt = System.nanoTime() + delays.next().toNanos();
      }
      LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
    }
  }

  @Override
  public void onConnected() {
    hasTried = false;
    servers.onConnected();
  }

  @Override
  public int size() {
    return servers.size();
  }

  @Override
  public boolean updateServerList(Collection<InetSocketAddress> list, InetSocketAddress current) {
    return servers.updateServerList(list, current);
  }
}
