package io.pacekeeper.runtime.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.core.promise.PeerMessage.Kind;
import io.pacekeeper.runtime.ThreadShortage;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("a process that another test starts holds a copy of each socket for a moment")
class PeerPortTest {

  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private final BlockingQueue<Input> mailbox = new LinkedBlockingQueue<>();
  private final CountDownLatch over = new CountDownLatch(1);
  private final AtomicInteger lookups = new AtomicInteger();
  private final AtomicInteger errors = new AtomicInteger();
  private PeerPort port;
  private int number;
  private DatagramSocket bob;
  private PeerKeys keys;
  private PacketSeal toAnn;
  private PacketSeal toBob;

  @BeforeEach
  void begin() throws Exception {
    port = open(0);
    PeerEndpoint ann = ((Input.PeerPortOpened) mailbox.remove()).endpoint();
    number = PeerAddress.parse(ann.address()).port();
    bob = new DatagramSocket(0, HERE);
    bob.setSoTimeout(20);
    keys = new PeerKeys("shop");
    toAnn = keys.seal(keys.agree(ann.key()), "bob", "ann");
    toBob = keys.seal(keys.agree(ann.key()), "ann", "bob");
  }

  @AfterEach
  void end() {
    over.countDown();
    port.close();
    bob.close();
  }

  private PeerPort open(int wanted) {
    return PeerPort.open(
        "shop",
        PeerSettings.NONE.withPort(wanted).withBindAddress("here"),
        List.of(),
        this::post,
        this::resolve);
  }

  private void post(Input input) {
    if (errors.getAndSet(0) > 0) {
      throw new OutOfMemoryError("planted by a test");
    }
    mailbox.add(input);
  }

  private InetAddress resolve(String host) throws UnknownHostException {
    if (host.equals("hangs")) {
      Uninterruptibles.awaitUninterruptibly(over);
    } else if (host.equals("dies") && lookups.incrementAndGet() == 1) {
      throw new OutOfMemoryError("planted by a test");
    } else if (host.equals("once") && lookups.incrementAndGet() > 1) {
      throw new UnknownHostException(host);
    }
    return HERE;
  }

  private PeerEndpoint at(String host) {
    return new PeerEndpoint(host + ":" + bob.getLocalPort(), keys.publicKey(), Duration.ZERO);
  }

  private void send(ByteBuffer packet, int length) throws Exception {
    byte[] bytes = new byte[length];
    packet.get(bytes, 0, Math.min(length, packet.remaining()));
    bob.send(new DatagramPacket(bytes, length, HERE, number));
  }

  private static Input promise(long round) {
    return new Input.FromPeer(new PeerMessage(Kind.PROMISE, "bob", "ann", round));
  }

  private void promiseUntilHeard(long round) {
    await()
        .until(() -> {
          send(toAnn.write(Kind.PROMISE, round), PacketSeal.SIZE);
          return mailbox.contains(promise(round));
        });
  }

  private void askUntilHeard(long round) {
    PeerMessage request = new PeerMessage(Kind.ASK, "ann", "bob", round);
    await()
        .ignoreExceptions()
        .until(() -> {
          port.execute(new Effect.ToPeer(request));
          byte[] bytes = new byte[PacketSeal.SIZE];
          bob.receive(new DatagramPacket(bytes, bytes.length));
          return request.equals(toBob.read(ByteBuffer.wrap(bytes)));
        });
  }

  @Test
  void garbageAndReplaysDoNotReachTheLoop() throws Exception {
    port.execute(new Effect.UsePeers("ann", Map.of("bob", at("here"))));
    promiseUntilHeard(7);
    // A new member must not make the port forget the rounds.
    port.execute(new Effect.UsePeers("ann", Map.of("bob", at("here"), "eve", at("here"))));

    for (int i = 0; i < 2_000; i++) {
      send(toAnn.write(Kind.PROMISE, 6), PacketSeal.SIZE);
      send(toAnn.write(Kind.PROMISE, 7), PacketSeal.SIZE);
      send(toAnn.write(Kind.PROMISE, 7).putLong(10, 100L + i), PacketSeal.SIZE);
      send(toAnn.write(Kind.PROMISE, 9), i == PacketSeal.SIZE ? 0 : i);
      send(toBob.write(Kind.PROMISE, 9), PacketSeal.SIZE);
    }
    promiseUntilHeard(8);

    assertThat(List.copyOf(mailbox))
        .containsOnly(promise(7), promise(8))
        .hasSizeLessThanOrEqualTo(2 * RoundFilter.COPIES);
  }

  @Test
  void otherPeersAndAFailingNameServiceDoNotHoldUpAPeer() {
    PeerEndpoint badKey = new PeerEndpoint(at("here").address(), "AAAA", Duration.ZERO);
    port.execute(
        new Effect.UsePeers(
            "ann",
            Map.of("bob", at("once"), "slow", at("hangs"), "odd", at("a b"), "bad", badKey)));

    askUntilHeard(1);
    await()
        .until(() -> {
          askUntilHeard(1);
          return lookups.get() > 1;
        });
    promiseUntilHeard(1);
    askUntilHeard(2);
  }

  @Test
  void aNewIncarnationGetsNewKeys() throws Exception {
    port.execute(new Effect.UsePeers("former", Map.of("bob", at("once"))));
    await().until(() -> lookups.getAndSet(0) > 0);
    port.execute(new Effect.UsePeers("ann", Map.of("bob", at("once"))));

    promiseUntilHeard(1);
  }

  @Test
  void itsThreadsSurviveAnError() {
    errors.set(1);
    port.execute(new Effect.UsePeers("ann", Map.of("bob", at("dies"))));

    promiseUntilHeard(1);
    askUntilHeard(1);
  }

  @Test
  void aPortIsInUseUntilItIsClosed() {
    assertThatThrownBy(() -> open(number))
        .isInstanceOf(HaException.class)
        .hasMessageStartingWith("the peer port " + number + " cannot be opened on here (")
        .hasMessageContaining("choose a free UDP port");
    port.close();
    try (ThreadShortage shortage = new ThreadShortage(PeerPort.class)) {
      assertThatThrownBy(() -> open(number)).isInstanceOf(HaException.class);
      assertThat(shortage.refusals()).isOne();
    }
    port = open(number);
  }
}
