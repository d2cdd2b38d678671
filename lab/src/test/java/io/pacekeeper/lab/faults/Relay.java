package io.pacekeeper.lab.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A process in front of a node's peer port that loses, delays or doubles datagrams, because not
 * every kernel has netem. It prints a line for each one that it disturbs.
 *
 * <p>A line of input sets the fault: {@code PEER_LOSS PERCENT}, {@code PEER_DELAY MILLIS} or {@code
 * PEER_DOUBLING MILLIS}.
 */
public final class Relay {
  static final int NODE_PORT = 7400;
  static final int PORT = 7401;
  static final String NO_FAULT = FaultKind.PEER_LOSS + " 0";
  static final String DISTURBED = "disturbed";

  private final DatagramSocket socket;
  private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
  private final Random random = new Random();
  private volatile String fault = NO_FAULT;

  private Relay(DatagramSocket socket) {
    this.socket = socket;
  }

  /** Takes the address of its host, and ends with its input. */
  public static void main(String[] args) throws IOException {
    Relay relay = new Relay(new DatagramSocket(new InetSocketAddress(args[0], PORT)));
    new Thread(relay::receive, "relay").start();
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .forEach(line -> relay.fault = line);
    System.exit(0);
  }

  private void receive() {
    try {
      while (true) {
        byte[] bytes = new byte[1500];
        DatagramPacket packet = new DatagramPacket(bytes, bytes.length);
        socket.receive(packet);
        packet.setSocketAddress(new InetSocketAddress(socket.getLocalAddress(), NODE_PORT));
        if (forward(packet)) {
          System.out.println(DISTURBED);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the fault has hit this datagram. */
  private boolean forward(DatagramPacket packet) throws IOException {
    String[] words = fault.split(" ", 2);
    FaultKind kind = FaultKind.valueOf(words[0]);
    int amount = Integer.parseInt(words[1]);
    boolean hit = kind != FaultKind.PEER_LOSS || random.nextInt(100) < amount;
    if (!hit || kind == FaultKind.PEER_DOUBLING) {
      socket.send(packet);
    }
    if (kind != FaultKind.PEER_LOSS) {
      var _ =
          sender.schedule(
              () -> {
                socket.send(packet);
                return null;
              },
              random.nextInt(amount),
              TimeUnit.MILLISECONDS);
    }
    return hit;
  }
}
