package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.runtime.companion.ContainerLayout;
import io.pacekeeper.runtime.lease.TimedJvms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which nodes set the kernel's timer, and what they say about it. Each is in a JVM of its own. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the timer needs Linux")
class PauseCoverTest {
  private static final String ENABLED = "--enable-native-access=ALL-UNNAMED";
  private static final String DENIED = "--illegal-native-access=deny";
  private static final String JAVAS_WARNING = "restricted method";
  private static final String OUR_WARNING = "has no kernel timer";
  private static final String COVERED = ", pause covered";
  private static final String NOT_COVERED = ", pause NOT covered (native access is denied: start";

  @TempDir Path folder;

  private String run(String wrapper, String options, String how) throws Exception {
    ChildJvm.Ended ended = TimedJvms.run(folder, wrapper, options, Application.class, how);
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  private String onPlainHost(String options, String how) throws Exception {
    assumeThat(ContainerLayout.isContainer()).as("the tests run in no container").isFalse();
    return run("", options, how);
  }

  @Test
  void onAPlainHostTheCompanionIsEnough() throws Exception {
    assertThat(onPlainHost("", "companion"))
        .contains("timers: 0", ", guarded" + COVERED + ", crash fails over at once")
        .doesNotContain(JAVAS_WARNING);
  }

  @Test
  void deniedNativeAccessDoesNotMatterThere() throws Exception {
    assertThat(onPlainHost(DENIED, "companion")).contains(COVERED).doesNotContain(OUR_WARNING);
  }

  @Test
  void enabledNativeAccessAddsTheTimerWithoutAWarning() throws Exception {
    assertThat(run("", ENABLED, "companion")).contains("timers: 1").doesNotContain(JAVAS_WARNING);
  }

  @Test
  void aNodeSetsItWhenItLosesItsCompanion() throws Exception {
    assertThat(onPlainHost("", "lost")).contains("timers: 1", COVERED);
  }

  @Test
  void withoutNativeAccessThePauseIsUncoveredOnlyUntilTheCompanionIsBack() throws Exception {
    assertThat(onPlainHost(DENIED, "lost")).contains(OUR_WARNING, "timers: 0", COVERED);
  }

  @Test
  void aNodeWithCompanionsOffKeepsIt() throws Exception {
    assertThat(run("", "", "off"))
        .contains(
            "timers: 1",
            ", not guarded (companions are turned off)"
                + COVERED
                + ", crash fails over within 22s");
  }

  @Test
  void aContainerNeedsItEvenWithACompanion() throws Exception {
    String guarded = TimedJvms.container() + " bash ../pk-guard --";

    assertThat(run(guarded, "", "companion")).contains("timers: 1", ", guarded" + COVERED);
    assertThat(run(guarded, DENIED, "companion")).contains(OUR_WARNING, ", guarded" + NOT_COVERED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"companion", "off"})
  void processOneSaysOnceWhatItsExitStatusMeansAndWarnsOfNothing(String how) throws Exception {
    String output = run(TimedJvms.container(), ENABLED, how);

    assertThat(output).contains("timers: 8", ", not guarded (", COVERED).doesNotContain("WARN");
    assertThat(output.lines().filter(line -> line.contains("exit status 47")))
        .singleElement()
        .asString()
        .contains("INFO", "with pk-guard and a companion, they would fail over at once");
  }

  @Test
  void processOneWithoutNativeAccessSaysWhyInTheLogAndTheStatus() throws Exception {
    assertThat(run(TimedJvms.container(), DENIED, "companion"))
        .containsPattern("WARN.*" + OUR_WARNING + ".*" + ENABLED)
        .containsPattern("WARN.*process 1")
        .contains("timers: 0", "NOT guarded", NOT_COVERED);
  }

  @Test
  void aNodeOnAnotherClockGetsNone() throws Exception {
    assertThat(run("", ENABLED, "clock")).contains("timers: 0").doesNotContain(", pause");
  }

  @Test
  void twoHundredNodesOpenAndCloseInOneJvmAndLeaveNoTimer() throws Exception {
    assertThat(run(TimedJvms.container(), ENABLED, "many"))
        .contains("timers: 8", "timers after the end: 0")
        .doesNotContain(OUR_WARNING);
  }

  /** Runs a node, and prints its timers and the status. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) throws Exception {
      String how = args[0];
      if (how.equals("many")) {
        // The earlier nodes' leases end while the later ones run.
        for (int i = 1; i < 200; i++) {
          try (FakeStore store = new FakeStore();
              HaNode node = builder(store, how).lease(Duration.ofSeconds(4)).join()) {
            assertThat(node.awaitActive("ledger", Duration.ofSeconds(30))).isTrue();
          }
        }
        await().pollDelay(Duration.ofSeconds(5)).until(() -> true);
      }
      try (FakeStore store = new FakeStore();
          HaNode node = builder(store, how).join()) {
        awaitDetails(node, details -> how.equals("clock") || details.coverage() != null);
        if (how.equals("lost")) {
          ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
          awaitDetails(node, details -> Boolean.FALSE.equals(details.guarded()));
          awaitDetails(
              node,
              details ->
                  Boolean.TRUE.equals(details.guarded()) && details.coverage().uncovered() == null);
        }
        System.out.println("timers: " + TimedJvms.clocksOfTimers().size());
        System.out.println(node.status().toText());
      }
      System.out.println("timers after the end: " + TimedJvms.clocksOfTimers().size());
    }

    private static FakeNodeBuilder builder(FakeStore store, String how) {
      FakeNodeBuilder builder =
          FakeNodeBuilder.on(store::layer)
              .node("node1")
              .warmup(false)
              .resource(Resource.whileOpen("ledger", _ -> () -> {}).build());
      return switch (how) {
        case "companion", "lost" -> builder.withCompanion().companion(Companion.PREFERRED);
        case "clock" -> builder.clock(() -> Clock.system().now());
        default -> builder.companion(Companion.OFF);
      };
    }

    private static void awaitDetails(HaNode node, Predicate<NodeDetails> wanted) {
      await()
          .atMost(Duration.ofSeconds(30))
          .pollInterval(Duration.ofMillis(10))
          .until(() -> node.status().nodes().getFirst().details(), wanted);
    }
  }
}
