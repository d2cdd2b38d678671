package io.pacekeeper.core.fencing;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingTarget;
import java.util.Map;

/**
 * The optional actions that a fencing device implements besides {@code off}. A node needs to know
 * them before it calls the device, because it first announces how long the fencing may take. A
 * reboot that is done as {@code off} and then {@code on} takes two calls instead of one.
 *
 * @param reboot whether the device implements its own reboot
 * @param on whether the device can switch a host on
 */
public record DeviceActions(boolean reboot, boolean on) {
  /**
   * A device that supports both {@code reboot} and {@code on}. This is assumed for a fence agent or
   * a script, which decides by itself what a reboot does.
   */
  public static final DeviceActions ALL = new DeviceActions(true, true);

  /**
   * Returns which optional methods of {@link FencingDevice} each device overrides, by device id.
   */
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

  /** Returns whether a reboot must always be done as {@code off} followed by {@code on}. */
  boolean needsSplit() {
    return on && !reboot;
  }
}
