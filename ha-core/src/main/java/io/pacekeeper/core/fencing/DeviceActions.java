package io.pacekeeper.core.fencing;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingTarget;
import java.util.Map;

/**
 * The actions that the code of a fencing device has besides {@code off}. The caller must know them
 * before its first call, because its mark has to cover an {@code on}.
 *
 * @param reboot whether the device has a reboot of its own
 * @param on whether the device can switch a host on
 */
public record DeviceActions(boolean reboot, boolean on) {
  /** The actions of a fence agent or a script, which decides by itself what a reboot does. */
  public static final DeviceActions ALL = new DeviceActions(true, true);

  /** Returns the actions that each of these devices overrides, by id. */
  public static Map<String, DeviceActions> of(Map<String, FencingDevice> devices) {
    return ImmutableMap.copyOf(Maps.transformValues(devices, DeviceActions::of));
  }

  private static DeviceActions of(FencingDevice device) {
    return new DeviceActions(overrides(device, "reboot"), overrides(device, "on"));
  }

  private static boolean overrides(FencingDevice device, String action) {
    try {
      Class<?> owner = device.getClass().getMethod(action, FencingTarget.class).getDeclaringClass();
      return owner != FencingDevice.class;
    } catch (NoSuchMethodException hiddenFromReflection) {
      return true;
    }
  }

  /** Returns whether each reboot is an {@code off} and an {@code on}. */
  boolean needsSplit() {
    return on && !reboot;
  }
}
