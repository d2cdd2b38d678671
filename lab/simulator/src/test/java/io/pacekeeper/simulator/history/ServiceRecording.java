package io.pacekeeper.simulator.history;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.ServiceTimeline;
import io.pacekeeper.core.status.ServiceTimeline.Span;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedMachine;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.invariant.Happening;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records ten times a second which simulated services run, and compares a time line with that. It
 * keeps the wall clocks within 100 ms of the true time, as NTP would.
 */
final class ServiceRecording {
  private static final Duration STEP = Duration.ofMillis(100);

  /** How far a bar or stripe may be off: a report waits up to 1 s, and clocks differ. */
  private static final int TOLERATED_STEPS = 12;

  private record Place(String node, String resource) {}

  /**
   * What ran at one moment.
   *
   * @param running what had started and had not begun to stop
   * @param serving the part of it that had not failed and was not frozen
   */
  private record Sample(Instant at, Set<Place> running, Set<String> serving) {}

  /**
   * The result of a comparison.
   *
   * @param drawn for how many samples of a resource there is a bar or a stripe
   * @param blank for how many there is neither, after the resource has first run
   */
  record Verdict(List<String> mistakes, int drawn, int blank) {}

  private final SimulatedCluster cluster;
  private final List<Sample> samples = new ArrayList<>();
  private final Set<String> resources = new TreeSet<>();

  /** The process of each Java service that runs. */
  private final Map<Place, String> running = new HashMap<>();

  /** What has started, and has neither failed nor been told to stop since. */
  private final Set<Place> sound = new HashSet<>();

  /** What has started since the last sample, perhaps after a gap that no sample has seen. */
  private final Set<String> interrupted = new HashSet<>();

  ServiceRecording(SimulatedCluster cluster) {
    this.cluster = cluster;
    cluster.history().keep((happening, world) -> note(happening));
    sample();
  }

  private void note(Happening happening) {
    if (happening instanceof Happening.OperationEnded ended
        && ended.operation() == Operation.START
        && ended.failure() == null) {
      running.put(place(ended.process(), ended.resource()), ended.process());
    } else if (happening instanceof Happening.Called called
        && called.operation().operation() == Operation.STOP) {
      running.remove(place(called.process(), called.operation().resource()));
      sound.remove(place(called.process(), called.operation().resource()));
    } else if (happening instanceof Happening.ProcessEnded ended) {
      running.values().removeIf(ended.process()::equals);
    } else if (happening instanceof Happening.Told told) {
      if (told.event() instanceof ClusterEvent.ResourceStarted started) {
        sound.add(place(told.process(), started.resource()));
        interrupted.add(started.resource());
      } else if (told.event() instanceof ClusterEvent.OperationFailed failed) {
        sound.remove(place(told.process(), failed.resource()));
      }
    } else if (happening instanceof Happening.Fault fault) {
      sound.removeIf(one -> fault.what().equals(one.resource() + " is released on " + one.node()));
      // The fault may be a jump of a clock.
      cluster.queue().after(0, this::setClocks);
    }
  }

  private Place place(String process, String resource) {
    return new Place(cluster.nodeOf(process), resource);
  }

  private void setClocks() {
    int index = 0;
    for (SimulatedNode node : cluster.nodes()) {
      Instant wanted = cluster.wall().plusMillis(100L * (index++ % 3 - 1));
      node.clock().jump(Duration.between(node.clock().now().wall(), wanted).toNanos());
    }
  }

  private void sample() {
    setClocks();
    Set<Place> all = new HashSet<>(running.keySet());
    Set<Place> awake = new HashSet<>(all);
    awake.removeIf(one -> !cluster.canAct(running.getOrDefault(one, "")));
    for (var address : cluster.hosts().definitions()) {
      for (SimulatedMachine host : cluster.hosts().hosts(address.id())) {
        all.add(new Place(host.node, address.id()));
        awake.add(new Place(host.node, address.id()));
      }
    }
    Set<String> serving = new HashSet<>();
    awake.stream().filter(sound::contains).forEach(one -> serving.add(one.resource()));
    serving.removeAll(interrupted);
    interrupted.clear();
    all.forEach(one -> resources.add(one.resource()));
    samples.add(new Sample(cluster.wall(), all, serving));
    cluster.queue().after(STEP.toNanos(), this::sample);
  }

  ClusterView view() {
    return ClusterView.of(cluster.store().log().documents().values(), cluster.wall());
  }

  ServiceTimeline timeline() {
    return new ServiceTimeline(view());
  }

  /** Compares the time line of the stored documents with what ran. */
  Verdict compare() {
    ServiceTimeline timeline = timeline();
    Map<Span, String> mistakes = new HashMap<>();
    int drawn = 0;
    int blank = 0;
    for (String resource : resources) {
      List<Span> spans = timeline.of(resource);
      boolean hasRun = false;
      for (int i = 0; i < samples.size(); i++) {
        Instant at = samples.get(i).at();
        hasRun |= samples.get(i).serving().contains(resource);
        if (at.isBefore(timeline.beginning())) {
          continue;
        }
        List<Span> here = spans.stream().filter(span -> covers(span, at)).toList();
        drawn += here.isEmpty() ? 0 : 1;
        blank += here.isEmpty() && hasRun ? 1 : 0;
        for (Span span : here) {
          String mistake = mistake(resource, span.node(), i);
          if (mistake != null) {
            mistakes.putIfAbsent(span, mistake + " at " + at + ": " + span);
          }
        }
      }
    }
    return new Verdict(mistakes.values().stream().sorted().toList(), drawn, blank);
  }

  static boolean covers(Span span, Instant at) {
    return !at.isBefore(span.from()) && (span.until() == null || at.isBefore(span.until()));
  }

  private @Nullable String mistake(String resource, @Nullable String node, int index) {
    if (node == null) {
      return holdsAround(index, sample -> sample.serving().contains(resource))
          ? "a stripe, but " + resource + " ran"
          : null;
    }
    Place place = new Place(node, resource);
    return holdsAround(index, sample -> !sample.running().contains(place))
        ? "a bar, but " + resource + " did not run"
        : null;
  }

  private boolean holdsAround(int index, Predicate<Sample> fact) {
    int from = Math.max(0, index - TOLERATED_STEPS);
    int to = Math.min(samples.size(), index + TOLERATED_STEPS + 1);
    return fact.test(samples.get(index)) && samples.subList(from, to).stream().allMatch(fact);
  }
}
