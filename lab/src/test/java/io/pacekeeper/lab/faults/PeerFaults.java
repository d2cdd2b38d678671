package io.pacekeeper.lab.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.lab.faults.Injected.Proof;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Makes nodes depend on promises, and disturbs the messages that carry them.
 *
 * <p>Outages last 1.5 to 7 leases, so some outlast a limit of 5 leases. Between peers, 10 to 70% of
 * the datagrams are lost, or they are delayed or doubled by up to two leases. Such a fault comes
 * together with another one, mostly an outage.
 *
 * <p>The report counts how often a node logged that it runs on promises, and the run fails if that
 * never happened. The time in which services have to be back grows by 1.1 times the outage limit.
 */
final class PeerFaults {
  private final LabOptions options;
  private final Shell shell;
  private final List<String> nodes;
  private final List<String> servers;
  private final Map<String, Process> relays = new TreeMap<>();

  /** Starts a {@link Relay} for each node with peers. They end with this JVM. */
  PeerFaults(LabOptions options, Shell shell, List<String> nodes, List<String> servers) {
    this.options = options;
    this.shell = shell;
    this.nodes = nodes;
    this.servers = servers;
    if (options.hasPeers()) {
      for (String node : nodes) {
        relays.put(
            node,
            shell.start(
                node, log(node), Map.of(), List.of(Relay.class.getName(), Nodes.address(node))));
      }
    }
  }

  Injected inject(Schedule.Fault fault) {
    Random random = new Random(fault.draw());
    List<String> drawn = new ArrayList<>(nodes);
    Collections.shuffle(drawn, random);
    List<String> some = drawn.subList(0, 1 + random.nextInt(nodes.size() - 1));
    List<String> receivers = random.nextBoolean() ? nodes : some;
    int lease = (int) options.lease().toMillis();
    FaultKind kind = fault.kind();
    return switch (kind) {
      case OUTAGE_FOR_ALL -> mute(kind, nodes, servers);
      case OUTAGE_FOR_SOME -> mute(kind, some, servers);
      case PEER_ONE_WAY -> mute(kind, drawn.subList(0, 1), drawn.subList(1, 2));
      case PEER_LOSS -> disturb(kind, receivers, 10 + random.nextInt(60), "% of the datagrams");
      case PEER_DELAY -> disturb(kind, receivers, (2 * lease) >> random.nextInt(7), " ms at most");
      case PEER_DOUBLING -> disturb(kind, receivers, 2 * lease, " ms later at most");
      default -> throw new IllegalArgumentException(fault.toString());
    };
  }

  private Injected mute(FaultKind kind, List<String> from, List<String> to) {
    EnsembleFaults.between(from, to, shell::mute);
    return new Injected(
        kind,
        "",
        "everything from %s to %s is lost".formatted(from, to),
        () -> Reach.of(shell, from, to).proof(false, true),
        () -> EnsembleFaults.between(from, to, shell::unmute));
  }

  private Injected disturb(FaultKind kind, List<String> receivers, int amount, String unit) {
    long before = disturbed();
    receivers.forEach(node -> tell(node, kind + " " + amount));
    return new Injected(
        kind,
        "",
        "on the way to " + receivers + ", " + amount + unit,
        () -> {
          long hit = disturbed() - before;
          return new Proof(hit > 0, hit + " datagrams");
        },
        () -> receivers.forEach(node -> tell(node, Relay.NO_FAULT)));
  }

  private long disturbed() {
    return nodes.stream()
        .flatMap(node -> Shell.text(log(node)).lines())
        .filter(Relay.DISTURBED::equals)
        .count();
  }

  private void tell(String node, String line) {
    try {
      OutputStream input = relays.get(node).getOutputStream();
      input.write((line + "\n").getBytes(UTF_8));
      input.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("the relay of " + node + " has ended", e);
    }
  }

  private Path log(String node) {
    return options.folder().resolve("relay-" + node + ".log");
  }
}
