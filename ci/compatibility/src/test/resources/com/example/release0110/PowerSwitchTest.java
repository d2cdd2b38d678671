package com.example.release0110;

import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.testkit.FencingDeviceContract;
import java.time.Duration;

/** A fencing device of the application keeps the contract. */
class PowerSwitchTest extends FencingDeviceContract {
  private int switchedOff;
  private boolean silent;

  @Override
  protected FencingDevice newDevice() {
    return target -> {
      if (silent) {
        return FencingResult.unknown("the switch does not answer");
      }
      if (!target.port().equals("outlet1")) {
        return FencingResult.failed("there is no " + target.port());
      }
      switchedOff++;
      return FencingResult.succeeded();
    };
  }

  @Override
  protected FencingTarget target() {
    return new FencingTarget("node1", "outlet1", Duration.ofSeconds(5));
  }

  @Override
  protected FencingTarget unknownTarget() {
    return new FencingTarget("node9", "outlet9", Duration.ofSeconds(5));
  }

  @Override
  protected boolean isOff() {
    return switchedOff > 0;
  }

  @Override
  protected int timesSwitchedOff() {
    return switchedOff;
  }

  @Override
  protected void silence() {
    silent = true;
  }
}
