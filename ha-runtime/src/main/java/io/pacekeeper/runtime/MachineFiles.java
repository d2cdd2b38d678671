package io.pacekeeper.runtime;

import com.google.common.hash.Hashing;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.runtime.companion.ContainerLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the files of Linux on which machine this JVM runs. */
final class MachineFiles {
  private MachineFiles() {}

  /** Returns the machine whose files are below this folder; it is unknown on other systems. */
  static Machine read(Path root) {
    String boot = text(root.resolve("proc/sys/kernel/random/boot_id"));
    if (boot.isEmpty()) {
      return Machine.UNKNOWN;
    }
    // A restarted container has a new process namespace, and the daemons of the old one are gone.
    // So it only matters whether the node sees the host's processes.
    boolean contained =
        !link(root.resolve("proc/self/ns/pid")).equals(ContainerLayout.HOST_PROCESSES);
    String network = link(root.resolve("proc/self/ns/net"));
    return new Machine(hardware(root), boot, contained ? network + " container" : network);
  }

  /** The machine id is not enough: copies of a disk or of a container's image share it. */
  private static String hardware(Path root) {
    String board = text(root.resolve("sys/class/dmi/id/product_uuid"));
    String device = board.isEmpty() ? networkCards(root.resolve("sys/class/net")) : board;
    if (device.isEmpty()) {
      return "";
    }
    // These ids are confidential, and every role can read a report.
    String ids = "pacekeeper " + device + " " + text(root.resolve("etc/machine-id"));
    return Hashing.sha256().hashString(ids, StandardCharsets.UTF_8).toString().substring(0, 32);
  }

  /**
   * Returns the permanent addresses of the cards. Unlike the board's id, any user can read them.
   */
  private static String networkCards(Path folder) {
    try (Stream<Path> cards = Files.list(folder)) {
      return cards
          .filter(card -> Files.exists(card.resolve("device")))
          .filter(card -> text(card.resolve("addr_assign_type")).equals("0"))
          .map(card -> text(card.resolve("address")))
          .sorted()
          .collect(Collectors.joining());
    } catch (IOException | UncheckedIOException e) {
      return "";
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      return "";
    }
  }

  private static String link(Path file) {
    try {
      return Files.readSymbolicLink(file).toString();
    } catch (IOException e) {
      return "";
    }
  }
}
