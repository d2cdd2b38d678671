package io.pacekeeper.runtime.peer;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnsupportedAddressTypeException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The UDP port on which a node talks to its peers. Its thread derives the shared keys and checks
 * each packet, so that only authentic messages reach the node's loop. Separate threads resolve host
 * names, and a name that no longer resolves keeps its last address.
 *
 * <p>A packet is checked first for its size, its version and the id of its {@link PeerLink}, then
 * for its MAC, and last against the rate limits of {@link RoundFilter}. The MAC comes before the
 * limits, so that forged packets cannot use up a real peer's rate limit. A packet that fails a
 * check is neither answered nor logged. Answers go to the peer's announced address, never to the
 * source of a packet.
 *
 * <p>See {@code docs/design/peers.md#the-messages}.
 */
public final class PeerPort implements AutoCloseable {
  private static final BackgroundLog LOG = new BackgroundLog(PeerPort.class);
  private static final Duration LOOK_UP_EVERY = Duration.ofSeconds(1);
  private static final int LOOKUP_THREADS = 4;
  private static final int MAX_LOOKUPS = 10_000;

  /** Room for bursts, and for packets that wait for a lost host. The system may grant less. */
  private static final int BUFFER_BYTES = 1 << 20;

  private final String cluster;
  private final PeerKeys keys;
  private final DatagramChannel channel;
  private final Selector selector;
  private final Consumer<? super Input> mailbox;
  private final PeerLink.Resolver resolver;
  private final ThreadPoolExecutor lookups;
  private final Thread thread;
  private volatile Effect.UsePeers wanted = new Effect.UsePeers("", Map.of());
  private volatile boolean changed;

  /** Null if the settings give the address. */
  private volatile @Nullable Announcement announcement;

  private @Nullable Future<?> review;
  private volatile boolean closed;
  private volatile Map<String, PeerLink> byIncarnation = Map.of();

  /** Only the port's thread uses it. */
  private Map<Long, PeerLink> byLink = Map.of();

  private PeerPort(
      String cluster,
      PeerKeys keys,
      DatagramChannel channel,
      Consumer<? super Input> mailbox,
      PeerLink.Resolver resolver)
      throws IOException {
    this.cluster = cluster;
    this.keys = keys;
    this.channel = channel;
    this.mailbox = mailbox;
    this.resolver = resolver;
    this.lookups =
        new ThreadPoolExecutor(
            LOOKUP_THREADS,
            LOOKUP_THREADS,
            30,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_LOOKUPS),
            work -> newThread(work, "-peer-lookup"));
    lookups.allowCoreThreadTimeOut(true);
    this.thread = newThread(new RestartingRunnable(this::run), "-peers");
    this.selector = Selector.open();
  }

  private Thread newThread(Runnable work, String suffix) {
    return Thread.ofPlatform().name("ha-" + cluster + suffix).daemon().unstarted(work);
  }

  /**
   * Opens a port.
   *
   * @param servers those of the store, which tell what address to announce by default
   * @param mailbox receives {@code PeerPortOpened} before this returns, and then the messages
   * @throws HaException if it cannot be opened
   */
  public static PeerPort open(
      String cluster,
      PeerSettings settings,
      List<InetSocketAddress> servers,
      Consumer<? super Input> mailbox) {
    return open(cluster, settings, servers, mailbox, host -> InetAddress.getAllByName(host)[0]);
  }

  static PeerPort open(
      String cluster,
      PeerSettings settings,
      List<InetSocketAddress> servers,
      Consumer<? super Input> mailbox,
      PeerLink.Resolver resolver) {
    int number = Objects.requireNonNull(settings.port);
    String bind = settings.bind;
    DatagramChannel channel = null;
    PeerPort port = null;
    try {
      PeerKeys keys = new PeerKeys(cluster);
      channel = DatagramChannel.open();
      channel.bind(new InetSocketAddress(bind == null ? null : resolver.resolve(bind), number));
      port = new PeerPort(cluster, keys, channel, mailbox, resolver);
      port.begin(settings, servers);
      return port;
    } catch (GeneralSecurityException e) {
      throw new HaException(
          "a peer port needs X25519, which this JVM lacks: add the module jdk.crypto.ec, or a security provider that has it",
          e);
    } catch (OutOfMemoryError e) {
      release(port == null ? null : port.selector);
      release(channel);
      throw new HaException("the peer port cannot be opened: " + e.getMessage(), e);
    } catch (IOException | UnsupportedAddressTypeException e) {
      release(port == null ? null : port.selector);
      release(channel);
      throw new HaException(
          "the peer port %s cannot be opened%s (%s): choose a free UDP port%s"
              .formatted(
                  number,
                  bind == null ? "" : " on " + bind,
                  Objects.requireNonNullElse(e.getMessage(), "this JVM has no IPv6"),
                  bind == null ? "" : ", and an address of this host"),
          e);
    }
  }

  private void begin(PeerSettings settings, List<InetSocketAddress> servers) throws IOException {
    channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
    channel.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
    channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
    InetSocketAddress bound = (InetSocketAddress) channel.getLocalAddress();
    int port = bound.getPort();
    Consumer<PeerAddress> announce = address -> announce(address, port, settings.limit());
    PeerAddress given = settings.announced;
    if (given != null) {
      announce.accept(given.port() == 0 ? new PeerAddress(given.host(), port) : given);
    } else if (bound.getAddress().isAnyLocalAddress()) {
      announcement =
          new Announcement(
              cluster, () -> PeerAddress.of(OwnAddress.towards(servers), port), announce);
    } else {
      announce.accept(PeerAddress.of(bound.getAddress(), port));
    }
    thread.start();
  }

  private void announce(PeerAddress address, int port, Duration limit) {
    LOG.info(
        "cluster={} listens for peers on UDP port {}, and announces {}", cluster, port, address);
    mailbox.accept(
        new Input.PeerPortOpened(new PeerEndpoint(address.toString(), keys.publicKey(), limit)));
  }

  /** The store is reached, so the route to it is known. Call this before the loop hears of it. */
  public void storeReached() {
    Announcement own = announcement;
    if (own != null) {
      own.storeReached();
    }
  }

  /** Carries out an effect without blocking. Only the loop calls this method. */
  public void execute(Effect.OfPeers effect) {
    switch (effect) {
      case Effect.UsePeers use -> {
        wanted = use;
        changed = true;
        selector.wakeup();
      }
      case Effect.ToPeer send -> {
        PeerLink link = byIncarnation.get(send.message().to());
        if (link != null) {
          link.send(send.message(), channel);
        }
      }
    }
  }

  private void run() {
    // One byte more, because a longer packet is cut to fit.
    ByteBuffer packet = ByteBuffer.allocate(PacketSeal.SIZE + 1);
    long lookUpAt = System.nanoTime();
    changed = true; // This may be a new attempt after a failure.
    try {
      while (!closed) {
        long now = System.nanoTime();
        if (changed) {
          changed = false;
          link(wanted);
          lookUpAt = now;
        }
        if (now - lookUpAt >= 0) {
          lookUpAt = now + LOOK_UP_EVERY.toNanos();
          lookUp();
        }
        if (channel.receive(packet.clear()) != null) {
          take(packet.flip(), now);
        } else {
          Thread.interrupted(); // The flag would prevent the wait.
          selector.select(ready -> {}, LOOK_UP_EVERY.toMillis());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void take(ByteBuffer packet, long nowNanos) {
    Long claimed = PacketSeal.linkOf(packet);
    PeerLink link = claimed == null ? null : byLink.get(claimed);
    PeerMessage message = link == null ? null : link.receive(packet, nowNanos);
    if (message != null) {
      mailbox.accept(new Input.FromPeer(message));
    }
  }

  private void link(Effect.UsePeers use) {
    Map<String, PeerLink> links = new HashMap<>();
    Map<Long, PeerLink> incoming = new HashMap<>();
    for (Map.Entry<String, PeerEndpoint> peer : use.peers().entrySet()) {
      try {
        PeerLink link = byIncarnation.get(peer.getKey());
        if (link == null || !link.connects(use.self(), peer.getValue())) {
          link = new PeerLink(keys, use.self(), peer.getKey(), peer.getValue());
        }
        links.put(peer.getKey(), link);
        incoming.put(link.incoming(), link);
      } catch (GeneralSecurityException | RuntimeException e) {
        LOG.warn(
            "cluster={} ignores the peer {}, whose address or key is damaged: {}",
            cluster,
            peer.getKey(),
            e.toString());
      }
    }
    byLink = incoming;
    byIncarnation = links;
  }

  private void lookUp() {
    try {
      byIncarnation.values().forEach(link -> link.lookUp(lookups, resolver));
      Announcement own = announcement;
      if (own != null && own.isProvisional() && (review == null || review.isDone())) {
        review = lookups.submit(own::review);
      }
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      // The known addresses still work, and packets must not wait.
    }
  }

  /** Frees the port before it returns, so that the next run can open it. */
  @Override
  public void close() {
    closed = true;
    selector.wakeup();
    Uninterruptibles.joinUninterruptibly(thread, 5, TimeUnit.SECONDS);
    lookups.shutdownNow();
    release(selector);
    release(channel);
  }

  private static void release(@Nullable Closeable part) {
    try {
      if (part != null) {
        part.close();
      }
    } catch (IOException e) {
      LOG.debug("failed to close the peer port", e);
    }
  }
}
