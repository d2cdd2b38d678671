package io.pacekeeper.testkit.store;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.testkit.time.ProcessTimeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The peer ports of nodes in memory. As on the wire, a message gets through only if both ends know
 * each other's key. Only for the nodes' thread.
 */
public final class PeerNetwork {
  /** What becomes of the messages between two nodes. */
  public interface Route {
    /** Returns after how many nanoseconds each copy of one message arrives; none if it is lost. */
    List<Long> delays(String from, String to);
  }

  private final Route route;
  private final Map<String, Port> ports = new HashMap<>();

  public PeerNetwork(Route route) {
    this.route = route;
  }

  /** Returns the port of a process, which is closed at first. */
  public Port port(String node, ProcessTimeline process) {
    return new Port(node, process);
  }

  /** Carries out the effects of one process. */
  public final class Port implements Consumer<Effect.OfPeers> {
    private final String node;
    private final ProcessTimeline process;
    private Effect.UsePeers known = new Effect.UsePeers("", Map.of());
    private Consumer<? super Input> mailbox = input -> {};
    private boolean cutOff;

    private Port(String node, ProcessTimeline process) {
      this.node = node;
      this.process = process;
    }

    /** Opens it with a key that no other process has. */
    public void open(String key, Duration limit, Consumer<? super Input> loop) {
      mailbox = loop;
      ports.values().removeIf(port -> port.process.isOver());
      ports.put(key, this);
      loop.accept(new Input.PeerPortOpened(new PeerEndpoint(node + ":1", key, limit)));
    }

    /** Sets whether nothing gets in or out. */
    public void setCutOff(boolean wanted) {
      cutOff = wanted;
    }

    @Override
    public void accept(Effect.OfPeers effect) {
      switch (effect) {
        case Effect.UsePeers peers -> known = peers;
        case Effect.ToPeer sent -> send(sent.message());
      }
    }

    private void send(PeerMessage message) {
      PeerEndpoint endpoint = known.peers().get(message.to());
      Port target = endpoint == null ? null : ports.get(endpoint.key());
      if (target != null && !cutOff) {
        for (long delay : route.delays(node, target.node)) {
          target.process.after(delay, () -> target.receive(message));
        }
      }
    }

    private void receive(PeerMessage message) {
      if (!cutOff
          && known.self().equals(message.to())
          && known.peers().containsKey(message.from())) {
        mailbox.accept(new Input.FromPeer(message));
      }
    }
  }
}
