package io.pacekeeper.zookeeper.standalone;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.pacekeeper.api.HaException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folder of a standalone node, locked for as long as that node runs. */
public final class StandaloneFolder implements AutoCloseable {
  static final String HOST = "127.0.0.1";

  private static final String PID = "pid";
  private static final String PORT = "port";
  private static final String INCARNATION = "incarnation";

  private final Path path;
  private final FileChannel inJvm;
  private final FileChannel onHost;
  private volatile String lastIncarnation;

  private StandaloneFolder(Path path, FileChannel inJvm, FileChannel onHost) {
    this.path = path;
    this.inJvm = inJvm;
    this.onHost = onHost;
    this.lastIncarnation = read(path, INCARNATION);
  }

  /** Creates the folder if necessary, and locks it. */
  static StandaloneFolder lock(Path path) throws IOException {
    Files.createDirectories(path);
    // A process loses its lock when it closes any handle of that file. So a second node of this
    // JVM must be refused by one file before it opens the one that keeps other JVMs out.
    FileChannel inJvm = lock(path, "jvm.lock");
    try {
      return new StandaloneFolder(path, inJvm, lock(path, "host.lock"));
    } catch (IOException | RuntimeException e) {
      inJvm.close();
      throw e;
    }
  }

  private static FileChannel lock(Path folder, String name) throws IOException {
    FileChannel file = FileChannel.open(folder.resolve(name), CREATE, WRITE);
    String user;
    try {
      if (file.tryLock() != null) {
        return file;
      }
      int pid = number(folder, PID);
      user = "another JVM" + (pid == 0 ? "" : " (pid " + pid + ")");
    } catch (OverlappingFileLockException e) {
      user = "another node of this JVM";
    } catch (IOException e) {
      file.close();
      throw e;
    }
    file.close();
    throw new HaException(
        "the standalone folder %s is in use by %s: stop that one, or connect both to a ZooKeeper"
            .formatted(folder, user));
  }

  /**
   * Returns the connect string of the node that runs in a folder.
   *
   * @throws HaException if none does
   */
  public static String address(Path folder) {
    // Trying the lock could refuse a node that is just starting.
    int pid = number(folder, PID);
    if (pid == 0 || ProcessHandle.of(pid).isEmpty()) {
      throw new HaException(
          "no standalone node runs in %s: start its application, or correct the folder"
              .formatted(folder.toAbsolutePath()));
    }
    return HOST + ":" + number(folder, PORT);
  }

  Path data() {
    return path.resolve("zookeeper");
  }

  /** Returns the port of the last server, or 0. */
  int lastPort() {
    int port = number(path, PORT);
    return port > 0xFFFF ? 0 : port;
  }

  /** Tells tools where the server listens. */
  void announce(int port) throws IOException {
    Files.writeString(path.resolve(PORT), port + "\n");
    Files.writeString(path.resolve(PID), ProcessHandle.current().pid() + "\n");
  }

  /** Returns whether it is still the folder that was announced: a lock goes with its file. */
  boolean isHeld() {
    return number(path, PID) == ProcessHandle.current().pid();
  }

  /** Returns the last incarnation that has joined while its JVM had the lock, or an empty text. */
  String lastIncarnation() {
    return lastIncarnation;
  }

  void noteIncarnation(String incarnation) {
    lastIncarnation = incarnation;
    try {
      Files.writeString(path.resolve(INCARNATION), incarnation + "\n");
    } catch (IOException e) {
      // After a crash, the next node waits for the end of the lease.
    }
  }

  private static int number(Path folder, String name) {
    String text = read(folder, name);
    return text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
  }

  private static String read(Path folder, String name) {
    try {
      return Files.readString(folder.resolve(name)).strip();
    } catch (IOException e) {
      return "";
    }
  }

  @Override
  public void close() throws IOException {
    try (inJvm;
        onHost) {
      Files.deleteIfExists(path.resolve(PID));
    }
  }
}
