package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.fencing.FencingCall;
import java.util.List;
import java.util.function.Consumer;

/** Calls fencing devices, without blocking the loop. */
public interface Fencer {
  /**
   * Calls a device if the node's lease still allows it, and posts one {@link Input.Fenced} with the
   * result, which is unknown after a timeout. Returns immediately.
   */
  void fence(FencingCall call, Consumer<? super Input> mailbox);

  /** Interrupts a call if it has no result yet. */
  void interrupt(FencingCall call);

  /** Sets the devices that administrators have made. A fencer without fence agents ignores them. */
  default void use(List<FencingDeviceDefinition> devices) {}
}
