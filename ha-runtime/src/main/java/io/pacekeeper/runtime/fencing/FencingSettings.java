package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDevice;
import java.util.Map;

/**
 * The fencing devices of a node.
 *
 * @param definition the definitions of the devices, and the order in which they are tried for each
 *     node
 * @param devices the code of the devices, by id
 * @param threads how many devices are called at the same time
 */
public record FencingSettings(
    FencingDefinition definition, Map<String, FencingDevice> devices, int threads) {
  /** The default number of devices that are called at the same time: 16. */
  public static final int DEFAULT_THREADS = 16;

  public FencingSettings {
    devices = Map.copyOf(devices);
  }
}
