package io.pacekeeper.simulator.costs.draw;

import java.util.Locale;

/** What goes wrong in an incident. */
public enum Cause {
  /** The service breaks, and its checks fail. */
  CHECK,
  /** The service breaks, and its starts fail. */
  START,
  /** The checks of the service hang. */
  HANG,
  /** The checks of the service hang, and ignore their interrupt. */
  DEAF_HANG,
  /** The runs of the job throw. */
  RUN,
  CRASH,
  LOST_HOST,
  SHUTDOWN,
  /** A node loses the network. */
  CUT,
  /** All nodes lose the store. */
  OUTAGE,
  STANDBY,
  /** One node after the other restarts. */
  ROLLOUT;

  /** Returns whether the cause lies in a service, and not in a node. */
  public boolean isOfService() {
    return this == CHECK || this == START || this == RUN || isHang();
  }

  public boolean isHang() {
    return this == HANG || this == DEAF_HANG;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
