package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A restart brings back all that it stops. */
class RestartTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final TestCluster cluster = TestCluster.inMemory(3);
  private final ClusterAdmin admin = cluster.admin();
  private final List<String> starts = new CopyOnWriteArrayList<>();
  private volatile Predicate<Activation> broken = activation -> false;

  @AfterEach
  void close() {
    cluster.close();
  }

  private Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          if (broken.test(activation)) {
            throw new IOException("the disk is full");
          }
          starts.add(id);
          return () -> {};
        });
  }

  private Resource.Builder shards() {
    return service("job").cloned(clone -> clone.max(3).nodeMax(3).globallyUnique(true));
  }

  private void start(Resource.Builder... services) {
    cluster.start(node -> Stream.of(services).forEach(one -> node.resource(one.build())));
    cluster.advance(MINUTE);
    starts.clear();
  }

  @Test
  void itFailsUnlessEveryShardRunsAgain() {
    start(shards());
    broken = activation -> activation.instance() > 0;

    assertThatThrownBy(admin.restart("job")::apply)
        .isExactlyInstanceOf(HaException.class)
        .hasMessageContainingAll("job:1 was stopped", "the disk is full");
  }

  @Test
  void itFailsUnlessEveryInstanceOfACloneRunsAgain() {
    start(service("job").cloned(clone -> clone.max(3)));
    broken = activation -> starts.size() == 2;

    assertThatThrownBy(admin.restart("job")::apply)
        .hasMessageContainingAll("an instance of job was stopped", "the disk is full");
  }

  @Test
  void itFailsUnlessWhatDependsOnItRunsAgain() {
    start(service("job"), service("mailer").after("job"));
    broken = activation -> activation.resource().equals("mailer");

    assertThatThrownBy(admin.restart("job")::apply).hasMessageStartingWith("mailer was stopped");
  }

  @Test
  void itIsRefusedIfTheServiceOrADependentCouldNotStartAgain() {
    start(
        service("init"),
        service("db"),
        service("job").after("db").after("init", OrderKind.MANDATORY, false, Role.STARTED));
    admin.disable("init").applyAndWait(MINUTE);

    for (String id : List.of("job", "db")) {
      assertThatThrownBy(admin.restart(id)::apply)
          .isInstanceOf(ChangeRefusedException.class)
          .hasMessageContaining("job could not start again");
    }
    assertThat(cluster.activeOn("job")).hasSize(1);
  }

  @Test
  void itsRequestOutlastsTheSlowStopOfADependent() {
    CompletableFuture<Boolean> drained = new CompletableFuture<>();
    start(
        service("db"),
        Resource.whileOpen(
                "app", activation -> () -> activation.timer().await(drained, Duration.ofHours(1)))
            .stop(Duration.ofMinutes(5), OnFail.BLOCK)
            .after("db"));

    assertThatThrownBy(() -> admin.restart("db").applyAndWait(Duration.ofSeconds(10)))
        .hasMessageContaining("the cluster goes on");
    cluster.advance(MINUTE.multipliedBy(2));

    assertThatThrownBy(admin.restart("db")::apply).hasMessageContaining("being restarted already");
    drained.complete(true);
  }

  @Test
  void itWaitsForAPromotionThatComesLate() {
    List<Activation> instances = new CopyOnWriteArrayList<>();
    start(
        Resource.of(
                "db",
                () ->
                    new ResourceAgent() {
                      @Override
                      public void start(Activation activation) {
                        activation.promotionScore(-Score.INFINITY);
                        instances.add(activation);
                      }

                      @Override
                      public void stop() {}

                      @Override
                      public void promote(Activation activation) {
                        starts.add("promotion");
                      }

                      @Override
                      public void demote() {}
                    })
            .promotable(clone -> clone.max(3)));
    instances.forEach(one -> one.promotionScore(10));
    cluster.await(() -> starts.size() == 1);
    cluster.advance(MINUTE);

    CompletionStage<Change.Outcome> restart = admin.restart("db").applyAsync();
    cluster.advance(MINUTE);
    assertThat(restart).isNotDone();
    instances.forEach(one -> one.promotionScore(10));
    cluster.advance(MINUTE);

    assertThat(restart).isCompleted();
    assertThat(starts).hasSize(2);
  }

  @Test
  void aGroupStartsOnceAndInOrder() {
    start(service("disk").group("books", 1), service("db").group("books", 2), service("other"));

    assertThat(admin.restart("books").apply().messages()).endsWith("books was restarted");
    assertThat(starts).containsExactly("disk", "db");
  }

  @Test
  void theNextDcFinishesARestartWhoseCallerHasGivenUp() {
    String dc = startOnTheOthersAndPauseTheDc();

    assertThatThrownBy(() -> admin.restart("job").applyAndWait(Duration.ofSeconds(1)))
        .hasMessageContaining("the cluster goes on with the restart");
    cluster.crash(dc);
    cluster.advance(Duration.ofSeconds(40));

    assertThat(starts).containsExactly("job", "job", "job");
  }

  @Test
  void anInstanceThatCannotStopAnyMoreDoesNotKeepTheOthersDown() {
    String dc = startOnTheOthersAndPauseTheDc();
    List<String> nodes = cluster.activeOn("job");
    assertThatThrownBy(() -> admin.restart("job").applyAndWait(Duration.ofSeconds(1)))
        .isExactlyInstanceOf(HaException.class);

    admin.nodeMaintenance(nodes.get(0)).apply();
    cluster.resume(dc);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(starts).isNotEmpty();
    assertThat(cluster.activeOn("job")).isEqualTo(nodes);
  }

  private String startOnTheOthersAndPauseTheDc() {
    start(shards());
    String dc = Objects.requireNonNull(cluster.node("node1").status().dc()).node();
    admin.ban("job", dc).applyAndWait(MINUTE);
    starts.clear();
    cluster.pause(dc);
    return dc;
  }
}
