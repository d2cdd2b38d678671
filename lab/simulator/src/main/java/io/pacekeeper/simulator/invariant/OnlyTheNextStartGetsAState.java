package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** A state is never older than the last activation of its resource, whose work it would undo. */
public final class OnlyTheNextStartGetsAState implements Invariant {
  private final Map<String, NavigableSet<Long>> starts = new HashMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.OperationBegan began
        && began.operation() == Operation.START) {
      starts.computeIfAbsent(began.resource(), id -> new TreeSet<>()).add(began.token());
    } else if (happening instanceof Happening.StateReceived received) {
      Long last = starts.getOrDefault(received.resource(), new TreeSet<>()).lower(received.token());
      if (last == null || last != received.origin()) {
        throw new InvariantViolation(
            OnlyTheNextStartGetsAState.class,
            received.describe() + ", but its last start had token " + last);
      }
    }
  }
}
