package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.runtime.lease.Watchdog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real JVM is paused by a signal and resumed. On Linux all processes share the clock of {@link
 * System#nanoTime}, so the test can tell when the JVM did something.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the signals and the clock of Linux")
@Tag("slow")
class PausedJvmTest {
  private static final Duration LEASE = Duration.ofSeconds(4);
  private static final String ALLOWED = "--enable-native-access=ALL-UNNAMED";

  /**
   * When a thread of the paused JVM began its operation, which is before it checks the lease. The
   * time of the call would not do: the signal can stop a thread between the check and the call.
   */
  private static final ThreadLocal<Long> BEGUN = new ThreadLocal<>();

  @TempDir Path folder;
  private Process process;

  @AfterEach
  void end() {
    process.destroyForcibly();
  }

  @Test
  void theKernelEndsAJvmThatIsPausedPastItsLease() throws Exception {
    start(ALLOWED);

    signal("STOP");

    assertThat(process.onExit()).succeedsWithin(LEASE.multipliedBy(2));
    assertThat(process.exitValue()).isEqualTo(137);
  }

  @Test
  void withoutNativeAccessItIsHaltedBeforeAnythingBegins() throws Exception {
    Path output = start("--illegal-native-access=deny");

    signal("STOP");
    await().pollDelay(LEASE.plusMillis(500)).until(() -> true);
    long went = System.nanoTime();
    signal("CONT");

    boolean ended = process.waitFor(30, TimeUnit.SECONDS);
    assertThat(ended).as(ended ? "" : threads(output)).isTrue();
    assertThat(process.exitValue()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(begun(output)).isNotEmpty().allMatch(nanos -> nanos - went < 0);
  }

  @Test
  void aJvmThatWasPausedForAThirdOfItsLeaseGoesOn() throws Exception {
    Path output = start(ALLOWED);

    signal("STOP");
    await().pollDelay(LEASE.dividedBy(3)).until(() -> true);
    long went = System.nanoTime();
    signal("CONT");

    await().until(() -> begun(output).stream().filter(nanos -> nanos - went > 0).count() > 30);
    assertThat(process.isAlive()).isTrue();
    assertThat(lines(output, "start")).hasSize(1);
    assertThat(lines(output, "stop")).isEmpty();
  }

  private Path start(String nativeAccess) throws IOException {
    Path output = folder.resolve("output");
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                nativeAccess,
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Paused.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    await().atMost(Duration.ofSeconds(30)).until(() -> begun(output).size() > 10);
    return output;
  }

  private void signal(String name) throws IOException, InterruptedException {
    assertThat(process.isAlive()).as("its id is still its own").isTrue();
    String pid = Long.toString(process.pid());
    assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid).start().waitFor())
        .isZero();
  }

  /** Returns the output of the JVM and a dump of its threads. */
  private String threads(Path output) throws IOException, InterruptedException {
    signal("QUIT");
    process.waitFor(2, TimeUnit.SECONDS);
    return Files.readString(output, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> !line.startsWith("monitor "))
        .collect(Collectors.joining("\n"));
  }

  private static List<Long> begun(Path output) throws IOException {
    return lines(output, "monitor").stream()
        .map(line -> Long.parseLong(line.substring("monitor ".length())))
        .toList();
  }

  private static List<String> lines(Path output, String word) throws IOException {
    String text = Files.readString(output, StandardCharsets.UTF_8);
    // The last line may be incomplete.
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .filter(line -> line.startsWith(word + " "))
        .toList();
  }

  /**
   * The main class of the paused JVM. It has many resources, so that some operation is always about
   * to begin.
   */
  static final class Paused {
    public static void main(String[] args) throws InterruptedException {
      FakeStore store = new FakeStore();
      FakeNodeBuilder builder = FakeNodeBuilder.on(store::layer).node("node1").lease(LEASE);
      AtomicInteger started = new AtomicInteger();
      for (int i = 0; i < 50; i++) {
        builder.resource(
            Resource.of("r" + i, () -> new PrintingAgent(started))
                .monitor(Duration.ofMillis(1), Duration.ofSeconds(10))
                .build());
      }
      HaNode node = builder.join();
      node.addObserver(
          new NodeObserver() {
            @Override
            public Running begins(String resource, Operation operation) {
              BEGUN.set(System.nanoTime());
              return (outcome, thrown) -> {};
            }
          });
      node.whenClosed().toCompletableFuture().join();
    }
  }

  private record PrintingAgent(AtomicInteger started) implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      if (started.incrementAndGet() == 1) {
        System.out.println("start 1");
      }
    }

    @Override
    public void stop() {
      System.out.println("stop " + System.nanoTime());
    }

    @Override
    public boolean monitor() {
      Long begun = BEGUN.get();
      if (begun != null) {
        System.out.println("monitor " + begun);
      }
      return true;
    }
  }
}
