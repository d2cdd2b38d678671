package com.example.release070;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.spring.AutoConfigureTestNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.TestContextManager;

/** Jobs whose schedules are written as in Spring. */
@Tag("slow")
class ScheduledTest {
  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableScheduling
  static class Shop {
    final List<String> runs = new CopyOnWriteArrayList<>();

    @Scheduled(fixedRateString = "${report.rate}")
    @HaJob("report")
    public void report() {
      runs.add("report");
    }

    @HaJob(value = "export", fixedRate = "7200000")
    public void export() {
      runs.add("export");
    }
  }

  @SpringBootTest(
      classes = Shop.class,
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = {"spring.main.banner-mode=off", "report.rate=PT1H", "pacekeeper.job-threads=1"})
  @AutoConfigureTestNode
  static class Beans {
    @Autowired HaNode node;
    @Autowired Shop shop;
  }

  @Test
  void theClusterRunsThemAndSpringDoesNot() throws Exception {
    Beans beans = new Beans();
    TestContextManager spring = new TestContextManager(Beans.class);
    spring.prepareTestInstance(beans);
    try {
      assertThat(rateAfterItsFirstRun(beans.node, "report")).hasHours(1);
      assertThat(rateAfterItsFirstRun(beans.node, "export")).hasHours(2);
      assertThat(beans.shop.runs).containsExactlyInAnyOrder("report", "export");
    } finally {
      spring.getTestContext().markApplicationContextDirty(null);
    }
  }

  private static Duration rateAfterItsFirstRun(HaNode node, String job) {
    JobStatus status =
        await()
            .atMost(Duration.ofMinutes(1))
            .ignoreExceptions()
            .until(
                () -> JobStatus.of(node.admin().checkpoints(job).get(0).values()).orElseThrow(),
                now -> now.lastSuccess() != null);
    return Duration.between(status.last().dueTime(), status.nextDue());
  }
}
