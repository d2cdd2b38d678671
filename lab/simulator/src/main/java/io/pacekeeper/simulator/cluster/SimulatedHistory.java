package io.pacekeeper.simulator.cluster;

import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Everything that happened, checked against every invariant as it happens. */
public final class SimulatedHistory {
  private static final int KEPT = 80;

  private record Line(long nanos, Happening happening) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%10.4f  %s", nanos / 1e9, happening.describe());
    }
  }

  private final World world;
  private final List<Invariant> invariants = new ArrayList<>();
  private final List<Consumer<? super String>> listeners = new ArrayList<>();
  private final Deque<Line> last = new ArrayDeque<>();
  private long happenings;

  SimulatedHistory(World world) {
    this.world = world;
  }

  public void keep(Invariant invariant) {
    invariants.add(invariant);
  }

  /** Stops checking an invariant. */
  public void omit(Class<? extends Invariant> kind) {
    invariants.removeIf(kind::isInstance);
  }

  /** Has each line told as it happens; costly. */
  public void listen(Consumer<? super String> listener) {
    listeners.add(listener);
  }

  void happen(Happening happening) {
    happenings++;
    Line line = new Line(world.nanos(), happening);
    last.add(line);
    if (last.size() > KEPT) {
      last.remove();
    }
    if (!listeners.isEmpty()) {
      String text = line.toString();
      listeners.forEach(listener -> listener.accept(text));
    }
    for (Invariant invariant : invariants) {
      invariant.check(happening, world);
    }
  }

  /** Returns how much has happened. */
  public long happenings() {
    return happenings;
  }

  /** Returns the last lines. */
  public List<String> tail() {
    return last.stream().map(Line::toString).toList();
  }
}
