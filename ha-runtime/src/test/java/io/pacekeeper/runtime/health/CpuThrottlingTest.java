package io.pacekeeper.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files are laid out as Linux does on a host and in containers. */
class CpuThrottlingTest {
  private static final Duration LEASE = Duration.ofSeconds(20);
  private static final String NAMED =
      "its CPU limit of 0.25 cores has throttled it in 90 of the last 100 scheduling periods";

  @TempDir Path root;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }

  private void count(String group, int periods, int throttled) throws IOException {
    write(group + "/cpu.stat", "nr_periods %s\nnr_throttled %s".formatted(periods, throttled));
  }

  private void version2(String group) throws IOException {
    write("proc/self/cgroup", "0::" + group);
    write(
        "proc/self/mountinfo",
        """
        22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw
        30 22 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate\
        """);
  }

  private void container(String limit) throws IOException {
    version2("/");
    write("sys/fs/cgroup/cpu.max", limit);
    count("sys/fs/cgroup", 0, 0);
  }

  private static long seconds(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  private String findingAfterThrottling(String group) throws IOException {
    count(group, 1000, 7);
    CpuThrottling throttling = new CpuThrottling("cpu", LEASE, root);
    throttling.look(0);
    count(group, 1100, 97);
    throttling.look(seconds(10));
    return throttling.finding();
  }

  @Test
  void theLimitOfAContainerIsNamedWithVersion2() throws IOException {
    container("25000 100000");

    assertThat(findingAfterThrottling("sys/fs/cgroup")).isEqualTo(NAMED);
  }

  @Test
  void theLimitOfAContainerIsNamedWithVersion1() throws IOException {
    write("proc/self/cgroup", "5:cpuset:/other\n4:cpu,cpuacct:/docker/4f1c\n0::/");
    write(
        "proc/self/mountinfo",
        """
        40 36 0:35 /other /sys/fs/cgroup/cpuset ro - cgroup cgroup rw,cpuset
        41 36 0:33 /docker/4f1c /sys/fs/cgroup/cpu,cpuacct ro master:9 - cgroup cgroup rw,cpu,cpuacct\
        """);
    write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "12500");
    write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "50000");

    assertThat(findingAfterThrottling("sys/fs/cgroup/cpu,cpuacct")).isEqualTo(NAMED);
  }

  @Test
  void theLimitThatThrottlesMayBeThatOfACgroupFurtherUp() throws IOException {
    version2("/shop.slice/shop.service");
    write("sys/fs/cgroup/shop.slice/shop.service/cpu.max", "400000 100000");
    count("sys/fs/cgroup/shop.slice/shop.service", 0, 0);
    write("sys/fs/cgroup/shop.slice/cpu.max", "25000 100000");

    assertThat(findingAfterThrottling("sys/fs/cgroup/shop.slice")).isEqualTo(NAMED);
  }

  @Test
  void withoutALimitOrWithoutCgroupsThereIsNothingToWatch() throws IOException {
    assertThat(CpuLimit.ofThisProcess(root)).isEmpty();
    container("max 100000");
    assertThat(CpuLimit.ofThisProcess(root)).isEmpty();
  }

  @Test
  void throttlingIsForgottenAfterALease() throws IOException {
    container("25000 100000");
    CpuThrottling throttling = new CpuThrottling("cpu", LEASE, root);
    throttling.look(0);
    count("sys/fs/cgroup", 100, 90);

    throttling.look(seconds(10));
    throttling.look(seconds(29));
    assertThat(throttling.finding()).isEqualTo(NAMED);
    throttling.look(seconds(30));
    assertThat(throttling.finding()).isEmpty();
  }

  @Test
  void aThreadThatWasStarvedForOverALeaseStillNamesTheLimit() throws IOException {
    container("25000 100000");
    CpuThrottling throttling = new CpuThrottling("cpu", LEASE, root);
    throttling.look(0);
    count("sys/fs/cgroup", 100, 90);

    throttling.look(seconds(25));

    assertThat(throttling.finding()).isEqualTo(NAMED);
  }

  @Test
  void itsThreadLooksUntilItIsClosed() throws IOException {
    container("25000 100000");
    AtomicInteger periods = new AtomicInteger();
    try (CpuThrottling throttling = new CpuThrottling("test-cpu", Duration.ofSeconds(2), root)) {
      throttling.start();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            String finding = throttling.finding();
            count("sys/fs/cgroup", periods.incrementAndGet(), periods.get());
            return finding.contains("CPU limit");
          });
    }
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("test-cpu")));
  }

  @Test
  void withoutAThreadNothingIsNamed() throws IOException {
    container("25000 100000");
    CpuThrottling throttling = new CpuThrottling("cpu", LEASE, root);

    throttling.start(
        new Thread() {
          @Override
          public synchronized void start() {
            throw new OutOfMemoryError("unable to create native thread");
          }
        });

    assertThat(throttling.finding()).isEmpty();
  }
}
