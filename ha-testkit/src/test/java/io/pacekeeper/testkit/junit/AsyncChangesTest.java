package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes that run beside their caller, and beside each other. */
class AsyncChangesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final TestCluster cluster = TestCluster.inMemory(3);
  private final ClusterAdmin admin = cluster.admin();
  private final AtomicInteger stops = new AtomicInteger();
  private volatile Runnable inStop = () -> {};
  private String dc;
  private String home;
  private String other;

  @BeforeEach
  void start() {
    cluster.start(node ->
        node.resource(
            Resource.whileOpen(
                    "relay",
                    activation ->
                        () -> {
                          if (stops.incrementAndGet() == 2) {
                            inStop.run();
                          }
                        })
                .build()));
    dc = cluster.awaitActive("relay");
    assertThat(cluster.node(dc).status().dc().node()).isEqualTo(dc);
    List<String> others = cluster.nodes().stream().filter(node -> !node.equals(dc)).toList();
    home = others.get(0);
    other = others.get(1);
    admin.move("relay", home).apply();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private Change.Outcome await(CompletionStage<Change.Outcome> stage) {
    CompletableFuture<Change.Outcome> future = stage.toCompletableFuture();
    cluster.await(future::isDone);
    return future.join();
  }

  @Test
  void changesCanBeChained() {
    CompletionStage<Change.Outcome> both =
        admin
            .move("relay", other)
            .applyAsync()
            .thenCompose(moved -> admin.restart("relay").applyAsync());

    assertThat(cluster.activeOn("relay")).containsExactly(home);
    assertThat(await(both).messages()).endsWith("relay was restarted");
    assertThat(stops).hasValue(3);
  }

  @Test
  void aRefusalFailsTheStage() {
    assertThatThrownBy(() -> await(admin.restart("really").applyAsync()))
        .hasCauseInstanceOf(ChangeRefusedException.class);
  }

  @Test
  void theNumberOfChangesIsLimited() {
    Change change = admin.clear("relay");
    List<CompletionStage<Change.Outcome>> all =
        Stream.generate(change::applyAsync).limit(32).toList();

    assertThatThrownBy(() -> await(change.applyAsync()))
        .hasMessageContaining("32 changes under way");
    all.forEach(this::await);
    assertThat(await(change.applyAsync()).changed()).isFalse();
  }

  @Test
  void aCallbackBeginsAChange() {
    CompletableFuture<CompletionStage<Change.Outcome>> begun = new CompletableFuture<>();
    inStop =
        () -> begun.complete(cluster.node(home).admin().standby(home).applyAndWaitAsync(MINUTE));

    admin.move("relay", other).apply();

    assertThat(await(begun.join()).messages()).endsWith("no resource is active on " + home);
  }

  @Test
  void aRestartOutlivesItsCaller() {
    CompletionStage<Change.Outcome> restart =
        cluster.node(other).admin().restart("relay").applyAsync();
    cluster.await(() -> stops.get() == 2);

    cluster.crash(other);
    cluster.advance(Duration.ofSeconds(30));

    assertThat(restart).isCompletedExceptionally();
    assertThat(cluster.activeOn("relay")).hasSize(1);
  }

  @Test
  void aWaitEndsAtOnceIfSomebodyTakesTheRequestBack() {
    cluster.pause(dc);

    assertEnds(admin.standby(home), admin.endStandby(home), "somebody else has ended the standby");
    assertEnds(admin.ban("relay", home), admin.clear("relay"), "somebody else has cleared the ban");
  }

  @Test
  void aDisableHearsOfAnEnable() {
    admin.resourceMaintenance("relay").apply();

    assertEnds(
        admin.as("ann").disable("relay"),
        admin.as("bob").enable("relay").ofEverybody(),
        "somebody else has enabled relay meanwhile");
  }

  @Test
  void anEnableHearsOfADisable() {
    admin.disable("relay").applyAndWait(MINUTE);
    admin.resourceMaintenance("relay").apply();

    assertEnds(admin.enable("relay"), admin.as("bob").disable("relay"), "bob has disabled relay");
  }

  private void assertEnds(Change waiting, Change opposite, String message) {
    CompletableFuture<Change.Outcome> outcome =
        waiting.applyAndWaitAsync(MINUTE).toCompletableFuture();
    cluster.advance(Duration.ofSeconds(1));
    opposite.apply();
    cluster.advance(Duration.ofSeconds(1));

    assertThatThrownBy(() -> outcome.getNow(null)).hasMessageContaining(message);
  }
}
