package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.jobs.Job;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code pk job list} and {@code pk job history} say of a job that will not run next. */
@Tag("slow")
class JobStatesTest {
  private static String once(ShopCluster shop, String text) {
    return await()
        .atMost(ShopCluster.TIMEOUT)
        .until(() -> shop.done("job", "list"), list -> list.contains(text));
  }

  @Test
  void theOpenDueTimesOfAPausedJobNeedAResumeFirst(@TempDir Path folder) {
    Job report =
        Job.cron(
            "report",
            "0 0 3 29 2 *",
            run -> {
              throw new IllegalStateException("no paper");
            });
    try (ShopCluster shop = new ShopCluster(folder, node -> node.resource(report.build()))) {
      once(shop, "report: waiting");
      shop.done("job", "run", "report");
      once(shop, "no paper");
      assertThat(shop.done("job", "history", "report"))
          .contains("to drop all")
          .doesNotContain("resume");

      shop.done("job", "pause", "report", "--wait");

      assertThat(shop.done("job", "history", "report")).contains("first run pk job resume report");
    }
  }

  @Test
  void aPauseShowsDuringARunAndAStoppedJobHasNoNextRun(@TempDir Path folder) {
    CountDownLatch mayEnd = new CountDownLatch(1);
    Job report =
        Job.cron(
            "report",
            "0 0 3 29 2 *",
            ZoneOffset.UTC,
            run -> Uninterruptibles.awaitUninterruptibly(mayEnd));
    try (ShopCluster shop = new ShopCluster(folder, node -> node.resource(report.build()))) {
      try {
        assertThat(once(shop, "report: waiting")).contains("0 0 3 29 2 * in UTC");
        shop.done("job", "run", "report");
        assertThat(once(shop, "report: running")).doesNotContain("paused");

        shop.done("job", "pause", "report");
        assertThat(shop.done("job", "list")).contains(", and paused", "if it is resumed");
      } finally {
        mayEnd.countDown();
      }
      once(shop, "report: paused");

      shop.done("property", "set", "symmetric-cluster=false");
      shop.done("job", "resume", "report");
      assertThat(once(shop, "report: stopped")).contains("next run: none");
      assertThat(shop.done("job", "history", "report")).contains("next run: none", "in UTC");
    }
  }
}
