package io.pacekeeper.cli.advice;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.cli.status.StatusCommand;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A pause outlives its resource, and the status objects if the resource returns under it. */
class ForgottenPauseTest extends AdviceFixture {
  private final List<String> runs = new CopyOnWriteArrayList<>();

  private Consumer<NodeBuilder<?>> withJob(String id) {
    Job.Body body = run -> runs.add(id + " " + run.dueTime());
    return node ->
        node.resource(Job.cron(id, "@daily", ZoneOffset.UTC, body).makesUpForEarlier(true).build());
  }

  private Consumer<NodeBuilder<?>> withService(String id) {
    return node -> node.resource(service(id).build());
  }

  private Consumer<NodeBuilder<?>> withGroup(String name) {
    return node ->
        node.resource(service("ledger").group(name, 1).build())
            .resource(service("mail").group(name, 2).build());
  }

  private void run(Consumer<NodeBuilder<?>> release) {
    cluster.start(release);
    settle();
  }

  private void deploy(Consumer<NodeBuilder<?>> release) {
    cluster.rollOut(release);
    cluster.advance(ofMinutes(1));
  }

  private void renameTheJob() {
    run(withJob("report"));
    done("job pause report --wait --owner ann --reason renamed");
    deploy(withJob("summary"));
  }

  private void rollTheJobBack() {
    done("job pause summary --wait");
    deploy(withJob("report"));
  }

  private void renameTheGroupAndRollBack() {
    run(withGroup("books"));
    done("resource disable books --wait --owner ann");
    deploy(withGroup("accounts"));
    deploy(withGroup("books"));
  }

  private ClusterStatus ofNode() {
    return cluster.node("node2").status();
  }

  @Test
  void aJobThatReturnsStaysPausedAndTheStatusSaysWhoPausedIt() {
    renameTheJob();
    cluster.advanceToNextRun("summary");
    rollTheJobBack();
    cluster.advance(ofHours(1));

    assertThat(runs).containsExactly("summary 2026-01-02T00:00:00Z");
    assertThat(virtual.pk("status").status()).isEqualTo(StatusCommand.DEGRADED);
    assertThat(status())
        .startsWith("report is back after a deployment, but is still paused by ann");
    assertThat(ofNode().health()).isEqualTo(Health.DEGRADED);

    follow("pk job resume", status());
    assertThat(runs)
        .as("it catches up what the other id has done")
        .containsExactly("summary 2026-01-02T00:00:00Z", "report 2026-01-02T00:00:00Z");
  }

  @Test
  void pausingItAgainEndsTheWarningUntilItsNextReturn() {
    renameTheJob();
    rollTheJobBack();

    follow("pk job pause", status(), "--owner", "ann");
    assertThat(status()).contains("Health: healthy", "ann (renamed)");

    deploy(withJob("summary"));
    deploy(withJob("report"));
    follow("pk job resume", status());
  }

  @Test
  void thePauseOfAnotherOwnerEndsTheWarningForAsLongAsItLasts() {
    renameTheJob();
    rollTheJobBack();

    follow("pk job pause", status(), "--for", "10m");
    assertThat(status()).contains("Health: healthy");

    cluster.advance(ofMinutes(11));
    follow("pk job resume", status());
  }

  @Test
  void pkShowsAndEndsThePauseOfADroppedJob() {
    renameTheJob();

    assertThat(status())
        .contains("Health: healthy", "Dropped Resources:\n  * report: disabled by ann (renamed)\n");
    assertThat(done("job list")).contains("report: dropped, and still paused by ann\n");
    assertThat(ofNode().droppedClaims()).containsOnlyKeys("report");
    assertThat(said("job resume report")).contains("requested by ann");
    assertThat(said("job resume reprot")).contains("unknown resource reprot");

    done("job resume report --owner ann");
    assertThat(status() + done("job list")).doesNotContain("report");
    rollTheJobBack();
    cluster.awaitActive("report");
  }

  @Test
  void aPauseThatEndsWhileItsJobIsDroppedLeavesNothing() {
    run(withJob("report"));
    done("job pause report --for 10m");
    deploy(withJob("summary"));
    cluster.advance(ofMinutes(10));

    assertThat(ofNode().droppedClaims()).isEmpty();
    deploy(withJob("report"));
    cluster.awaitActive("report");
  }

  @Test
  void restartsAndDeploymentsThatKeepAPausedJobAreNoReturn() {
    run(withJob("report"));
    done("job pause report");

    deploy(withJob("report").andThen(withService("ledger")));
    cluster.nodes().forEach(cluster::crash);
    cluster.nodes().forEach(cluster::restart);
    cluster.advance(ofMinutes(2));
    cluster.rollOutWithNewNames(withJob("report"));
    cluster.advance(ofMinutes(2));

    assertThat(done("job list")).contains("report: paused");
  }

  @Test
  void oneCommandEnablesAServiceThatSeveralHadDisabled() {
    run(withService("ledger"));
    done("resource disable ledger --owner ann");
    done("resource disable ledger --owner bob --wait");
    deploy(withService("journal"));
    assertThat(done("job list")).doesNotContain("ledger");
    deploy(withService("ledger"));

    assertThat(status()).contains("is still disabled by ann and bob");
    follow("pk resource enable", status());
    cluster.awaitActive("ledger");
  }

  @Test
  void aGroupThatReturnsHasOneWarning() {
    renameTheGroupAndRollBack();

    assertThat(ofNode().warnings()).singleElement().asString().startsWith("books is back");
    follow("pk resource enable", status());
    cluster.awaitActive("mail");
  }

  @Test
  void disablingOneMemberAgainLeavesTheWarningOfTheOther() {
    renameTheGroupAndRollBack();

    done("resource disable mail");

    assertThat(ofNode().warnings()).singleElement().asString().startsWith("ledger is back");
    follow("pk resource disable", status());
  }
}
