package io.pacekeeper.lab.containers;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.lab.processes.Signals;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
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
 * A cluster of two nodes. The one in a container is the DC, and has the service and the job's run.
 * Its standby is in this JVM, so that many trials fit on a small machine.
 */
final class Trial implements AutoCloseable {
  enum Event {
    CRASH,
    /** Only the JVM is paused, until the service has started elsewhere. */
    PAUSE,
    /** All processes are killed, and the container starts again after 5 s. */
    RESTART_5,
    RESTART_40,
    /** Process 1 gets SIGTERM, and all are killed after 30 s. */
    TERM
  }

  /** The times from the event until the service and the job have started again. */
  record Result(Duration service, Duration job, boolean overlaps) {}

  private final String store;
  private final String cluster;
  private final List<String> command;
  private final Path folder;
  private final List<Container> containers = new CopyOnWriteArrayList<>();

  /** The standby's first line for each word. */
  private final Map<String, String> standbyLines = new ConcurrentHashMap<>();

  private @Nullable HaNode standby;
  private long eventNanos;

  Trial(String store, String cluster, List<String> command, Path folder) {
    this.store = store;
    this.cluster = cluster;
    this.command = command;
    this.folder = folder;
  }

  /** Starts both nodes, and returns what the status says of the one in the container. */
  NodeDetails prepare() throws IOException {
    Container first = start();
    within(ofMinutes(3))
        .failFast(first::hasEnded)
        .until(() -> times(first.output(), ContainedShop.RUN).findAny().isPresent());
    NodeBuilder<?> builder = ContainedShop.builder(store, cluster).node("two");
    builder.companion(Companion.OFF).shutdownHook(false);
    HaNode node =
        ContainedShop.join(
            builder, line -> standbyLines.putIfAbsent(line.substring(0, line.indexOf(' ')), line));
    standby = node;
    NodeDetails details =
        within(ofMinutes(2))
            .until(
                () -> node.status().nodes().get(0).details(),
                one -> !NodeDetails.COMPANION_STARTING.equals(one.unguarded()));
    assertThat(standbyLines).isEmpty();
    return details;
  }

  private Container start() throws IOException {
    Container container =
        new Container(
            command,
            "-Dstore=" + store + " -Dcluster=" + cluster,
            folder.resolve("output" + containers.size()));
    containers.add(container);
    return container;
  }

  Container first() {
    return containers.get(0);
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
      case PAUSE -> {
        assertThat(Signals.send("STOP", List.of(jvm))).isTrue();
        awaitStart(ContainedShop.SERVICE, ofMinutes(1));
        first().resume();
      }
      case RESTART_5, RESTART_40 -> {
        one.destroyForcibly();
        pass(ofSeconds(event == Event.RESTART_5 ? 5 : 40));
        Container next = start();
        within(ofMinutes(2)).until(() -> next.output().contains("one joined"));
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

  Result awaitJob(Duration timeout) throws IOException {
    long service = awaitStart(ContainedShop.SERVICE, timeout);
    long job = awaitStart(ContainedShop.JOB, timeout);
    String old = first().output();
    return new Result(
        Duration.ofNanos(service - eventNanos),
        Duration.ofNanos(job - eventNanos),
        times(old, ContainedShop.SERVICE).anyMatch(time -> time > service)
            || times(old, ContainedShop.RUN).anyMatch(time -> time > job));
  }

  private long awaitStart(String word, Duration timeout) {
    return within(timeout)
        .alias(word + " starts again")
        .until(
            () -> {
              String restarted = containers.size() > 1 ? containers.get(1).output() : "";
              return times(restarted + standbyLines.getOrDefault(word, ""), word).min();
            },
            OptionalLong::isPresent)
        .orElseThrow();
  }

  private static LongStream times(String output, String word) {
    return output
        .lines()
        .filter(line -> line.startsWith(word + " "))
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

  private static ConditionFactory within(Duration timeout) {
    return await().dontCatchUncaughtExceptions().pollInterval(ofMillis(300)).atMost(timeout);
  }

  private static void pass(Duration time) {
    within(time.plusMinutes(1)).pollDelay(time).until(() -> true);
  }

  @Override
  public void close() {
    if (standby != null) {
      standby.close();
    }
    containers.forEach(Container::close);
  }
}
