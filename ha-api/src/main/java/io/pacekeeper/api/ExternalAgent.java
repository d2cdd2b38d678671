package io.pacekeeper.api;

import java.util.SortedMap;

/**
 * An agent that is installed on the host, such as an OCF resource agent or a systemd unit. A
 * service that it starts outlives the JVM. The module {@code ha-agents} has the implementations.
 */
public interface ExternalAgent {
  /** Returns the full name, such as {@code ocf:heartbeat:IPaddr2}. */
  String name();

  /**
   * Returns the parameters, by name.
   *
   * @throws IllegalArgumentException if a required one is missing
   */
  SortedMap<String, String> parameters();
}
