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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Private copies of the jars that the companions of one node run from. A JVM reads its jars for as
 * long as it runs, so a companion could not report a death after a deployment has overwritten the
 * original jars. Jars inside another jar, as in Spring Boot, have to be copied in any case.
 *
 * <p>For example, the node copies the jars to {@code /tmp/pacekeeper-companion-123}, and the
 * companion opens the copies and deletes that folder 30 s later. The open files stay readable, and
 * the kernel frees them when both processes have ended, even by a kill. Until then, {@code df}
 * counts the deleted copies, although {@code ls} does not show them. The node's JVM keeps the
 * copies open, too, and makes the copies for the next companion from them. Only one thread uses an
 * instance.
 */
final class JarCopies implements AutoCloseable {
  /**
   * The system property that tells the companion the folder with the copies of its jars, which the
   * companion deletes after its start.
   */
  private static final String FOLDER = "pacekeeper.companion.unpacked";

  private static final String PREFIX = "pacekeeper-companion-";
  private static final String JAR = "jar:";
  private static final String END = "!/";

  /**
   * The size in bytes of the largest jar that is copied if the temporary folder is in memory
   * (tmpfs).
   */
  private static final long MAX_IN_MEMORY = 32L << 20;

  /**
   * How long after its start a companion deletes the temporary copies of its jars. Loading classes
   * still works afterwards, because the jars stay open. The delay is for {@code ServiceLoader},
   * which opens jars by their paths while the companion starts.
   */
  private static final Duration DELETE_DELAY = Duration.ofSeconds(30);

  /**
   * The age at which a leftover folder of jar copies is deleted. Such a folder belongs to a
   * companion that was killed with its JVM while it started.
   */
  private static final Duration ABANDONED_AFTER = Duration.ofMinutes(10);

  private final List<String> entries;
  private final Path temporary;
  private final Consumer<String> warnings;

  /**
   * The newest copy of each class path entry, kept open so that the copy stays readable after its
   * file is deleted.
   */
  private final Map<String, RandomAccessFile> openCopies = new HashMap<>();

  private @Nullable Path folder;

  /**
   * Whether {@link #renew} has succeeded at least once. If so, a later failure leaves the copies
   * open, because the next attempt can use them.
   */
  private boolean complete;

  /**
   * Prepares to copy a companion's jars. Nothing is copied before {@link #renew}.
   *
   * @param entries the class path, as {@link CompanionLaunch} has it
   * @param temporary the folder for temporary files
   * @param warnings receives a sentence if a jar cannot be copied, so that the companion has to run
   *     from the original
   */
  JarCopies(List<String> entries, Path temporary, Consumer<String> warnings) {
    this.entries = entries;
    this.temporary = temporary;
    this.warnings = warnings;
  }

  /**
   * Copies the jars for the next companion to a new temporary folder, and returns that companion's
   * class path.
   */
  List<String> renew() throws IOException {
    deleteFiles();
    try {
      Path made = Files.createTempDirectory(temporary, PREFIX);
      folder = made;
      deleteAbandoned(made);
      List<String> classPath = new ArrayList<>();
      for (String entry : entries) {
        Path copy = made.resolve(classPath.size() + ".jar");
        classPath.add(needsCopy(entry) ? copy(entry, copy) : entry);
      }
      complete = true;
      return classPath;
    } catch (IOException | RuntimeException e) {
      deleteFiles();
      if (!complete) {
        closeCopies(); // An open file still takes disk space, and the disk is probably full.
      }
      String problem = "its jars cannot be copied to " + temporary + ": " + FileProblem.reason(e);
      if (entries.stream().anyMatch(entry -> entry.startsWith(JAR))) {
        throw new IOException(problem + "; set java.io.tmpdir to a folder with room for them", e);
      }
      warnOfOriginal(problem);
      return entries;
    }
  }

  private boolean needsCopy(String entry) throws IOException {
    if (openCopies.containsKey(entry) || entry.startsWith(JAR)) {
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
    RandomAccessFile former = openCopies.get(entry);
    if (former == null) {
      try (InputStream content = open(entry)) {
        Files.copy(content, copy);
      }
    } else {
      former.seek(0);
      Files.copy(Channels.newInputStream(former.getChannel()), copy);
    }
    openCopies.put(entry, new RandomAccessFile(copy.toFile(), "r"));
    if (former != null) {
      former.close();
    }
    return copy.toString();
  }

  private static InputStream open(String entry) throws IOException {
    if (!entry.startsWith(JAR)) {
      return Files.newInputStream(Path.of(entry));
    }
    // Strip the trailing "!/", so that the URL names the inner jar as a file, and not its contents.
    String address = entry.substring(0, entry.length() - END.length());
    boolean springBoot = address.startsWith("jar:nested:");
    URLConnection connection =
        URI.create(springBoot ? address.substring(JAR.length()) : address).toURL().openConnection();
    connection.setUseCaches(false);
    return connection.getInputStream();
  }

  /**
   * Returns the JVM option that tells the companion the folder with the copies of its jars; no
   * option if there are no copies.
   */
  List<String> options() {
    return folder == null ? List.of() : List.of("-D" + FOLDER + "=" + folder);
  }

  /**
   * Deletes the folder with the copies of the jars, unless the companion has already deleted it.
   * The open copies stay readable.
   */
  void deleteFiles() {
    if (folder != null) {
      delete(folder);
      folder = null;
    }
  }

  @Override
  public void close() {
    deleteFiles();
    closeCopies();
  }

  private void closeCopies() {
    for (RandomAccessFile copy : openCopies.values()) {
      try {
        copy.close();
      } catch (IOException e) {
        // A failure to close the copy loses nothing, because the copy was only read.
      }
    }
    openCopies.clear();
  }

  /**
   * Opens all jars on the companion's class path, and schedules the deletion of the copies. Runs in
   * the companion's JVM.
   */
  static void openAll() throws IOException {
    if (System.getProperty(FOLDER) != null) {
      // A search for a resource that no jar contains makes the class loader open every jar, and the
      // class loader keeps the jars open.
      JarCopies.class.getClassLoader().getResources(FOLDER).hasMoreElements();
      DelayedTask.start(DELETE_DELAY, JarCopies::deleteOwn);
    }
  }

  /** Deletes the copies of the jars that the companion runs from. Runs in the companion's JVM. */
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
      // Leftover folders do no harm for now, and the start of the next companion tries again to
      // delete them.
    }
  }

  /**
   * Returns whether a path is an old folder of jar copies that belongs to this user. Anybody can
   * write to the temporary folder, so symbolic links and folders of other users are left alone.
   */
  private static boolean isAbandoned(Path other, Path own) throws IOException {
    BasicFileAttributes found =
        Files.readAttributes(other, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    return found.isDirectory()
        && found.lastModifiedTime().toInstant().isBefore(Instant.now().minus(ABANDONED_AFTER))
        && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own));
  }

  private static void delete(Path folder) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "[0-9]*.jar")) {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(folder);
    } catch (IOException | DirectoryIteratorException e) {
      // Either the node's JVM or its companion has already deleted the folder, or the start of a
      // later companion will delete it.
    }
  }
}
