package io.pacekeeper.lab.application;

import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.lab.application.Fact.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A fencing device that kills a node's JVM and companion.
 *
 * <p>The lab has it only with {@code --lease default}. It fails in every second step and during
 * {@code frozen-together}, so that leases and companions are tried, too.
 */
public final class PowerSwitch implements FencingDevice {
  /** While the lab's folder has this file, each call fails. */
  public static final String BROKEN = "switch-is-broken";

  private final Recorder recorder;
  private final Path folder;

  /** Plugs this JVM in. */
  PowerSwitch(Recorder recorder, Path folder, String node) throws IOException {
    this.recorder = recorder;
    this.folder = folder;
    Files.writeString(outlet(node), Long.toString(ProcessHandle.current().pid()));
  }

  private Path outlet(String node) {
    return folder.resolve(node + ".pid");
  }

  @Override
  public FencingResult off(FencingTarget target) throws IOException {
    recorder.note(Kind.DEVICE_CALLED, target.node());
    if (Files.exists(folder.resolve(BROKEN))) {
      return FencingResult.failed("the switch is broken");
    }
    ProcessHandle.of(Long.parseLong(Files.readString(outlet(target.node()))))
        // The id of a JVM that has ended may be a stranger's by now.
        .filter(jvm -> jvm.parent().equals(ProcessHandle.current().parent()))
        .ifPresent(jvm -> {
          recorder.note(Kind.SWITCHED_OFF, target.node());
          jvm.descendants().forEach(ProcessHandle::destroyForcibly);
          jvm.destroyForcibly();
          jvm.onExit().orTimeout(target.timeout().toMillis(), TimeUnit.MILLISECONDS).join();
        });
    return FencingResult.succeeded();
  }
}
