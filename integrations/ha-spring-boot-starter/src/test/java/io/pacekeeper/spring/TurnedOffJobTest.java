package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A real application is deployed with a schedule, then with {@code -}, and then as at first. */
@Tag("slow")
class TurnedOffJobTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String ON = "* * * * * *";

  static class Billing {
    final List<Instant> runs = new CopyOnWriteArrayList<>();

    @HaJob(value = "billing", cron = "${cron}", zone = "UTC", catchUp = 1000)
    public void bill(JobRun run) {
      runs.add(run.dueTime());
    }
  }

  private final Billing billing = new Billing();
  private Instant offFrom = Instant.MIN;
  private Instant offUntil = Instant.MIN;

  private void deploy(EmbeddedZooKeeper server, String cron, Runnable meanwhile) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(PacekeeperAutoConfiguration.class))
        .withBean(Billing.class, () -> billing)
        .withPropertyValues(
            "cron=" + cron,
            "pacekeeper.servers=" + server.connectString(),
            "pacekeeper.cluster=shop",
            "pacekeeper.node=node1",
            "pacekeeper.companion=off",
            "pacekeeper.startup-delay=0s")
        .run(context -> {
          HaNode node = context.getBean(HaNode.class);
          node.join();
          if (cron.equals("-")) {
            await().atMost(TIMEOUT).until(() -> node.status().resources().isEmpty());
          }
          meanwhile.run();
        });
  }

  private void awaitRun() {
    await().atMost(TIMEOUT).until(() -> billing.runs.stream().anyMatch(offUntil::isBefore));
  }

  private void stayOff() {
    offFrom = Instant.now().plusSeconds(2);
    offUntil = offFrom.plusSeconds(2);
    await().atMost(TIMEOUT).until(() -> Instant.now().isAfter(offUntil));
  }

  @Test
  void theJobDoesNotRunForTheTimeInWhichItWasOff(@TempDir Path folder) {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      deploy(server, ON, this::awaitRun);
      deploy(server, "-", this::stayOff);
      deploy(server, ON, this::awaitRun);
    }

    assertThat(billing.runs).noneMatch(due -> due.isAfter(offFrom) && due.isBefore(offUntil));
  }
}
