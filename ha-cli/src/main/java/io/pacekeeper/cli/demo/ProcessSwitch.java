package io.pacekeeper.cli.demo;

import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The fencing device of the demonstration. A node's JVM and its companion stand for a host. */
final class ProcessSwitch implements FencingDevice {
  static final String ID = "switch";

  /** The only node that has the device, so that the other steps show a cluster without one. */
  static final String NODE = "node4";

  private final Path folder;

  ProcessSwitch(Path folder) {
    this.folder = folder;
  }

  /** Tells the switches of all nodes that this JVM is that node. */
  void plugIn(String node) throws IOException {
    Files.writeString(outlet(node), Long.toString(ProcessHandle.current().pid()));
  }

  @Override
  public FencingResult off(FencingTarget target) throws IOException, InterruptedException {
    long pid = Long.parseLong(Files.readString(outlet(target.node())));
    // A process of another parent has only inherited the id.
    ProcessHandle jvm =
        ProcessHandle.of(pid)
            .filter(found -> found.parent().equals(ProcessHandle.current().parent()))
            .orElse(null);
    if (jvm != null) {
      jvm.descendants().forEach(ProcessHandle::destroyForcibly);
      jvm.destroyForcibly();
      while (jvm.isAlive()) {
        Thread.sleep(10); // The cluster interrupts a call at its timeout.
      }
    }
    return FencingResult.succeeded();
  }

  private Path outlet(String node) {
    return folder.resolve(node + ".pid");
  }
}
