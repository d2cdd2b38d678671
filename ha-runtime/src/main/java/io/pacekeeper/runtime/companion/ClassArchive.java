package io.pacekeeper.runtime.companion;

import io.pacekeeper.api.process.ProgramRun;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * The class archive for one JDK and one set of jars. The JVM accepts an archive only with the very
 * files that it was made from, so it has its own copies of the jars.
 */
final class ClassArchive {
  static final String ARCHIVE = "classes.jsa";
  private static final String LIST = "classes.txt";

  /** Shows that the folder has outlasted a start. */
  private static final String SEEN = "seen";

  /** Whoever creates this file is the only writer. */
  private static final String ATTEMPT = "attempt";

  /** Is written last. */
  private static final String CHECKSUM = "checksum";

  private static final long MAX_BYTES = 64L << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration RETRY = Duration.ofHours(1);

  private final ArchiveFolder folder;
  private final String key;
  private final Path java;
  private final List<String> originals;
  private final Path entry;
  private final List<String> jars = new ArrayList<>();

  /** Finds the place of the archive, or throws if there can be none. */
  ClassArchive(ArchiveFolder folder, Path java, List<String> classPath) throws IOException {
    long bytes = 0;
    for (String jar : classPath) {
      bytes += Files.size(Path.of(jar));
      if (bytes > MAX_BYTES || !Files.isRegularFile(Path.of(jar))) {
        throw new IOException("its class path has a folder, or more than 64 MB");
      }
    }
    File jdk = java.toRealPath().resolveSibling("../lib/modules").toFile();
    int version = (jdk + " " + jdk.length() + " " + jdk.lastModified()).hashCode();
    this.java = java;
    this.originals = classPath;
    this.folder = folder;
    this.key = Integer.toHexString(version) + "-" + bytes + "-" + crc(classPath);
    this.entry = folder.entry(key);
    while (jars.size() < classPath.size()) {
      jars.add(entry.resolve(jars.size() + ".jar").toString());
    }
  }

  /** Returns whether the archive is whole. Clears away a damaged one, and an old failed attempt. */
  boolean check() throws IOException {
    Path attempt = entry.resolve(ATTEMPT);
    if (Files.exists(entry.resolve(CHECKSUM))) {
      if (isIntact()) {
        return true;
      }
      ArchiveFolder.empty(entry);
    } else if (Files.exists(attempt)
        && Files.getLastModifiedTime(attempt).toInstant().isBefore(Instant.now().minus(RETRY))) {
      ArchiveFolder.empty(entry);
    }
    return false;
  }

  private boolean isIntact() {
    try {
      return Files.readString(entry.resolve(CHECKSUM)).equals(checksum());
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the options of a JVM that uses the archive, with its class path. */
  List<String> using() {
    return List.of(
        "-XX:SharedArchiveFile=" + entry.resolve(ARCHIVE),
        "-Xlog:cds*=off",
        "-cp",
        String.join(File.pathSeparator, jars));
  }

  /**
   * Returns the option of a JVM that lists its classes. The file is new, because another may still
   * write to the old one.
   */
  String listing() throws IOException {
    Path list = list();
    Files.writeString(entry.resolve(SEEN), "");
    Files.deleteIfExists(list);
    return "-XX:DumpLoadedClassList=" + Files.createFile(list);
  }

  private Path list() throws IOException {
    return folder.entryInMemory(key).resolve(LIST);
  }

  /** Returns whether an earlier JVM has got as far as loading this class. */
  boolean lists(Class<?> type) throws IOException {
    Path list = list();
    return Files.exists(entry.resolve(SEEN))
        && Files.exists(list)
        && Files.readString(list, StandardCharsets.ISO_8859_1)
            .contains(type.getName().replace('.', '/'));
  }

  /** Lets another process write the archive from the list, unless that was tried already. */
  void write() throws IOException, InterruptedException {
    if (!entry.resolve(ATTEMPT).toFile().createNewFile()) {
      return;
    }
    try {
      dump();
      Files.setPosixFilePermissions(entry.resolve(ARCHIVE), Set.of(PosixFilePermission.OWNER_READ));
      Path checksum = Files.writeString(entry.resolve(CHECKSUM + ".new"), checksum());
      Files.move(checksum, entry.resolve(CHECKSUM));
    } catch (InterruptedException e) {
      ArchiveFolder.empty(entry);
      throw e;
    } catch (IOException e) {
      for (String file : files()) {
        Files.deleteIfExists(Path.of(file)); // The disk may be full.
      }
      throw e;
    }
  }

  private void dump() throws IOException, InterruptedException {
    for (int i = 0; i < jars.size(); i++) {
      Files.copy(Path.of(originals.get(i)), Path.of(jars.get(i)));
    }
    if (!key.endsWith("-" + crc(jars))) {
      throw new IOException("its jars have changed");
    }
    List<String> command = new ArrayList<>();
    if (Files.isExecutable(Path.of("/usr/bin/nice"))) {
      command.add("/usr/bin/nice");
    }
    command.addAll(
        List.of(
            java.toString(),
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + list(),
            "-Xmx32m",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData"));
    command.addAll(using());
    ProgramRun run =
        ProgramRun.of(ProgramRun.builder(command, Map.of()).directory(entry.toFile()), "", TIMEOUT);
    if (run.status() != 0) {
      throw new IOException("java -Xshare:dump has ended with the exit status " + run.status());
    }
  }

  private List<String> files() {
    List<String> files = new ArrayList<>(jars);
    files.add(entry.resolve(ARCHIVE).toString());
    return files;
  }

  /** The JVM also compares the times of the jars, in seconds. */
  private String checksum() throws IOException {
    StringBuilder text = new StringBuilder(crc(files()));
    for (String jar : jars) {
      text.append('\n').append(jar).append(' ').append(new File(jar).lastModified() / 1000);
    }
    return text.toString();
  }

  private static String crc(List<String> files) throws IOException {
    CRC32 crc = new CRC32();
    byte[] buffer = new byte[64 * 1024];
    for (String file : files) {
      try (InputStream in = new FileInputStream(file)) {
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
          crc.update(buffer, 0, read);
        }
      }
    }
    return Long.toHexString(crc.getValue());
  }
}
