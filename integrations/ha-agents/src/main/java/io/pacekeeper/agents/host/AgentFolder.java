package io.pacekeeper.agents.host;

import com.google.common.io.Resources;
import io.pacekeeper.api.process.ProgramRun;
import io.pacekeeper.core.status.UnsupportedCalls;
import io.pacekeeper.runtime.external.AgentSettings;
import io.pacekeeper.runtime.file.NodeFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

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
          "stonith_admin",
          "cibadmin");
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
        List.of(tools(), boot.resolve("processes"), attributes(), transientAttributes(), state())) {
      NodeFiles.createFolder(folder);
    }
    byte[] script =
        Resources.toByteArray(Resources.getResource(AgentFolder.class, "cluster-tool.sh"));
    for (String tool : TOOLS) {
      replace(tools().resolve(tool), script, "rwxr-xr-x");
    }
  }

  /** Writes a file so that a reader finds all of the old content, or all of the new. */
  static void replace(Path file, byte[] content, String permissions) throws IOException {
    Path draft = Files.createTempFile(Objects.requireNonNull(file.getParent()), ".", null);
    try {
      Files.write(draft, content);
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(permissions));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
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

  Path attributes() {
    return root.resolve("attributes");
  }

  Path transientAttributes() {
    return boot.resolve("attributes");
  }

  /** Returns the attribute in which the tools note a call that they do not support. */
  Path unsupportedCall(String instance) {
    return transientAttributes().resolve(UnsupportedCalls.ATTRIBUTE + instance);
  }

  private Path tools() {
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
        tools() + ":" + ProgramRun.PATH,
        "HA_SBIN_DIR",
        tools().toString(),
        "HA_RSCTMP",
        state().toString(),
        "HA_VARRUN",
        own ? state().toString() : "/var/run",
        "PK_ATTRIBUTES",
        attributes().toString(),
        "PK_TRANSIENT_ATTRIBUTES",
        transientAttributes().toString());
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
