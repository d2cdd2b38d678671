package io.pacekeeper.lab.containers;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of up to two nodes. The one in a container is the DC, and has the service and the job's
 * run. Its standby is in this JVM, so that many trials fit on a small machine.
 */
final class Trial implements AutoCloseable {
  enum Event {
    CRASH,
    /** Only the JVM gets SIGSTOP, until the service has started elsewhere. */
    PAUSE,
    /** All processes are in the cgroup freezer, until the service has started elsewhere. */
    FREEZE,
    /** All threads of the JVM wait for a safepoint, for two leases. */
    SAFEPOINT,
    FULL_HEAP,
    /** All processes are killed, and the container starts again after 5 s. */
    RESTART_5,
    RESTART_40,
    /** Process 1 gets SIGTERM, and all are killed after 30 s. */
    TERM
  }

  private final Map<String, String> settings;
  private final List<String> command;
  private final Path folder;
  private final List<Container> containers = new CopyOnWriteArrayList<>();

  /** The standby's first line for each word. */
  private final Map<String, String> standbyLines = new ConcurrentHashMap<>();

  /** How many bytes the first container had written when the standby wrote each of those lines. */
  private final Map<String, Long> writtenBefore = new ConcurrentHashMap<>();

  private @Nullable HaNode standby;
  private long eventNanos;

  /** Creates a trial with these settings of {@link ContainedShop}. */
  Trial(Map<String, String> settings, List<String> command, Path folder) {
    this.settings = settings;
    this.command = command;
    this.folder = folder;
  }

  /** Starts both nodes, and returns what the status says of the one in the container. */
  NodeDetails prepare() throws IOException {
    startAlone();
    NodeBuilder<?> builder = ContainedShop.builder(settings::get).node("two");
    builder.companion(Companion.OFF).shutdownHook(false);
    standby = ContainedShop.join(builder, settings::get, this::noteStandby);
    NodeDetails details = within(ofMinutes(2)).until(this::details, one -> one.coverage() != null);
    assertThat(standbyLines).containsOnlyKeys(ContainedShop.JOINED);
    return details;
  }

  /** Starts only the node in the container, and waits until it works. */
  void startAlone() throws IOException {
    Container first = start();
    String word =
        "service".equals(settings.get("only")) ? ContainedShop.SERVICE : ContainedShop.RUN;
    within(ofMinutes(3)).failFast(first::hasEnded).until(() -> count(word) > 0);
  }

  /** Returns what the standby's status says of the node in the container. */
  NodeDetails details() {
    return standby.status().nodes().getFirst().details();
  }

  private void noteStandby(String line) {
    String word = line.substring(0, line.indexOf(' '));
    writtenBefore.computeIfAbsent(word, _ -> first().written());
    standbyLines.putIfAbsent(word, line);
  }

  private Container start() throws IOException {
    String options =
        settings.entrySet().stream()
            .map(setting -> "-D" + setting.getKey() + "=" + setting.getValue())
            .collect(joining(" ", "-Dstalls=" + folder + " ", ""));
    Container container =
        new Container(command, options, folder.resolve("output" + containers.size()));
    containers.add(container);
    return container;
  }

  Container first() {
    return containers.getFirst();
  }

  /** Returns when the event is over, and the service runs again. */
  void inflict(Event event) throws IOException, InterruptedException {
    ProcessHandle jvm = first().jvm();
    ProcessHandle one = first().processOne();
    // The DC stores its plans when the cluster is at rest.
    pass(ofSeconds(3));
    eventNanos = System.nanoTime();
    switch (event) {
      case CRASH -> jvm.destroyForcibly();
      case PAUSE, FREEZE -> {
        if (event == Event.PAUSE) {
          first().pause();
        } else {
          first().freeze();
        }
        awaitStart(ContainedShop.SERVICE, ofMinutes(1));
        first().resume();
      }
      case SAFEPOINT -> {
        long seconds = 2 * Duration.parse(settings.getOrDefault("lease", "PT20S")).toSeconds();
        Path draft = Files.writeString(folder.resolve("draft"), Long.toString(seconds));
        Files.move(draft, folder.resolve(Stalls.SAFEPOINT));
      }
      case FULL_HEAP -> Files.createFile(folder.resolve(Stalls.FULL_HEAP));
      case RESTART_5, RESTART_40 -> {
        one.destroyForcibly();
        pass(ofSeconds(event == Event.RESTART_5 ? 5 : 40));
        start();
        awaitRestarted(ContainedShop.JOINED, ofMinutes(2));
      }
      case TERM -> {
        one.destroy();
        pass(ofSeconds(30));
        one.destroyForcibly();
      }
    }
    first().awaitEnd();
    awaitStart(ContainedShop.SERVICE, ofMinutes(1));
  }

  /** Returns the time from the event until the service or the job has started again. */
  Duration timeUntil(String word, Duration timeout) {
    return Duration.ofNanos(awaitStart(word, timeout) - eventNanos);
  }

  /** Returns the time from the join of the restarted container's node until this word. */
  Duration timeFromJoinUntil(String word, Duration timeout) {
    return Duration.ofNanos(
        awaitRestarted(word, timeout) - awaitRestarted(ContainedShop.JOINED, timeout));
  }

  /**
   * Returns how many lines the first container's service and run have written after the standby had
   * taken them over. The JVM is not asked, because it may be paused between its clock and its
   * write.
   */
  long lateLines() throws IOException {
    return lateLines(ContainedShop.SERVICE, ContainedShop.SERVICE)
        + lateLines(ContainedShop.RUN, ContainedShop.JOB);
  }

  private long lateLines(String work, String takeover) throws IOException {
    Long before = writtenBefore.get(takeover);
    return before == null ? 0 : times(first().outputAfter(before), work).count();
  }

  /** Returns how many lines with this word the first container has written. */
  long count(String word) throws IOException {
    return times(first().output(), word).count();
  }

  private long awaitStart(String word, Duration timeout) {
    return awaitTime(word, timeout, standbyLines);
  }

  private long awaitRestarted(String word, Duration timeout) {
    return awaitTime(word, timeout, Map.of());
  }

  private long awaitTime(String word, Duration timeout, Map<String, String> others) {
    return within(timeout)
        .alias(word + " comes again")
        .until(
            () -> {
              String restarted = containers.size() > 1 ? containers.get(1).output() : "";
              return times(restarted + others.getOrDefault(word, ""), word).min();
            },
            OptionalLong::isPresent)
        .orElseThrow();
  }

  private static LongStream times(String output, String word) {
    return output
        .lines()
        .filter(line -> line.matches(word + " \\d+"))
        .mapToLong(line -> Long.parseLong(line.substring(word.length() + 1)));
  }

  /** Returns the logs of the containers. */
  String logs() throws IOException {
    StringBuilder logs = new StringBuilder();
    for (Container container : containers) {
      logs.append(container.output().replaceAll("(?m)^[A-Z]+ \\d+\n", ""));
    }
    return logs.toString();
  }

  static ConditionFactory within(Duration timeout) {
    return await().dontCatchUncaughtExceptions().pollInterval(ofMillis(300)).atMost(timeout);
  }

  static void pass(Duration time) {
    within(time.plusMinutes(1)).pollDelay(time).until(() -> true);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    try {
      for (Container container : containers) {
        container.close();
      }
    } finally {
      if (standby != null) {
        standby.close();
      }
    }
  }
}
