package io.pacekeeper.zookeeper.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaException;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.ClientThread;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whatever happens to a real client of ZooKeeper, another one takes its place. */
class ZooKeeperConnectionTest {
  private static EmbeddedZooKeeper server;

  private final TcpProxy proxy = new TcpProxy(server.connectString());
  private final ZooKeeperOptions options = ZooKeeperOptions.of(proxy.connectString(), "shop");
  private final Heard heard = new Heard();
  private volatile boolean outOfFiles;
  private final ZooKeeperConnection connection =
      new ZooKeeperConnection(
          options,
          heard,
          (watcher, servers) -> {
            if (outOfFiles) {
              throw new IOException(
                  "Couldn't instantiate",
                  new InvocationTargetException(new IOException("Too many open files")));
            }
            return ZooKeeperConnection.clients(options).create(watcher, servers);
          },
          Duration.ofMillis(5));

  @BeforeAll
  static void startServer(@TempDir Path directory) {
    server = new EmbeddedZooKeeper(directory);
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @AfterEach
  void close() {
    connection.close();
    proxy.close();
  }

  @ParameterizedTest
  @EnumSource
  void aClientWhoseThreadHasDiedIsReplaced(ClientThread thread) throws Exception {
    String client = connect();

    thread.kill(client, proxy);

    awaitAnotherClient();
    assertThat(heard.told).containsExactly("disconnected", "abandoned");
    soon(() ->
        Thread.getAllStackTraces().keySet().stream()
            .noneMatch(one -> one.getName().startsWith(client)));
  }

  @Test
  void aClientThatCannotBeCreatedIsTriedAgain() throws Exception {
    connect();
    outOfFiles = true;

    heard.clients.get(0).getTestable().injectSessionExpiration();

    soon(() -> "no client can be created: too many open files".equals(connection.obstacle()));
    outOfFiles = false;
    awaitAnotherClient();
    soon(() -> connection.obstacle() == null);
  }

  @Test
  void aConnectionThatNeverGetsAClientAgainIsBroken() {
    connect();
    outOfFiles = true;

    heard.clients.get(0).getTestable().injectSessionExpiration();

    soon(() ->
        heard.told.contains(
            "its ZooKeeper client has failed 60 times in a row: no client can be created: too"
                + " many open files"));
  }

  @Test
  void aClientThatHasLostAnAnswerIsReplaced() throws Exception {
    connect();

    heard.unanswered.set(Integer.MAX_VALUE);

    awaitAnotherClient();
  }

  @Test
  void aClientWhoseEventWasNotHandledIsReplaced() {
    heard.failsToConnect.set(true);

    connect();

    assertThat(heard.told).contains("abandoned");
  }

  @Test
  void aLossThatTheClientDoesNotReportIsNoticed() throws Exception {
    connect();
    beginToRemoveAWatch();

    proxy.refuse();

    soon(() -> heard.told.contains("disconnected"));
  }

  @Test
  void aNewConnectionEndsTheOldOneEvenIfNoLookHasSeenTheLoss() throws Exception {
    try (ZooKeeperConnection unsupervised =
        new ZooKeeperConnection(
            options, heard, ZooKeeperConnection.clients(options), Duration.ofHours(1))) {
      unsupervised.start();
      soon(() -> !heard.clients.isEmpty());
      beginToRemoveAWatch();

      proxy.heal();

      soon(() -> heard.clients.size() > 1);
      assertThat(heard.told).containsExactly("disconnected");
    }
  }

  /** Leaves a removal unanswered. The client then sends no event when its connection breaks. */
  private void beginToRemoveAWatch() throws Exception {
    ZooKeeper client = heard.clients.get(0);
    client.addWatch("/", event -> {}, AddWatchMode.PERSISTENT_RECURSIVE);
    proxy.loseAnswers();
    client.removeAllWatches("/", WatcherType.Any, true, (rc, path, context) -> {}, null);
  }

  @Test
  void theSupervisorSurvivesAnError() throws Exception {
    String client = connect();

    heard.failsToLook.set(true);
    soon(() -> !heard.failsToLook.get());
    ClientThread.EVENT.kill(client, proxy);

    awaitAnotherClient();
  }

  @Test
  void refusedClientsAreReplacedEverMoreSlowly() {
    heard.onConnect = connection::refused;
    connect();
    soon(() -> heard.clients.size() >= 6);
    long begun = System.nanoTime();
    int before = heard.clients.size();

    soon(() -> heard.clients.size() > before + 4);

    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(600));
  }

  @Test
  @Tag("slow")
  void closingKeepsItsLimitOnAThreadThatIsSlowedDown() {
    Thread closer = Thread.currentThread();
    ZooKeeperConnection.Clients slowClients =
        (watcher, servers) ->
            new ZooKeeper(proxy.connectString(), 40_000, watcher, false, servers) {
              @Override
              public States getState() {
                if (Thread.currentThread() == closer) {
                  LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
                }
                return super.getState();
              }
            };
    ZooKeeperConnection slowed =
        new ZooKeeperConnection(options, heard, slowClients, Duration.ofSeconds(1));
    slowed.start();
    soon(() -> !heard.clients.isEmpty());
    proxy.freeze();
    long begun = System.nanoTime();

    slowed.close();

    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(15));
  }

  private String connect() {
    String client = ClientThread.named(connection::start);
    soon(() -> !heard.clients.isEmpty());
    return client;
  }

  private void awaitAnotherClient() throws Exception {
    soon(() -> heard.clients.size() == 2);
    assertThat(heard.clients.get(1)).isNotSameAs(heard.clients.get(0));
    assertThat(heard.clients.get(1).exists("/", false)).isNotNull();
  }

  private static void soon(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(5)).until(condition);
  }

  private static final class Heard implements ZooKeeperConnection.Listener {
    final List<ZooKeeper> clients = new CopyOnWriteArrayList<>();
    final List<String> told = new CopyOnWriteArrayList<>();
    final AtomicInteger unanswered = new AtomicInteger();
    final AtomicBoolean failsToConnect = new AtomicBoolean();
    final AtomicBoolean failsToLook = new AtomicBoolean();
    volatile Runnable onConnect = () -> {};

    @Override
    public void connected(ZooKeeper zooKeeper) {
      failIf(failsToConnect);
      onConnect.run();
      clients.add(zooKeeper);
    }

    @Override
    public void disconnected() {
      told.add("disconnected");
    }

    @Override
    public void loginRefused() {}

    @Override
    public void unusable(Refusal refusal) {}

    @Override
    public void abandoned() {
      told.add("abandoned");
    }

    @Override
    public int look() {
      failIf(failsToLook);
      return unanswered.getAndSet(0);
    }

    @Override
    public void broken(HaException cause) {
      told.add(cause.getMessage());
    }

    private static void failIf(AtomicBoolean once) {
      if (once.getAndSet(false)) {
        throw new OutOfMemoryError("planted by a test");
      }
    }
  }
}
