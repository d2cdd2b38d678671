package io.pacekeeper.runtime.peer;

import io.pacekeeper.runtime.log.BackgroundLog;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.function.Consumer;

/**
 * The address that a node gives its peers. A host may get its own only after the node has started.
 */
final class Announcement {
  private static final BackgroundLog LOG = new BackgroundLog(PeerPort.class);

  /** Finds the address, and may block. */
  interface Source {
    PeerAddress find() throws SocketException;
  }

  private final String cluster;
  private final Source source;
  private final Consumer<PeerAddress> announce;
  private volatile PeerAddress address;
  private volatile boolean reached;

  Announcement(String cluster, Source source, Consumer<PeerAddress> announce)
      throws SocketException {
    this.cluster = cluster;
    this.source = source;
    this.announce = announce;
    this.address = source.find();
    announce.accept(address);
  }

  /** Chooses again at the first connection. Later, the host may have the addresses of services. */
  void storeReached() {
    if (!reached) {
      reached = true;
      review();
    }
  }

  /** Returns whether no other host can reach it, as when only a store on this host is up yet. */
  boolean isProvisional() {
    InetAddress literal = address.literal();
    return reached && literal != null && literal.isLoopbackAddress();
  }

  synchronized void review() {
    try {
      PeerAddress found = source.find();
      if (!found.equals(address)) {
        address = found;
        announce.accept(found);
      }
    } catch (SocketException e) {
      LOG.debug("cluster={} keeps its peer address: {}", cluster, e.toString());
    }
  }
}
