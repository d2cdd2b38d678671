package io.pacekeeper.api.fencing;

import java.time.Duration;
import java.util.Optional;

/**
 * Switches the hosts of nodes off.
 *
 * <p>As soon as {@link #off} or {@link #reboot} reports success, the cluster starts the node's
 * resources elsewhere. Report success only after you have <em>verified</em> that the host is off;
 * an accepted request is not enough. Return {@link FencingResult#unknown} if you cannot tell. The
 * cluster then tries again, or tries another device.
 *
 * <p>The cluster calls these methods, several at the same time if the definition's action limit
 * allows it. They must succeed if the host is already in the wanted state, because a new DC may
 * repeat a call. A method fails if it throws an exception. After its timeout the thread is
 * interrupted, the result is unknown, and a later return value is ignored. If hung calls ignore the
 * interrupt and occupy all of a node's {@code fencingThreads}, further calls fail at once.
 */
public interface FencingDevice {
  /**
   * Switches a host off, and returns when it is off.
   *
   * @throws Exception if the host could not be switched off
   */
  FencingResult off(FencingTarget target) throws Exception;

  /**
   * Switches a host off and on again. Returns once the host's power has been cut, without waiting
   * for the host to boot. Override this only if the device has a power cycle of its own.
   *
   * <p>If a device overrides {@link #on} but not this method, the cluster reboots a host by calling
   * {@link #off}, recording the node as dead, and then calling {@code on}. If the device overrides
   * neither {@code on} nor this method, the host is only switched off, and the status says so.
   *
   * <p>Register the device object itself and not a proxy such as Spring's, because the cluster
   * checks which methods are overridden, and a proxy overrides them all.
   *
   * @throws Exception if the host could not be switched off
   */
  default FencingResult reboot(FencingTarget target) throws Exception {
    return off(target);
  }

  /**
   * Switches a host on again after {@link #off}, to finish a reboot. The cluster never calls this
   * method unless you override it.
   *
   * <p>The cluster reboots a host with {@code off} and {@code on}, instead of {@link #reboot}, in
   * these cases:
   *
   * <ul>
   *   <li>The device does not override {@code reboot}.
   *   <li>Several devices must cut the power at the same time, as with redundant power supplies.
   *   <li>An earlier {@code reboot} has timed out, and {@link #splitsSlowReboot} returns true.
   * </ul>
   *
   * <p>So that no host is left without power, the cluster calls {@code on} even if {@code off} has
   * failed, or if the node no longer needs to be fenced. A failure of {@code on} causes a warning,
   * but does not make the fencing fail.
   *
   * @throws Exception if the host could not be switched on
   */
  default FencingResult on(FencingTarget target) throws Exception {
    return FencingResult.failed("this device cannot switch a host on");
  }

  /**
   * Returns whether the cluster calls {@link #off} and then {@link #on} once a {@link #reboot} for
   * the same loss has timed out. The death is then confirmed before the host has started. True for
   * a fence agent that has {@code on}; by default false.
   */
  default boolean splitsSlowReboot() {
    return false;
  }

  /**
   * Returns whether a host has power. Used only for reports. By default {@link PowerState#UNKNOWN}.
   *
   * @throws Exception if the device does not answer
   */
  default PowerState status(FencingTarget target) throws Exception {
    return PowerState.UNKNOWN;
  }

  /**
   * Checks whether the device itself works, so that a broken one is noticed before it is needed. By
   * default succeeds.
   *
   * @param timeout the timeout of this call
   * @throws Exception if the device does not work
   */
  default FencingResult monitor(Duration timeout) throws Exception {
    return FencingResult.succeeded();
  }

  /**
   * Returns whether each host has a device of its own, such as a management board. The cluster then
   * calls {@link #monitor(FencingTarget)} for the hosts that the definition names, one after the
   * other. By default false: one {@link #monitor(Duration)} checks everything.
   */
  default boolean monitorsEachHost() {
    return false;
  }

  /**
   * Checks whether this device works for a host, without changing anything there. By default calls
   * {@link #monitor(Duration)}.
   *
   * @throws Exception if the device does not work
   */
  default FencingResult monitor(FencingTarget target) throws Exception {
    return monitor(target.timeout());
  }

  /**
   * Returns the host that this device always switches, if the device ignores the target of a call.
   * The result is the host's address or outlet, or an empty text if there is none. A node refuses
   * such a device unless its definition names only one node, or gives this port to all its nodes.
   * By default returns nothing, which means that the device switches the target of each call.
   */
  default Optional<String> fixedHost() {
    return Optional.empty();
  }

  /**
   * Returns whether this device switches nothing, and only decides whether the other devices of its
   * level may switch. A level that has only such devices fails. By default false.
   */
  default boolean isHeuristic() {
    return false;
  }

  /**
   * Returns why this device can report success while the host runs on, as a sentence without a full
   * stop. The cluster still calls the device and believes it, but the log and {@code pk verify}
   * warn of it. Must return at once. By default returns nothing.
   */
  default Optional<String> whyUnreliable() {
    return Optional.empty();
  }
}
