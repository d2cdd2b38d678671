package io.pacekeeper.runtime.companion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A Unix socket on which a JVM listens as long as it lives. Once Linux refuses a connection to the
 * socket, that JVM has ended, or its node has stopped everything for good. For example, a JVM and
 * its companion are killed together. The next JVM on the host finds that the old socket refuses
 * connections, and reports the death without waiting for the lease to expire. If somebody has
 * deleted the socket's file, there is no proof.
 *
 * <p>A copy of the socket's file also refuses connections, but must not count as proof. So the
 * file's name contains a hash of the host's boot id and the file's device and inode, which a copy
 * does not match. No thread accepts connections on the socket, so no interrupt can close the
 * socket.
 *
 * <p>Linux finds a socket by its inode, even across namespaces, so the proof also works from a new
 * container that mounts the same folder. Overlay and network file systems are not supported,
 * because they can show one file under two inodes.
 *
 * <p>See {@code docs/design/companion.md#when-the-companion-dies-too}.
 */
public final class LifeSocket implements AutoCloseable {
  /**
   * The file systems on which a refused connection proves that a socket's process has ended. On
   * other file systems, two mounts of one file may not lead to the same socket.
   */
  private static final Set<String> LOCAL_FILE_SYSTEMS =
      Set.of("btrfs", "ext2", "ext3", "ext4", "f2fs", "tmpfs", "xfs", "zfs");

  /**
   * The file mode of a socket in use. It includes the sticky bit, which keeps systemd from deleting
   * the file as an old temporary file.
   */
  private static final int IN_USE = 01600;

  private static final int UNUSED = 0600;
  private static final int PRIVATE_FOLDER = 0040700;
  private static final int TYPE_AND_ACCESS = 0170777;

  /**
   * How long the socket file of an ended JVM is kept after another JVM has first found that it
   * refuses connections. The file proves the JVM's end, and a node of another cluster on this host
   * may still need that proof.
   */
  static final Duration KEEP_UNUSED = Duration.ofHours(1);

  private final ServerSocketChannel channel;
  private final String process;
  private final Path file;

  private LifeSocket(ServerSocketChannel channel, String process, Path file) {
    this.process = process;
    this.channel = channel;
    this.file = file;
  }

  /**
   * Creates a listening socket in this user's private folder below {@code parent}. Throws if a
   * socket there could not prove the end of this JVM, for example on a network file system.
   */
  public static LifeSocket open(Path parent, String process) throws IOException {
    Path folder = folder(parent);
    // Bind to a temporary name, because the final name depends on the file's inode. Both names have
    // the same length, so bind() fails if the final path would be too long for a socket.
    Path fresh = folder.resolve(process + ".not-stamped-yet0");
    ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      channel.bind(UnixDomainSocketAddress.of(fresh), 1);
      Files.setAttribute(fresh, "unix:mode", IN_USE);
      return new LifeSocket(
          channel, process, Files.move(fresh, folder.resolve(name(process, fresh))));
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static Path folder(Path parent) throws IOException {
    String type = Files.getFileStore(parent).type();
    if (!LOCAL_FILE_SYSTEMS.contains(type)) {
      throw new IOException("its file system is " + type);
    }
    // Read this process's user id from the owner of the folder /proc/self. The files inside are no
    // use for that: most belong to root if the java executable has Linux capabilities.
    Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    Path folder = parent.resolve("pacekeeper-" + user);
    if (!Files.exists(folder, NOFOLLOW_LINKS)) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    if (!user.equals(Files.getAttribute(folder, "unix:uid", NOFOLLOW_LINKS))
        || (mode(folder) & TYPE_AND_ACCESS) != PRIVATE_FOLDER) {
      throw new IOException(folder + " is not a private folder of this user");
    }
    return folder;
  }

  private static int mode(Path file) throws IOException {
    return (Integer) Files.getAttribute(file, "unix:mode", NOFOLLOW_LINKS);
  }

  /**
   * Returns the name that this file must have to be a genuine socket of {@code process}. The name
   * ends in a hash of {@code process}, the host's boot id, and the file's device and inode. So the
   * name does not fit a copy of the file, or a file from before a reboot. Linux does not reuse the
   * inode while the socket listens, even if the file is deleted.
   */
  private static String name(String process, Path file) throws IOException {
    Map<String, Object> stat = Files.readAttributes(file, "unix:dev,ino", NOFOLLOW_LINKS);
    String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"));
    String identity = process + " " + boot + " " + stat.get("dev") + " " + stat.get("ino");
    return process
        + "."
        + Long.toHexString(
            UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)).getLeastSignificantBits());
  }

  Path file() {
    return file;
  }

  /**
   * Returns the ids of the processes whose sockets in this folder refuse connections, which proves
   * that they have ended. Also deletes socket files that have long been unused.
   */
  public Set<String> endedProcesses(Instant now) throws IOException {
    Set<String> ended = new HashSet<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(file.resolveSibling(""), "*.????????????????")) {
      for (Path other : files) {
        String name = String.valueOf(other.getFileName());
        String process = name.substring(0, name.lastIndexOf('.'));
        try {
          String stamped = name(process, other);
          if (refuses(other)) {
            // The name of a genuine socket file contains a hash of its inode. Check the name both
            // before and after the attempt to connect, in case the file was replaced meanwhile.
            if (name.equals(stamped) && name.equals(name(process, other))) {
              ended.add(process);
            }
            retire(other, now);
          }
        } catch (IOException e) {
          // The socket file is gone, or the backlog of a listening socket is full. Neither proves
          // that the process has ended.
        }
      }
    } catch (DirectoryIteratorException e) {
      throw new IOException(e);
    }
    return ended;
  }

  private static boolean refuses(Path socket) throws IOException {
    try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      probe.configureBlocking(false);
      probe.connect(UnixDomainSocketAddress.of(socket));
      return false;
    } catch (ConnectException refused) {
      return true;
    }
  }

  private static void retire(Path file, Instant now) throws IOException {
    FileTime changed = (FileTime) Files.getAttribute(file, "unix:ctime", NOFOLLOW_LINKS);
    if ((mode(file) & IN_USE) == IN_USE) {
      Files.setAttribute(file, "unix:mode", UNUSED);
    } else if (changed.toInstant().plus(KEEP_UNUSED).isBefore(now)) {
      Files.delete(file);
    }
  }

  /**
   * Closes the socket but keeps its file. Other JVMs on the host then conclude that this JVM has
   * ended, and may take over its services at once. So the node must never again run a service under
   * the id that was passed to {@link #open}.
   */
  public void closeAsEnded() {
    try {
      channel.close();
    } catch (IOException e) {
      // If the socket cannot be closed now, Linux closes it when the JVM ends.
    }
  }

  /**
   * Deletes the socket's file, so that no other JVM concludes that this JVM, which keeps running,
   * has ended.
   */
  @Override
  public void close() {
    try {
      boolean onlyName =
          Files.getAttribute(file, "unix:nlink").equals(1) && file.endsWith(name(process, file));
      Files.delete(file);
      if (onlyName) {
        channel.close();
      }
    } catch (IOException e) {
      // The socket's file could not be deleted, so keep listening. The file may only have been
      // moved. If it came back and refused connections, other JVMs would take this JVM for dead.
    }
  }
}
