package io.pacekeeper.agents.host;

import io.pacekeeper.agents.tools.ToolFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The drop-in file of a unit that the cluster runs. With it, systemd does not restart the unit, and
 * at a shutdown lets the node move it first.
 */
final class UnitOverride {
  private static final Pattern WITH_TYPE =
      Pattern.compile(
          ".*\\.(service|socket|device|mount|automount|swap|target|path|timer|slice|scope)");
  private static final Pattern OWN_SERVICE =
      Pattern.compile(
          "(?m)^\\d+:(?:name=systemd)?:(?:/[^/\\n]+\\.slice)*/(?!user@)([^/\\s]+\\.service)(?:/|$)");

  private final String unit;
  private final Path folder;
  private final Path file;

  /** Takes the name as {@code systemctl} does: without a type, it is that of a service. */
  UnitOverride(Path units, String name) {
    unit = WITH_TYPE.matcher(name).matches() ? name : name + ".service";
    folder = units.resolve(unit + ".d");
    // systemd applies these files in the order of their names, and systemctl edit makes
    // override.conf.
    file = folder.resolve("zz-pacekeeper.conf");
  }

  /** Returns the service of a process with these control groups. An application has its own. */
  static String serviceOf(String controlGroups) {
    Matcher own = OWN_SERVICE.matcher(controlGroups);
    return own.find() ? own.group(1) : "pacekeeper.service";
  }

  /** Writes the file. Returns false if it was there already. */
  boolean write() throws IOException {
    String text =
        "[Unit]\nBefore="
            + serviceOf(Files.readString(Path.of("/proc/self/cgroup")))
            + (unit.endsWith(".service") ? "\n[Service]\nRestart=no\n" : "\n");
    if (Files.exists(file) && Files.readString(file).equals(text)) {
      return false;
    }
    if (!Files.isDirectory(folder)) {
      Files.setPosixFilePermissions(
          Files.createDirectory(folder), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    ToolFiles.replace(file, text.getBytes(StandardCharsets.UTF_8), "rw-r--r--");
    return true;
  }

  /** Deletes the file. Returns false if there was none. */
  boolean delete() throws IOException {
    return Files.exists(file) && Files.deleteIfExists(file);
  }
}
