package io.pacekeeper.simulator.invariant;

import java.util.Map;
import java.util.TreeMap;

/**
 * Each start or promotion of a resource gets a larger fencing token than all earlier ones.
 * Resources that may run several times at once have no tokens.
 */
public final class TokensGrow implements Invariant {
  private final Map<String, Long> largest = new TreeMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.OperationBegan began && began.grantsExclusively()) {
      Long before = largest.put(began.resource(), began.token());
      if (before != null && before >= began.token()) {
        throw new InvariantViolation(
            TokensGrow.class,
            began.process()
                + " starts "
                + began.resource()
                + " with token "
                + began.token()
                + ", but it had "
                + before
                + " before");
      }
    }
  }
}
