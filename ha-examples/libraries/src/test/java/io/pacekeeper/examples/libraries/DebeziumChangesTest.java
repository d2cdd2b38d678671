package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.pacekeeper.api.Activation;
import io.pacekeeper.programs.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DebeziumChangesTest extends BusyServiceContract {
  @AutoClose private static Orders orders;
  private static Caller customer;

  private final TcpProxy network = orders.route("engine");
  private final ManualActivation activation = new ManualActivation();
  private final List<Integer> delivered = new CopyOnWriteArrayList<>();
  @TempDir Path folder;
  private Properties settings;

  @BeforeAll
  static void startDatabase() throws Exception {
    orders = new Orders();
    customer = new Caller(orders::insert);
  }

  @AfterAll
  static void endCustomer() {
    if (customer != null) {
      customer.close();
    }
  }

  @BeforeEach
  void beginAnew() throws Exception {
    network.heal();
    await("the end of an engine that a silent database has kept alive")
        .atMost(Duration.ofSeconds(90))
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("debezium")));
    orders.dropSlot();
    settings = Orders.settings(network.connectString(), folder);
  }

  @Override
  Object service() {
    return new DebeziumChanges(settings, change -> work());
  }

  @Test
  void theSuccessorOfAStopInTheMiddleOfABatchMissesNoChange() throws Exception {
    settings.setProperty("snapshot.mode", "no_data");
    forceStop(startAndAwaitChanges(activation), activation);
    var next = new ManualActivation();
    forceStop(startAndAwaitChanges(next), next);

    var ids = new TreeSet<>(delivered);
    assertThat(ids).hasSize(ids.last() - ids.first() + 1);
  }

  @Test
  void theSuccessorOfAStopInTheMiddleOfTheSnapshotMissesNoRow() throws Exception {
    forceStop(startAndAwaitChanges(activation), activation);
    var next = new ManualActivation();
    forceStop(startAndAwaitChanges(next), next);

    var ids = new TreeSet<>(delivered);
    assertThat(ids).hasSize(ids.last());
  }

  @Test
  void theStopSucceedsAfterAStartWithWrongSettings() {
    settings.remove("connector.class");
    var changes = new DebeziumChanges(settings, change -> {});

    assertThatThrownBy(() -> changes.start(activation));
    forceStop(changes, activation);
  }

  @Test
  void anEngineThatCannotLogInIsAFailureAndTheStopSucceeds() {
    settings.setProperty("database.user", "nobody");
    var changes = new DebeziumChanges(settings, change -> {});
    changes.start(activation);

    await().untilAsserted(() -> assertThat(activation.failure()).contains("nobody"));
    forceStop(changes, activation);
  }

  @Test
  void aFullQueueDoesNotKeepTheReplicationSlotFromTheSuccessor() throws Exception {
    settings.setProperty("snapshot.mode", "no_data");
    settings.setProperty("max.batch.size", "2");
    settings.setProperty("max.queue.size", "4");
    DebeziumChanges changes = startAndAwaitChanges(activation);
    assertThat(orders.isFollowed()).isTrue();
    activation.beginStop(Duration.ofSeconds(5));

    assertTimeoutPreemptively(
        Duration.ofMillis(3_500),
        () -> {
          changes.stop(activation);
          await().until(() -> !orders.isFollowed());
        });
  }

  @Test
  void theStopFitsItsBudgetWhileTheDatabaseIsSilent() {
    settings.setProperty("snapshot.mode", "no_data");
    DebeziumChanges changes = startAndAwaitChanges(activation);
    network.freeze();

    forceStop(changes, activation);
  }

  @Test
  void theStopFitsItsBudgetWhileTheEngineConnectsToASilentDatabase() {
    network.freeze();
    int before = network.connections();
    var changes = new DebeziumChanges(settings, change -> {});
    changes.start(activation);
    await().until(() -> network.connections() > before);

    forceStop(changes, activation);
  }

  /** By then the engine's check of its connection waits for an answer. */
  @Test
  @Tag("thorough")
  void theStopFitsItsBudgetAfterALongSilence() {
    settings.setProperty("snapshot.mode", "no_data");
    DebeziumChanges changes = startAndAwaitChanges(activation);
    network.freeze();
    Work.forMillis(15_000);

    forceStop(changes, activation);
  }

  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(strings = {"pg_type", "pg_replication_slots", "START_REPLICATION"})
  void theStopFitsItsBudgetIfTheDatabaseFallsSilentAfterTheLogin(String query) {
    settings.setProperty("snapshot.mode", "no_data");
    network.loseRequestsFrom(query);
    var changes = new DebeziumChanges(settings, change -> {});
    changes.start(activation);
    await().atMost(Duration.ofSeconds(30)).until(network::isBroken);

    forceStop(changes, activation);
  }

  private static void forceStop(DebeziumChanges changes, ManualActivation granted) {
    granted.forceStop(() -> changes.stop(granted));
  }

  private DebeziumChanges startAndAwaitChanges(Activation granted) {
    int before = delivered.size();
    var changes =
        new DebeziumChanges(
            settings,
            change -> {
              Work.forMillis(100);
              delivered.add(Integer.valueOf(Orders.idOf(change)));
            });
    changes.start(granted);
    await().atMost(Duration.ofSeconds(30)).until(() -> delivered.size() > before + 10);
    return changes;
  }
}
