package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.Operation;
import java.util.HashSet;
import java.util.Set;

/**
 * Each order to start or promote is carried out at most once, however often it is read; for clones
 * and promotions, at most once on each node. With {@code promoted-max}, one order may promote on
 * several.
 */
public final class OrdersRunOnce implements Invariant {
  private record Begun(Operation operation, String resource, long token, String where) {}

  private final Set<Begun> begun = new HashSet<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.OperationBegan began
        && (began.operation() == Operation.START || began.operation() == Operation.PROMOTE)
        && !begun.add(
            new Begun(
                began.operation(),
                began.resource(),
                began.token(),
                began.exclusive() && began.operation() == Operation.START
                    ? ""
                    : world.nodeOf(began.process())))) {
      throw new InvariantViolation(
          OrdersRunOnce.class,
          began.process()
              + " begins once more the "
              + began.operation()
              + " of "
              + began.resource()
              + " with token "
              + began.token());
    }
  }
}
