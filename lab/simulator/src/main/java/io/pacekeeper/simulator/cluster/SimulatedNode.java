package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.Companion;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.time.SkewedClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One node: a host with its clock, and whatever process it runs now. */
public final class SimulatedNode {
  private static final int KEPT_PROOFS = 3;

  private final SimulatedCluster cluster;
  private final String name;
  private final SkewedClock clock;
  private final List<SimulatedProcess> twins = new ArrayList<>();
  private @Nullable SimulatedProcess process;

  /** The last processes since the host has started, whose ends the next one can prove. */
  private final Deque<SimulatedProcess> sinceBoot = new ArrayDeque<>();

  private int processes;
  private int heap;

  SimulatedNode(SimulatedCluster cluster, String name, SkewedClock clock) {
    this.cluster = cluster;
    this.name = name;
    this.clock = clock;
  }

  public String name() {
    return name;
  }

  public SkewedClock clock() {
    return clock;
  }

  /** Returns the process that runs, or null. */
  public @Nullable SimulatedProcess process() {
    SimulatedProcess current = process;
    return current != null && current.isAlive() ? current : null;
  }

  /** Has the heap of whatever process runs be so full, in percent. */
  public void heap(int percent) {
    heap = percent;
  }

  Input.Measured measure() {
    return new Input.Measured(heap, 0);
  }

  /** Starts a process, unless one runs. A host without power starts it when it has power again. */
  public void start() {
    if (!cluster.power().isOn(name)) {
      cluster.power().atBoot(name, this::start);
    } else if (process() == null) {
      SimulatedProcess next = cluster.newProcess(this, ++processes);
      process = next;
      start(next);
    }
  }

  private void start(SimulatedProcess next) {
    if (cluster.options().companion() != Companion.OFF) {
      Set<String> ended =
          sinceBoot.stream()
              .filter(one -> !one.isAlive())
              .map(SimulatedProcess::id)
              .collect(Collectors.toSet());
      if (!ended.isEmpty()) {
        next.loop().post(new Input.ProcessesEnded(ended));
      }
      sinceBoot.add(next);
      if (sinceBoot.size() > KEPT_PROOFS) {
        sinceBoot.remove();
      }
    }
    next.start();
  }

  void poweredOff() {
    sinceBoot.clear();
  }

  /** Starts a second process with the same name, by mistake. */
  public void startTwin() {
    if (!cluster.power().isOn(name)) {
      return;
    }
    SimulatedProcess twin = cluster.newProcess(this, ++processes);
    twins.add(twin);
    cluster.happen(new Happening.Fault("a second process of " + name));
    start(twin);
  }

  public void endTwins() {
    twins.forEach(twin -> twin.end("it was started by mistake"));
    twins.clear();
  }

  public void kill() {
    SimulatedProcess current = process();
    if (current != null) {
      current.end("killed");
    }
  }

  public void leave() {
    SimulatedProcess current = process();
    if (current != null) {
      current.post(new Input.LeaveRequested("an administrator asked for it"));
    }
  }

  public void pause(long nanos, boolean connectionLost) {
    SimulatedProcess current = process();
    if (current != null && !current.isPaused()) {
      current.pause();
      cluster.queue().after(nanos, () -> current.resume(connectionLost));
    }
  }
}
