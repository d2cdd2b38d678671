package io.pacekeeper.agents.host;

import com.google.common.io.Resources;
import io.pacekeeper.agents.tools.ToolFiles;
import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.runtime.external.AgentSettings;
import io.pacekeeper.runtime.file.NodeFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a node's agents. Only one process has it open: the JVM, or its companion when the
 * JVM is gone. What must not survive a reboot is in a folder that is named after the boot.
 */
final class AgentFolder implements Closeable {
  private static final List<String> TOOLS =
      List.of(
          "crm_master",
          "crm_attribute",
          "attrd_updater",
          "crm_node",
          "crm_mon",
          "crm_resource",
          "crm_failcount",
          "crm_simulate",
          "crm_standby",
          "crm_ticket",
          "crmadmin",
          "pacemakerd",
          "stonith_admin",
          "cibadmin");
  private static final Pattern FIXED_PATH =
      Pattern.compile("(?m)^[^#\n]*(/usr/sbin/(" + String.join("|", TOOLS) + "))\\b");
  private static final int MAX_SCRIPT_BYTES = 1 << 20;
  private static final String BOOT = "boot-";
  private static final long LOCK_POLL_MILLIS = 20;

  private final Path root;
  private final Path boot;
  private final FileChannel lock;

  private AgentFolder(Path root) throws IOException {
    this.root = root;
    this.boot = ofThisBoot(root);
    Files.createDirectories(root);
    this.lock =
        FileChannel.open(
            root.resolve("lock"),
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }

  /** Opens the folder as soon as no other process has it open. */
  static AgentFolder open(Path root, Duration timeout) throws IOException, InterruptedException {
    AgentFolder folder = new AgentFolder(root);
    try {
      long until = System.nanoTime() + timeout.toNanos();
      while (folder.lock.tryLock() == null) {
        if (System.nanoTime() - until >= 0) {
          throw new IOException("another process of this node still uses " + root + ": end it");
        }
        TimeUnit.MILLISECONDS.sleep(LOCK_POLL_MILLIS);
      }
      return folder;
    } catch (IOException | InterruptedException | RuntimeException e) {
      folder.close();
      throw e;
    }
  }

  private static void delete(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
        for (Path child : children) {
          delete(child);
        }
      }
    }
    Files.delete(path);
  }

  /** Creates what agents need, and deletes what earlier boots have left. */
  void prepare() throws IOException {
    try (DirectoryStream<Path> boots = Files.newDirectoryStream(root, BOOT + "*")) {
      for (Path other : boots) {
        if (!other.equals(boot)) {
          delete(other);
        }
      }
    }
    for (Path folder :
        List.of(tools(), boot.resolve("processes"), boot.resolve("promoted"), state())) {
      NodeFiles.createFolder(folder);
    }
    byte[] script =
        Resources.toByteArray(Resources.getResource(AgentFolder.class, "cluster-tool.sh"));
    for (String tool : TOOLS) {
      ToolFiles.replace(tools().resolve(tool), script, "rwxr-xr-x");
    }
  }

  /** Returns the file that lists what may be active. */
  static Path list(Path root) throws IOException {
    return ofThisBoot(root).resolve("active.properties");
  }

  private static Path ofThisBoot(Path root) throws IOException {
    return root.resolve(
        BOOT + Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip());
  }

  Path pidFile(String instance) {
    return boot.resolve("processes").resolve(instance);
  }

  /** Returns the file that has the score of an instance from its promotion until its demotion. */
  Path promoted(String instance) {
    return boot.resolve("promoted").resolve(instance);
  }

  ToolFiles toolFiles() {
    return new ToolFiles(
        boot.resolve("calls"),
        boot.resolve("cluster.properties"),
        boot.resolve("written.properties"),
        boot.resolve("attributes"),
        root.resolve("attributes"));
  }

  /** Returns a tool that a script names by a path which does not lead here. */
  Optional<Path> bypassedTool(Path agent) {
    try (InputStream in = Files.newInputStream(agent)) {
      Matcher named =
          FIXED_PATH.matcher(
              new String(in.readNBytes(MAX_SCRIPT_BYTES), StandardCharsets.ISO_8859_1));
      while (named.find()) {
        Path path = Path.of(named.group(1));
        if (!Files.exists(path) || Files.mismatch(path, tools().resolve(path.getFileName())) >= 0) {
          return Optional.of(path);
        }
      }
    } catch (IOException e) {
      // A program need not be readable.
    }
    return Optional.empty();
  }

  Path tools() {
    return root.resolve("bin");
  }

  /** In the default place, agents keep their state where they did under Pacemaker. */
  private Path state() {
    return isSystemWide() ? Path.of("/run/resource-agents") : boot.resolve("run");
  }

  private boolean isSystemWide() {
    return root.startsWith(AgentSettings.SYSTEM_FOLDER);
  }

  /** Returns the variables that lead agents to this folder. */
  Map<String, String> environment(String provider) {
    // Pacemaker's agents keep only their state in HA_VARRUN. Others need it to be the real
    // /var/run.
    boolean own = provider.equals("pacemaker") && !isSystemWide();
    return Map.of(
        "PATH",
        tools() + ":" + ProgramExecution.PATH,
        "HA_SBIN_DIR",
        tools().toString(),
        "HA_RSCTMP",
        state().toString(),
        "HA_VARRUN",
        own ? state().toString() : "/var/run",
        "PK_CALLS",
        toolFiles().calls().toString());
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
