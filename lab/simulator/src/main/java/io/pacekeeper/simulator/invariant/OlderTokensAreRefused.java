package io.pacekeeper.simulator.invariant;

import java.util.Map;
import java.util.TreeMap;

/**
 * A database that checks fencing tokens accepts no write from an older activation after one from a
 * newer activation, not even in the moment between the resumption of a paused process and its halt.
 */
public final class OlderTokensAreRefused implements Invariant {
  private final Map<String, Happening.Accessed> newest = new TreeMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Accessed access && access.accepted()) {
      Happening.Accessed before = newest.put(access.resource(), access);
      if (before != null && before.token() > access.token()) {
        throw new InvariantViolation(
            OlderTokensAreRefused.class, access.describe() + ", but before: " + before.describe());
      }
    }
  }
}
