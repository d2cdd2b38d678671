package io.pacekeeper.runtime.companion;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a user's class archives are, each in a folder of its own. They are code, so no other user
 * may be able to replace them. The script {@code pk} keeps its own there by the same rules.
 *
 * @param memory takes what a companion writes, because a disk that stalls would keep it from its
 *     work
 */
record ArchiveFolder(Path parent, Path memory) {
  private static final String PREFIX = "companion-";
  private static final int MAX_ENTRIES = 4;
  private static final int OTHERS_WRITE = 0b000_010_010;
  private static final int STICKY = 0b1_000_000_000;

  /** Returns null if archives are turned off. */
  static @Nullable ArchiveFolder of(Map<String, String> environment) {
    String parent = environment.getOrDefault("PACEKEEPER_ARCHIVES", "/var/tmp");
    return parent.isEmpty() ? null : new ArchiveFolder(Path.of(parent), Path.of("/dev/shm"));
  }

  /** Returns the folder with this key, which takes the place of the one that was unused longest. */
  Path entry(String key) throws IOException {
    return entry(parent, key);
  }

  private static Path entry(Path parent, String key) throws IOException {
    int user = (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    Path real = parent.toRealPath();
    for (Path above = real; above != null; above = above.getParent()) {
      requireSafe(above, user, STICKY);
    }
    Path own = create(real.resolve("pacekeeper-classes-" + user), user);
    Path entry = create(own.resolve(PREFIX + key), user);
    Files.setLastModifiedTime(entry, FileTime.from(Instant.now()));
    List<Path> entries = list(own, PREFIX);
    if (entries.size() > MAX_ENTRIES) {
      Path oldest =
          entries.stream()
              .min(Comparator.comparingLong(one -> one.toFile().lastModified()))
              .orElseThrow();
      empty(oldest);
      Files.delete(oldest);
    }
    for (Path archive : list(entry, ClassArchive.ARCHIVE)) {
      requireSafe(archive, user, 0);
    }
    return entry;
  }

  Path entryInMemory(String key) throws IOException {
    return entry(memory, key);
  }

  private static Path create(Path folder, int user) throws IOException {
    try {
      Files.createDirectory(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (FileAlreadyExistsException e) {
      requireSafe(folder, user, 0);
    }
    return folder;
  }

  /** A link fails, too: its mode allows everything. */
  private static void requireSafe(Path file, int user, int excuse) throws IOException {
    int owner = (int) Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS);
    int mode = (int) Files.getAttribute(file, "unix:mode", NOFOLLOW_LINKS);
    if ((owner != user && owner != 0) || ((mode & OTHERS_WRITE) != 0 && (mode & excuse) == 0)) {
      throw new IOException("another user can write to " + file);
    }
  }

  static List<Path> list(Path folder, String prefix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().startsWith(prefix)).toList();
    }
  }

  static void empty(Path entry) throws IOException {
    for (Path file : list(entry, "")) {
      Files.deleteIfExists(file);
    }
  }
}
