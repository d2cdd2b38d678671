package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A test chooses the time at which the clock of its cluster begins. */
class StartTimeTest {
  @HaCluster(startTime = "31 January")
  private static final class NoTime {}

  @HaCluster(startTime = "2026-01-31T23:55:00")
  private static final class NoOffset {}

  @HaCluster(startTime = "2026-01-31T23:55:00Z", store = HaCluster.Store.ZOOKEEPER)
  private static final class OnZooKeeper {}

  private static Instant timeOfAService(TestCluster cluster) {
    cluster.start(node -> node.resource(Resource.whileOpen("ledger", any -> () -> {}).build()));
    String active = cluster.awaitActive("ledger");
    return cluster.node(active).activation("ledger").orElseThrow().timer().now();
  }

  private static void create(Class<?> test) {
    HaClusterExtension.create(test.getAnnotation(HaCluster.class)).close();
  }

  @Test
  @HaCluster
  void theDefaultIsTheBeginningOf2026(TestCluster cluster) {
    assertThat(timeOfAService(cluster)).isBetween("2026-01-01T00:00:00Z", "2026-01-01T00:00:05Z");
  }

  @Test
  @HaCluster(startTime = "2030-07-01T02:55+02:00")
  void theAnnotationTakesATimeWithAnOffset(TestCluster cluster) {
    assertThat(timeOfAService(cluster)).isBetween("2030-07-01T00:55:00Z", "2030-07-01T00:55:05Z");
  }

  @ParameterizedTest
  @CsvSource({
    "1970-01-31T23:58:00Z, 1970-02-01T00:00:00Z",
    "2028-02-29T23:58:00.123456789Z, 2028-03-01T00:00:00Z",
    "2199-12-31T23:58:00Z, 2200-01-01T00:00:00Z"
  })
  void aMonthlyJobIsDueMinutesAfterTheStartEvenAfterACrash(Instant start, Instant due) {
    try (TestCluster cluster = TestCluster.inMemory(2, start)) {
      cluster.start(node ->
          node.resource(Job.cron("billing", "0 0 0 1 * *", ZoneOffset.UTC, run -> {}).build()));
      cluster.crash(cluster.awaitActive("billing"));

      assertThat(cluster.advanceToNextRun("billing").dueTime()).isEqualTo(due);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1969-12-31T23:59:59Z", "2200-01-01T00:00:00Z"})
  void aTimeInAnotherAgeIsRefused(Instant start) {
    assertThatThrownBy(() -> TestCluster.inMemory(2, start))
        .hasMessage("the clock cannot begin at %s: choose a year from 1970 to 2199", start);
  }

  @ParameterizedTest
  @ValueSource(classes = {NoTime.class, NoOffset.class})
  void aTextThatIsNoInstantIsRefused(Class<?> test) {
    assertThatThrownBy(() -> create(test))
        .hasMessageContaining(test.getAnnotation(HaCluster.class).startTime())
        .hasMessageEndingWith("write it like 2026-01-31T23:55:00Z");
  }

  @Test
  void theRealTimeOfZooKeeperCannotBeChosen() {
    assertThatThrownBy(() -> create(OnZooKeeper.class))
        .hasMessage("on ZooKeeper the time is real: remove startTime, or test in memory");
  }
}
