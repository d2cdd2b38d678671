package io.pacekeeper.cli.advice;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.testkit.junit.VirtualCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the manual's list for a blue-green deployment, with the commands that it prints. Both
 * releases have the job {@code bill}. Only the old one has {@code fax}, and only the new one has
 * {@code mail}.
 */
@Tag("slow")
class BlueGreenTest {
  private static final String OFF = "-";
  private static final String ON = "0 */5 * * * *";

  private final VirtualCluster virtual = new VirtualCluster(1);
  private final TestCluster cluster = virtual.cluster();
  private final Set<String> ran = ConcurrentHashMap.newKeySet();
  private final List<String> dueTimes = new CopyOnWriteArrayList<>();

  @AfterEach
  void noDueTimeHasRunTwice() {
    cluster.close();
    assertThat(dueTimes).doesNotHaveDuplicates();
  }

  private Consumer<NodeBuilder<?>> oldRelease() {
    return node ->
        node.application("shop", 1)
            .resource(job("old", "bill", ON).build())
            .resource(job("old", "fax", ON).build());
  }

  private Consumer<NodeBuilder<?>> newRelease(int version, String mail) {
    return node ->
        node.application("shop", version)
            .resource(job("new", "bill", ON).build())
            .resource(job("new", "mail", mail).build());
  }

  private static Consumer<NodeBuilder<?>> withService(String id) {
    return node -> node.resource(Resource.whileOpen(id, activation -> () -> {}).build());
  }

  private Job job(String release, String id, String schedule) {
    Job.Body body =
        run -> {
          ran.add(release + " " + id);
          dueTimes.add(id + " " + run.dueTime());
        };
    return Job.cron(id, schedule, ZoneOffset.UTC, body).makesUpForEarlier(true);
  }

  /** Returns the commands of a numbered step. */
  private static List<String> commands(int step) throws IOException {
    String text =
        Files.readString(Path.of("../docs/deployments.md"))
            .replaceFirst(
                "(?s).*## Blue-green deployments\n.*?\n" + step + "\\. (.*?)\n(\\d\\.|\n).*", "$1");
    return Pattern.compile("`pk (.*?)`").matcher(text).results().map(it -> it.group(1)).toList();
  }

  /** Runs the commands of a step, apart from those for a job that is empty. */
  private void follow(int step, String blue, String green, String removed, String returning)
      throws IOException {
    assertThat(commands(step)).isNotEmpty();
    for (String command : commands(step)) {
      String line =
          command
              .replace("BLUE", blue)
              .replace("GREEN", green)
              .replace("REMOVED", removed)
              .replace("PAUSED", returning);
      if (!line.endsWith(" ")) {
        run(line);
      }
    }
  }

  private void run(String line) {
    assertThat(virtual.pk(line.split(" ")).err()).as(line).isEmpty();
    cluster.advance(Duration.ofSeconds(3));
  }

  private String startBeside(Consumer<NodeBuilder<?>> release) throws IOException {
    String green = cluster.addNode(release);
    cluster.advance(Duration.ofSeconds(10));
    follow(2, "", green, "", "");
    return green;
  }

  private void switchOver(String blue, String green, String removed, String returning)
      throws IOException {
    follow(3, blue, green, removed, returning);
  }

  private void retire(String blue) throws IOException {
    cluster.node(blue).close();
    follow(4, blue, "", "", "");
  }

  private void assertHealthy(Duration time, String... runs) {
    ran.clear();
    cluster.advance(time);
    PkCall status = virtual.pk("status");
    assertThat(status.out()).contains("Health: healthy");
    assertThat(ran).containsExactlyInAnyOrder(runs);
  }

  private void switchToTheNewRelease(int version) throws IOException {
    cluster.start(oldRelease());
    cluster.advance(ofMinutes(2));

    startBeside(newRelease(version, OFF));
    assertHealthy(ofHours(1), "old bill", "old fax");

    switchOver("node1", "node2", "fax", "");
    assertHealthy(ofMinutes(10), "new bill");
  }

  private void finish(int version) throws IOException {
    retire("node1");
    assertHealthy(ofMinutes(10), "new bill");

    cluster.node("node2").close();
    cluster.restart("node2", newRelease(version, ON));
    assertHealthy(ofMinutes(10), "new bill", "new mail");
    assertThat(virtual.pk("resource", "status").out()).doesNotContain("fax");
  }

  @ParameterizedTest(name = "to version {0}")
  @ValueSource(ints = {1, 2})
  void aRollbackWhileBlueRunsBringsTheRemovedJobBack(int version) throws IOException {
    switchToTheNewRelease(version);

    switchOver("node2", "node1", "", "fax");
    assertHealthy(ofMinutes(10), "old bill", "old fax");

    retire("node2");
    assertHealthy(ofMinutes(10), "old bill", "old fax");
  }

  @ParameterizedTest(name = "to version {0}, and back with the old name: {1}")
  @CsvSource({"1, false", "1, true", "2, false", "2, true"})
  void aRollbackAfterTheLastStepIsAnotherDeployment(int version, boolean sameName)
      throws IOException {
    switchToTheNewRelease(version);
    finish(version);

    String back = sameName ? "node1" : "node3";
    if (sameName) {
      cluster.restart(back, oldRelease());
      follow(2, "", back, "", "");
    } else {
      startBeside(oldRelease());
    }
    ran.clear();
    cluster.advance(ofHours(1));
    assertThat(ran).containsExactlyInAnyOrder("new bill", "new mail");

    switchOver("node2", back, "mail", "fax");
    assertHealthy(ofMinutes(10), "old bill", "old fax");

    retire("node2");
    assertHealthy(ofMinutes(10), "old bill", "old fax");
  }

  @ParameterizedTest(name = "to version {0}")
  @ValueSource(ints = {1, 2})
  void aServiceIsDisabledWhileOnlyNodesInStandbyHaveIt(int version) throws IOException {
    cluster.start(oldRelease().andThen(withService("pool")));
    cluster.advance(ofMinutes(2));

    startBeside(newRelease(version, OFF).andThen(withService("search")));
    run("resource disable search");
    assertHealthy(ofHours(1), "old bill", "old fax");

    run("resource disable pool");
    switchOver("node1", "node2", "fax", "");
    run("resource enable search");
    assertHealthy(ofMinutes(10), "new bill");

    retire("node1");
    assertHealthy(ofMinutes(10), "new bill");
    assertThat(cluster.activeOn("search")).containsExactly("node2");
  }

  @Test
  void theListHasNoCommandThatThisTestLeavesOut() throws IOException {
    assertThat(commands(1)).isEmpty();
    assertThat(commands(5)).isEmpty();
  }
}
