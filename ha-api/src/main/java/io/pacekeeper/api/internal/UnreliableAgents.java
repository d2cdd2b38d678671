package io.pacekeeper.api.internal;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fence agents that report success although they have switched nothing. An agent's name
 * decides, because its metadata does not tell.
 */
public final class UnreliableAgents {
  private static final Map<String, String> REASONS =
      Map.of(
          "fence_sbd",
          "it only writes a message to a disk, and the daemon of SBD that must read the message usually ends with Corosync",
          "fence_crosslink",
          "it takes a host that answers no ping for switched off",
          "fence_evacuate",
          "it only moves the virtual machines of a host that OpenStack lists as down",
          "fence_rcd_serial",
          "it only sends a pulse to a serial port, even without a cable",
          "fence_aws_vpc_net",
          "it only changes the host's security groups, and does not wait for the power-off that onfence-poweroff adds",
          "fence_dummy",
          "it only writes a file");

  private static final Set<String> ONLY_WARNED = Set.of("fence_dummy", "fence_aws_vpc_net");

  private UnreliableAgents() {}

  /** Returns why an agent, such as {@code fence_sbd}, is unreliable, if that is known. */
  public static Optional<String> reason(String agent) {
    return Optional.ofNullable(REASONS.get(agent))
        .map(reason -> agent + " can report success while the host runs on, because " + reason);
  }

  /**
   * Returns why {@code pk} refuses to create a fencing device with this agent, or nothing if it
   * accepts the agent. {@code pk} refuses all unreliable agents except two, for which it only
   * warns:
   *
   * <ul>
   *   <li>{@code fence_dummy}, because test scripts use it and nobody mistakes it for a real
   *       device.
   *   <li>{@code fence_aws_vpc_net}, because a user may really want to cut a host off from the
   *       network.
   * </ul>
   */
  public static Optional<String> refusal(String agent) {
    return ONLY_WARNED.contains(agent) ? Optional.empty() : reason(agent);
  }
}
