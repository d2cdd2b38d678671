package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.pacekeeper.api.Activation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DebeziumChangesTest extends BusyServiceContract {
  @AutoClose private static Orders orders;

  private final ManualActivation activation = new ManualActivation();
  private final List<Integer> delivered = new CopyOnWriteArrayList<>();
  @TempDir Path folder;
  private Properties settings;

  @BeforeAll
  static void startDatabase() throws Exception {
    orders = new Orders();
  }

  @BeforeEach
  void beginAnew() throws Exception {
    orders.network.heal();
    orders.dropSlot();
    settings = Orders.settings(orders.network.connectString(), folder);
  }

  @Override
  Object service() {
    return new DebeziumChanges(settings, change -> work());
  }

  @Test
  void theSuccessorOfAStopInTheMiddleOfABatchMissesNoChange() throws Exception {
    settings.setProperty("snapshot.mode", "no_data");
    activation.forceStop(startAndAwaitChanges(activation)::stop);
    var next = new ManualActivation();
    next.forceStop(startAndAwaitChanges(next)::stop);

    var ids = new TreeSet<>(delivered);
    assertThat(ids).hasSize(ids.last() - ids.first() + 1);
  }

  @Test
  void theSuccessorOfAStopInTheMiddleOfTheSnapshotMissesNoRow() throws Exception {
    activation.forceStop(startAndAwaitChanges(activation)::stop);
    var next = new ManualActivation();
    next.forceStop(startAndAwaitChanges(next)::stop);

    var ids = new TreeSet<>(delivered);
    assertThat(ids).hasSize(ids.last());
  }

  @Test
  void theStopSucceedsAfterAStartWithWrongSettings() {
    settings.remove("connector.class");
    var changes = new DebeziumChanges(settings, change -> {});

    assertThatThrownBy(() -> changes.start(activation));
    activation.forceStop(changes::stop);
  }

  @Test
  void anEngineThatCannotLogInIsAFailureAndTheStopSucceeds() {
    settings.setProperty("database.user", "nobody");
    var changes = new DebeziumChanges(settings, change -> {});
    changes.start(activation);

    await().untilAsserted(() -> assertThat(activation.failure()).contains("nobody"));
    activation.forceStop(changes::stop);
  }

  @Test
  void aFullQueueDoesNotUseUpTheStopBudget() {
    settings.setProperty("max.batch.size", "2");
    settings.setProperty("max.queue.size", "4");
    DebeziumChanges changes = startAndAwaitChanges(activation);
    activation.beginStop(Duration.ofSeconds(5));

    assertTimeoutPreemptively(Duration.ofMillis(3_500), changes::stop);
  }

  @Test
  void theStopFitsItsBudgetWhileTheDatabaseIsSilent() {
    settings.setProperty("snapshot.mode", "no_data");
    DebeziumChanges changes = startAndAwaitChanges(activation);
    orders.network.freeze();

    activation.forceStop(changes::stop);
  }

  @Test
  void theStopFitsItsBudgetWhileTheEngineConnectsToASilentDatabase() {
    orders.network.freeze();
    int before = orders.network.connections();
    var changes = new DebeziumChanges(settings, change -> {});
    changes.start(activation);
    await().until(() -> orders.network.connections() > before);

    activation.forceStop(changes::stop);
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
