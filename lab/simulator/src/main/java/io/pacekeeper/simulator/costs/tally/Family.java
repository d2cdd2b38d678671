package io.pacekeeper.simulator.costs.tally;

import java.util.Locale;

/** The things that an incident can cost, the gravest first. */
public enum Family {
  /** A service, shard, primary or run is active twice. */
  OVERLAPS,
  /** A step of the play has thrown. */
  ERRORS,
  /** A JVM was halted. */
  HALTS,
  /** The fencing device was called. */
  DEVICE,
  /** A copy was promoted, although a copy with more entries was no sicker. */
  BEHIND,
  /** A job has done the work of a due time again. */
  TWICE,
  /** A second in which a service, or what it needs, did not work. */
  IDLE,
  /** No run has done the work of a due time. */
  MISSED,
  /** A copy was promoted on another node than the last primary. */
  FAILOVERS,
  /** A run was cut short. */
  INTERRUPTED,
  /** A service was stopped on a usable node, without a fault of its own or of what it needs. */
  STOPS;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
