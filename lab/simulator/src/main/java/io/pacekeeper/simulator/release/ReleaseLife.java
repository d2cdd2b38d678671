package io.pacekeeper.simulator.release;

import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.simulator.cluster.Patience;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.NobodyIsFencedWithoutCause;
import io.pacekeeper.simulator.release.Step.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes a cluster through the steps of a life, under the eyes of the three judges. */
final class ReleaseLife {
  /** Longer than a release without a running node holds anything down. */
  private static final Duration SETTLES = Duration.ofSeconds(35);

  private static final Duration CUT_OFF = Duration.ofSeconds(40);
  private static final Duration LOOK = Duration.ofSeconds(5);

  /** How likely an operation is to take up to four seconds. */
  private static final double SLOW = 0.5;

  private final Stage stage;
  private final SimulatedCluster cluster;
  private final Fleet fleet = new Fleet();
  private final FreshClusters fresh = new FreshClusters(fleet);
  private final MixedJudge mixed = new MixedJudge(fleet, fresh);
  private final List<String> story = new ArrayList<>();
  private @Nullable String cutOff;
  private Duration reconnects = Duration.ZERO;

  ReleaseLife(long seed) {
    stage = new Stage(seed);
    cluster = stage.cluster;
    cluster.history().keep(new KindJudge(fleet, stage.observed));
    cluster.history().keep(stage.observed);
    cluster.history().keep(new NobodyIsFencedWithoutCause());
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  /** Throws an {@link AssertionError} that begins with the name of the judge who objects. */
  void live(List<Step> steps) {
    for (Step step : steps) {
      cluster.behaviour().misbehave(0, 0, SLOW);
      if (step instanceof Step.Pass pass) {
        cluster.runFor(pass.time());
      } else if (step instanceof Step.Start start) {
        tell(step);
        start(start.node());
      } else if (step instanceof Step.End end) {
        end(end);
      } else if (step instanceof Step.CutOff cut) {
        cutOff(cut);
      } else {
        judge((Check) step);
      }
    }
  }

  private void start(Node node) {
    boolean isFirst = fleet.shipped().isEmpty();
    fleet.started(node);
    mixed.forgetWhatWasServed();
    stage.start(node);
    stage.awaitJoin(node);
    if (isFirst) {
      stage.grantTickets();
    }
  }

  private void end(Step.End end) {
    String node = end.node();
    if (node.equals(cutOff)) {
      awaitReconnection();
    }
    tell(end);
    if (end.how() != Step.Ending.LEAVES) {
      cluster.happen(new Happening.Fault(end.toString()));
    }
    switch (end.how()) {
      case LEAVES -> cluster.node(node).leave();
      case IS_KILLED -> cluster.node(node).kill();
      case LOSES_HOST -> cluster.powerOff(node, "accident");
    }
    stage.await(node + " does not end", () -> cluster.node(node).process() == null);
    fleet.ended(node);
  }

  private void cutOff(Step.CutOff cut) {
    awaitReconnection();
    SimulatedProcess process = cluster.node(cut.node()).process();
    if (process != null) {
      tell(cut);
      cluster.happen(new Happening.Fault(cut.toString()));
      process.layer().breakConnection(0, 0, LOOK.toNanos(), CUT_OFF.toNanos());
      cutOff = cut.node();
      reconnects = now().plus(CUT_OFF);
    }
  }

  /** A node that was cut off may have been halted, and then its supervisor starts it again. */
  private void awaitReconnection() {
    String node = cutOff;
    cutOff = null;
    if (node != null) {
      stage.await(node + " stays cut off", () -> now().compareTo(reconnects) >= 0);
      if (cluster.node(node).process() == null) {
        tell(node + " was halted, and starts again");
        start(fleet.node(node));
      }
    }
  }

  private void judge(Check check) {
    awaitReconnection();
    tell(check);
    Patience patience = new Patience(cluster, Stage.PATIENCE);
    cluster.runFor(SETTLES.minus(Monitors.LONGEST));
    cluster.behaviour().behave(); // Slow monitors would blur their intervals.
    cluster.runFor(Monitors.LONGEST);
    for (String wrong = verdict(check); wrong != null; wrong = verdict(check)) {
      if (patience.isOver()) {
        throw new AssertionError((check == Check.SETTLE ? "Mixed: " : "Rest: ") + wrong);
      }
      cluster.runFor(LOOK);
    }
    mixed.noteWhatIsServed(stage.observed.active());
  }

  private @Nullable String verdict(Check check) {
    for (Node node : fleet.nodes()) {
      if (cluster.node(node.name()).process() == null) {
        throw new AssertionError("Stuck: " + node + " has ended by itself");
      }
    }
    if (!stage.isQuietFor(Monitors.LONGEST)) {
      return "services are still started and stopped";
    }
    Outcome actual = stage.outcome();
    if (check == Check.REST && applyRemedies(actual)) {
      return "the status still names nodes to delete";
    }
    String wrong =
        check == Check.SETTLE ? mixed.verdict(actual) : new RestJudge(fleet, fresh).verdict(actual);
    return wrong != null ? wrong : Monitors.verdict(actual, cluster.nanos());
  }

  /** Deletes the nodes that are gone if the status says so, and returns whether there were any. */
  private boolean applyRemedies(Outcome actual) {
    List<String> named =
        actual.status().nodes().stream()
            .filter(node -> node.membership() == Membership.OFFLINE && !fleet.runs(node.name()))
            .map(NodeStatus::name)
            .filter(node ->
                Pattern.compile("pk cluster node delete " + node + "\\b")
                    .matcher(actual.said())
                    .find())
            .toList();
    for (String node : named) {
      tell("pk cluster node delete " + node);
      stage.delete(node);
    }
    return !named.isEmpty();
  }

  private void tell(Object what) {
    story.add(String.format(Locale.ROOT, "%7.1f s  %s", now().toMillis() / 1000.0, what));
  }

  Duration now() {
    return Duration.ofNanos(cluster.nanos());
  }

  /** Returns what each release declares, what happened when, and how things stand. */
  String story() {
    Outcome last = stage.outcome();
    return Stream.of(
            fleet.shipped().stream().map(Release::describe),
            story.stream(),
            Stream.of("active: " + last.active(), "status: " + last.said()))
        .flatMap(lines -> lines)
        .collect(Collectors.joining("\n"));
  }
}
