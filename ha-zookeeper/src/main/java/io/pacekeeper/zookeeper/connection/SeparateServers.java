package io.pacekeeper.zookeeper.connection;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a connect string leads to a standalone ZooKeeper server and to at least one other
 * server. Those servers share no data, so each would hold its own cluster, and every service would
 * run twice. Not thread-safe.
 *
 * <p>Counting addresses is not enough, because one server can have several, for example on two
 * networks. So this class repeatedly sends ZooKeeper's status command {@code srvr}, and reports a
 * problem only if the answers cannot all come from one server. A standalone server logs each such
 * command at the level {@code INFO}.
 *
 * <p>See {@code docs/design/zookeeper.md#servers-that-form-no-ensemble}.
 */
final class SeparateServers {
  /** A balancer that draws one of two servers by lot hides the second once in some 4,000 checks. */
  private static final int QUESTIONS = 16;

  /** A distant server gets fewer questions, so that the start does not wait for them. */
  private static final Duration QUICK = Duration.ofMillis(300);

  private static final int MIN_QUESTIONS = 6;

  /** A refused client tries again and again, and must not get through by luck. */
  private static final int QUESTIONS_IN_DOUBT = 64;

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Function<InetSocketAddress, ServerFacts> srvr;
  private final LongSupplier nanos;
  private volatile boolean proved;

  SeparateServers(Function<InetSocketAddress, ServerFacts> srvr, LongSupplier nanos) {
    this.srvr = srvr;
    this.nanos = nanos;
  }

  /**
   * Returns why a client must not use its server, or null if nothing is proved.
   *
   * @param own the answer of the client's server, which is standalone
   * @param others the further addresses that answer
   */
  @Nullable String find(ServerFacts own, List<InetSocketAddress> others) {
    int addresses = 1 + others.size();
    long begun = nanos.getAsLong();
    ServerFacts last = own;
    boolean hasFallen = false;
    for (int asked = 1; isOpen(asked, addresses, proved || hasFallen, begun); asked++) {
      int turn = asked % addresses;
      ServerFacts next = srvr.apply(turn == 0 ? own.address() : others.get(turn - 1));
      if (!next.hasAnswered()) {
        continue;
      }
      // One server counts each question. A restart or a reset lets its count fall, but only once.
      boolean falls = next.received() <= last.received();
      if (!next.isStandalone() || (falls && hasFallen)) {
        proved = true;
        return reason(last.address(), next.address());
      }
      hasFallen |= falls;
      last = next;
    }
    proved = false;
    return null;
  }

  private boolean isOpen(int asked, int addresses, boolean inDoubt, long begunNanos) {
    Duration taken = Duration.ofNanos(nanos.getAsLong() - begunNanos);
    if (taken.compareTo(TIMEOUT) >= 0) {
      return false;
    } else if (asked < Math.max(MIN_QUESTIONS, 2 * addresses + 1)) {
      return true;
    }
    return inDoubt ? asked < QUESTIONS_IN_DOUBT : asked < QUESTIONS && taken.compareTo(QUICK) < 0;
  }

  private static String reason(InetSocketAddress standalone, InetSocketAddress other) {
    String proof =
        other.equals(standalone)
            ? "%s leads to a standalone server and to another server"
                .formatted(Addresses.describe(standalone))
            : "%s is standalone, and %s is another server"
                .formatted(Addresses.describe(standalone), Addresses.describe(other));
    // Empty servers that simply get server.N lines can outvote the one that has the data.
    return "the ZooKeeper servers form no ensemble, so services would run twice: %s; keep only the server that has the cluster, and add others only as docs/zookeeper.md says"
        .formatted(proof);
  }
}
