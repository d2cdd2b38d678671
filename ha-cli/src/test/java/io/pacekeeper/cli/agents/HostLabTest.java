package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A host cannot reboot the machine. These tests open none of the files that could. Some machines
 * have no such file, so an ordinary one stands in, too.
 */
@Tag("slow")
class HostLabTest {
  @TempDir Path folder;

  @Test
  void theTriggerOfSysrqAndEveryWatchdogAreTheNullDeviceOnAHost() throws Exception {
    Path standIn = Files.createFile(folder.resolve("watchdog"));
    try (HostLab lab = new HostLab(folder)) {
      lab.switchOn("host1", standIn);

      String files =
          lab.on(
              "host1",
              """
              for file in /proc/sysrq-trigger /dev/watchdog* '%s'; do
                [ ! -e "$file" ] || stat --dereference --format '%%n is %%t:%%T' "$file"
              done\
              """
                  .formatted(standIn));

      assertThat(files.lines()).isNotEmpty().allMatch(line -> line.endsWith(" is 1:3"));
      assertThat(standIn).as("outside the host").isRegularFile();
    }
  }

  @Test
  void aHostDoesNotStartIfAMaskCannotBeMade() throws Exception {
    // A device cannot be mounted on a folder.
    Path standIn = Files.createDirectory(folder.resolve("watchdog"));
    try (HostLab lab = new HostLab(folder)) {
      assertThatThrownBy(() -> lab.switchOn("host1", standIn))
          .hasMessageContaining("host1 does not start: " + standIn + " cannot be masked");
      assertThat(lab.isOn("host1")).isFalse();
    }
  }
}
