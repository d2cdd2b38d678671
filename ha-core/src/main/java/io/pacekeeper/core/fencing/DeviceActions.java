package io.pacekeeper.core.fencing;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingTarget;
import java.util.Map;

/**
 * The optional actions that a fencing device implements besides {@code off}. A node must know them
 * before it calls the device, because the duration that it announces for the fencing has to include
 * a later {@code on}.
 *
 * @param reboot whether the device implements its own reboot
 * @param on whether the device can switch a host on
 */
public record DeviceActions(boolean reboot, boolean on) {
  /**
   * Both optional actions. Assumed for a fence agent or a script, which decides by itself what a
   * reboot does.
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
