package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Counts how often a command runs the policy engine, with the flight recorder's method tracing.
 * Each start and stop takes seconds, so a command that decides at each poll exceeds its count.
 */
@Tag("slow")
@Isolated("the flight recorder traces all threads")
class CommandCostsTest {
  private static final String ENGINE = "io.pacekeeper.core.scheduler.engine.Decision";
  private static final String STATUS = "io.pacekeeper.core.status.StatusAssembly";

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  @TempDir private Path folder;

  private static final class Slow implements ResourceAgent {
    @Override
    public void start(Activation activation) throws Exception {
      activation.promotionScore(1);
      activation.timer().pause(ofSeconds(3));
    }

    @Override
    public void promote(Activation activation) {}

    @Override
    public void stop() {}
  }

  private static Resource.Builder service(String id) {
    return Resource.of(id, Slow::new).stickiness(100);
  }

  @BeforeEach
  void startAllOnNode1() {
    cluster.start(node ->
        node.resource(service("mail").prefers("node1", 1).build())
            .resource(service("disk").group("shop", 0).prefers("node1", 1).build())
            .resource(service("web").group("shop", 1).build())
            .resource(service("db").promotable(_ -> {}).build())
            .resource(service("queue").shards(6).build())
            .resource(Job.fixedDelay("report", Duration.ofDays(1), _ -> {}).build()));
    cluster.advance(ofMinutes(2));
  }

  private static Arguments command(
      String name, Function<ClusterAdmin, Change> change, int preview, int run) {
    return argumentSet(name, change, preview, run);
  }

  static Stream<Arguments> commands() {
    return Stream.of(
        command("move", admin -> admin.move("mail", "node2"), 4, 4),
        command("move of a group", admin -> admin.move("shop", "node2"), 6, 5),
        command("move of a shard", admin -> admin.move("queue:0", "node3"), 6, 6),
        command("switchover", admin -> admin.switchover("db", "node2"), 5, 7),
        command("restart", admin -> admin.restart("mail"), 6, 6),
        command("disable", admin -> admin.disable("shop"), 3, 1),
        command("ban", admin -> admin.ban("mail", "node1"), 5, 4),
        command("standby", admin -> admin.standby("node1"), 3, 1));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aCommandDecidesEachStateOnceAndBuildsNoStatus(
      Function<ClusterAdmin, Change> command, int inPreview, int inRun) throws IOException {
    Change change = command.apply(cluster.admin());

    List<String> preview = trace(() -> assertThat(change.preview()).isNotEmpty());
    List<String> run =
        trace(() -> assertThat(change.applyAndWait(ofMinutes(2)).changed()).isTrue());

    assertThat(preview).containsOnly(ENGINE).hasSizeLessThanOrEqualTo(inPreview);
    assertThat(run).containsOnly(ENGINE).hasSizeLessThanOrEqualTo(inRun);
  }

  /** Returns the class of each engine run and status that the work itself causes. */
  private List<String> trace(Runnable work) throws IOException {
    Path file = folder.resolve("trace.jfr");
    try (Recording recording = new Recording()) {
      recording
          .enable("jdk.MethodTrace")
          .with("filter", ENGINE + "::<init>;" + STATUS + "::assemble")
          .withStackTrace();
      recording.start();
      work.run();
      recording.dump(file);
    }
    return RecordingFile.readAllEvents(file).stream()
        .filter(CommandCostsTest::isOfTheCommand)
        .map(event -> event.<RecordedMethod>getValue("method").getType().getName())
        .toList();
  }

  /** The nodes of the test kit work on the same thread, while the command pauses. */
  private static boolean isOfTheCommand(RecordedEvent event) {
    return event.getStackTrace().getFrames().stream()
        .map(frame -> frame.getMethod().getType().getName())
        .filter(type -> type.matches("io\\.pacekeeper\\.(core\\.(admin|controller)|runtime)\\..*"))
        .findFirst()
        .filter(type -> type.contains(".admin."))
        .isPresent();
  }
}
