package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.ReportDocument.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
class MachineFilesTest {
  private static final String BOOT = "proc/sys/kernel/random/boot_id";
  private static final String BOARD = "sys/class/dmi/id/product_uuid";
  private static final String CARD = "sys/class/net/eth0/";
  private static final String NETWORK = "proc/self/ns/net";
  private static final String PROCESSES = "proc/self/ns/pid";

  @TempDir Path folder;
  private final Map<String, String> files =
      new HashMap<>(
          Map.of(
              BOOT,
              "boot1",
              BOARD,
              "board1",
              NETWORK,
              "net:[1]",
              PROCESSES,
              "pid:[4026531836]",
              "etc/machine-id",
              "image"));

  @Test
  void thisMachineIsKnown() {
    Machine machine = MachineFiles.read(Path.of("/"));

    assertThat(machine.boot()).isNotEmpty();
    assertThat(machine.namespaces()).startsWith("net:[");
  }

  @Test
  void aSystemWithoutTheseFilesIsUnknown() {
    assertThat(MachineFiles.read(folder)).isEqualTo(Machine.UNKNOWN);
  }

  @Test
  void aRebootKeepsTheMachineAndACopyOfItsDiskDoesNot() throws IOException {
    Machine former = read(Map.of());

    assertThat(read(Map.of(BOOT, "boot2")).isRebootOf(former)).isTrue();
    assertThat(read(Map.of(BOARD, "board2")).canCheck(former)).isFalse();
  }

  @Test
  void aUserWhoCannotReadTheBoardGoesByTheNetworkCards() throws IOException {
    files.remove(BOARD);
    Machine former =
        read(Map.of(CARD + "device", "", CARD + "addr_assign_type", "0", CARD + "address", "a"));

    assertThat(read(Map.of(BOOT, "boot2")).isRebootOf(former)).isTrue();
    assertThat(read(Map.of(CARD + "address", "b")).canCheck(former)).isFalse();
  }

  @Test
  void theMachineIdAndAVirtualCardIdentifyNoMachine() throws IOException {
    files.remove(BOARD);
    Machine former = read(Map.of(CARD + "addr_assign_type", "0", CARD + "address", "a"));

    assertThat(read(Map.of(BOOT, "boot2")).canCheck(former)).isFalse();
  }

  @Test
  void aContainerCanCheckOnlyAContainerWithItsNetwork() throws IOException {
    Machine host = read(Map.of());
    Machine container = read(Map.of(PROCESSES, "pid:[2]"));

    assertThat(container.canCheck(host)).isFalse();
    assertThat(read(Map.of(PROCESSES, "pid:[3]")).canCheck(container)).isTrue();
    assertThat(read(Map.of(NETWORK, "net:[2]")).canCheck(container)).isFalse();
  }

  /** Changes files, and reads the machine that they describe now. */
  private Machine read(Map<String, String> changes) throws IOException {
    files.putAll(changes);
    Path root = Files.createTempDirectory(folder, "root");
    for (Map.Entry<String, String> entry : files.entrySet()) {
      Path file = root.resolve(entry.getKey());
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      if (entry.getKey().startsWith("proc/self/ns")) {
        Files.createSymbolicLink(file, Path.of(entry.getValue()));
      } else {
        Files.writeString(file, entry.getValue() + "\n");
      }
    }
    return MachineFiles.read(root);
  }
}
