package io.pacekeeper.runtime.companion;

import io.pacekeeper.runtime.file.FileProblem;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.URLConnection;
import java.nio.channels.Channels;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Private copies of the jars that the companions of one node run from. A JVM reads its jars for as
 * long as it runs, so a companion could not report a death after a deployment has overwritten them.
 * Jars inside another jar, as in Spring Boot, have to be copied in any case.
 *
 * <p>The copies have names only while the companion starts. After that the kernel frees them
 * whichever process is killed. The node's JVM keeps them open, too, and makes the copies for the
 * next companion from them. Only one thread uses an instance.
 */
final class JarCopies implements AutoCloseable {
  /** The system property that tells the companion which folder to delete. */
  private static final String FOLDER = "pacekeeper.companion.unpacked";

  private static final String PREFIX = "pacekeeper-companion-";
  private static final String JAR = "jar:";
  private static final String END = "!/";

  /** The largest jar that is copied if temporary files are kept in memory. */
  private static final long MAX_IN_MEMORY = 32L << 20;

  /** Classes are read from the open file, but a service loader opens a jar again by its name. */
  private static final Duration NAMED = Duration.ofSeconds(30);

  /** A folder of this age belongs to a companion that was killed with its JVM while it started. */
  private static final Duration ABANDONED = Duration.ofMinutes(10);

  private final List<String> entries;
  private final Path temporary;
  private final Consumer<String> warnings;

  /** The newest copy of each entry. */
  private final Map<String, RandomAccessFile> held = new HashMap<>();

  private @Nullable Path folder;

  /**
   * Creates an instance, without copying anything.
   *
   * @param entries the class path, as {@link CompanionLaunch} has it
   * @param temporary the folder for temporary files
   * @param warnings receives a sentence if a companion has to run from the application's files
   */
  JarCopies(List<String> entries, Path temporary, Consumer<String> warnings) {
    this.entries = entries;
    this.temporary = temporary;
    this.warnings = warnings;
  }

  /** Makes the copies for the next companion, and returns its class path. */
  List<String> renew() throws IOException {
    deleteNames();
    try {
      Path made = Files.createTempDirectory(temporary, PREFIX);
      folder = made;
      deleteAbandoned(made);
      List<String> classPath = new ArrayList<>();
      for (String entry : entries) {
        Path copy = made.resolve(classPath.size() + ".jar");
        classPath.add(needsCopy(entry) ? copy(entry, copy) : entry);
      }
      return classPath;
    } catch (IOException | RuntimeException e) {
      deleteNames();
      String problem = "its jars cannot be copied to " + temporary + ": " + FileProblem.reason(e);
      if (entries.stream().anyMatch(entry -> entry.startsWith(JAR))) {
        throw new IOException(problem + "; set java.io.tmpdir to a folder with room for them", e);
      }
      warnOfOriginal(problem);
      return entries;
    }
  }

  private boolean needsCopy(String entry) throws IOException {
    if (held.containsKey(entry) || entry.startsWith(JAR)) {
      return true;
    }
    Path file = Path.of(entry);
    if (!Files.isRegularFile(file)) {
      return false;
    }
    if (Files.size(file) > MAX_IN_MEMORY && Files.getFileStore(temporary).type().equals("tmpfs")) {
      warnOfOriginal(entry + " is too large for a copy in " + temporary + ", which is in memory");
      return false;
    }
    return true;
  }

  private void warnOfOriginal(String problem) {
    warnings.accept(
        problem
            + "; it cannot report a crash after a jar was overwritten: replace jars by renaming,"
            + " or set java.io.tmpdir to a folder on a disk");
  }

  private String copy(String entry, Path copy) throws IOException {
    RandomAccessFile former = held.get(entry);
    if (former == null) {
      try (InputStream content = open(entry)) {
        Files.copy(content, copy);
      }
    } else {
      former.seek(0);
      Files.copy(Channels.newInputStream(former.getChannel()), copy);
    }
    held.put(entry, new RandomAccessFile(copy.toFile(), "r"));
    if (former != null) {
      former.close();
    }
    return copy.toString();
  }

  private static InputStream open(String entry) throws IOException {
    if (!entry.startsWith(JAR)) {
      return Files.newInputStream(Path.of(entry));
    }
    // Without its end, this is the address of the inner jar as a file.
    String address = entry.substring(0, entry.length() - END.length());
    boolean springBoot = address.startsWith("jar:nested:");
    URLConnection connection =
        URI.create(springBoot ? address.substring(JAR.length()) : address).toURL().openConnection();
    connection.setUseCaches(false);
    return connection.getInputStream();
  }

  /** Returns the options by which the companion's JVM learns of the copies. */
  List<String> options() {
    return folder == null ? List.of() : List.of("-D" + FOLDER + "=" + folder);
  }

  /** Deletes the copies that a companion has not deleted itself. They stay open. */
  void deleteNames() {
    if (folder != null) {
      delete(folder);
      folder = null;
    }
  }

  @Override
  public void close() {
    deleteNames();
    for (RandomAccessFile copy : held.values()) {
      try {
        copy.close();
      } catch (IOException e) {
        // It was only read.
      }
    }
    held.clear();
  }

  /** Opens all jars of this JVM, the companion's, and deletes the copies when it has started. */
  static void hold() throws IOException {
    if (System.getProperty(FOLDER) != null) {
      // Looking for what no jar has opens each of them, and the class loader keeps them open.
      JarCopies.class.getClassLoader().getResources(FOLDER).hasMoreElements();
      CompletableFuture.delayedExecutor(NAMED.toSeconds(), TimeUnit.SECONDS, Runnable::run)
          .execute(JarCopies::deleteOwn);
    }
  }

  /** Deletes the copies that this JVM, the companion's, runs from. */
  static void deleteOwn() {
    String folder = System.getProperty(FOLDER);
    if (folder != null) {
      delete(Path.of(folder));
    }
  }

  private void deleteAbandoned(Path own) {
    try (DirectoryStream<Path> others = Files.newDirectoryStream(temporary, PREFIX + "[0-9]*")) {
      for (Path other : others) {
        if (isAbandoned(other, own)) {
          delete(other);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The next start tries again.
    }
  }

  /** Anybody can write to the temporary folder, so links and folders of others do not count. */
  private static boolean isAbandoned(Path other, Path own) throws IOException {
    BasicFileAttributes found =
        Files.readAttributes(other, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    return found.isDirectory()
        && found.lastModifiedTime().toInstant().isBefore(Instant.now().minus(ABANDONED))
        && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own));
  }

  private static void delete(Path folder) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "[0-9]*.jar")) {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(folder);
    } catch (IOException | DirectoryIteratorException e) {
      // The other process has deleted it, or a later start will.
    }
  }
}
