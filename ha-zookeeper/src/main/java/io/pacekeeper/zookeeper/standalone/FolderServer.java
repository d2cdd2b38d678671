package io.pacekeeper.zookeeper.standalone;

import io.pacekeeper.core.document.LeaseDocument.State;
import java.io.File;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.Util;

/**
 * An embedded ZooKeeper server on the loopback address, configured to keep few and small files.
 * ZooKeeper's own launcher is not used, because it sets system properties, deletes old files only
 * once an hour, and does not report a failure.
 *
 * <p>The server never uses ZooKeeper's default port 2181, because any other application on the host
 * that uses the default address would then connect to it. That application would seem ready to take
 * over, but would lose its store as soon as this JVM ends.
 */
final class FolderServer extends ZooKeeperServer implements AutoCloseable {
  private static final int TICK_MILLIS = 500;
  private static final int MIN_SESSION_MILLIS = 1_000;
  private static final int MAX_SESSION_MILLIS = 60_000;
  private static final long LOG_STEP_BYTES = 1 << 20;
  private static final long MAX_LOG_BYTES = 4 << 20;
  private static final int SNAPSHOTS = 2;

  private final FileTxnSnapLog files;
  private final Runnable onFailure;
  private final NIOServerCnxnFactory connections = new NIOServerCnxnFactory();

  /** Keeps a late snapshot out of a folder that has been unlocked. */
  private final Object snapshotLock = new Object();

  private boolean closed;

  private FolderServer(FileTxnSnapLog files, Runnable onFailure) {
    super(files, TICK_MILLIS, MIN_SESSION_MILLIS, MAX_SESSION_MILLIS, -1, new ShortLogs(files), "");
    this.files = files;
    this.onFailure = onFailure;
  }

  /** Asks for a snapshot as soon as a log is full. ZooKeeper's setting is for the whole JVM. */
  private static final class ShortLogs extends ZKDatabase {
    ShortLogs(FileTxnSnapLog files) {
      super(files);
    }

    @Override
    public long getTxnSize() {
      long size = super.getTxnSize();
      return size > MAX_LOG_BYTES ? Long.MAX_VALUE : size;
    }
  }

  /**
   * Starts a server.
   *
   * @param port the port that it takes if that is free
   * @param onFailure called if the server cannot go on
   */
  static FolderServer start(Path data, int port, Runnable onFailure)
      throws IOException, InterruptedException {
    ServerClasses.initialize();
    FileTxnLog.setPreallocSize(LOG_STEP_BYTES);
    FolderServer server =
        new FolderServer(new FileTxnSnapLog(data.toFile(), data.toFile()), onFailure);
    server.startdata();
    server.connections.configure(loopback(isFree(port) ? port : 0), 0);
    try {
      server.connections.startup(server);
    } catch (IOException | RuntimeException | Error e) {
      server.close();
      throw e;
    }
    return server;
  }

  private static boolean isFree(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(loopback(port));
      return true;
    } catch (BindException e) {
      return false;
    }
  }

  private static InetSocketAddress loopback(int port) throws IOException {
    return new InetSocketAddress(InetAddress.getAllByName(StandaloneFolder.HOST)[0], port);
  }

  InetSocketAddress address() {
    return connections.getLocalAddress();
  }

  /** Unlike ZooKeeper's, it does not end the JVM if it fails, and is on disk before logs go. */
  @Override
  public File takeSnapshot() throws IOException {
    synchronized (snapshotLock) {
      if (closed) {
        throw new IOException("the server has stopped");
      }
      ZKDatabase database = getZKDatabase();
      File snapshot = files.save(database.getDataTree(), database.getSessionWithTimeOuts(), true);
      deleteOldFiles();
      return snapshot;
    }
  }

  private void deleteOldFiles() throws IOException {
    // First, so that a log that begins meanwhile is not among them.
    List<File> old;
    try (Stream<Path> all = Files.list(files.getSnapDir().toPath())) {
      old = new ArrayList<>(all.map(Path::toFile).toList());
    }
    List<File> snapshots = files.findNValidSnapshots(SNAPSHOTS);
    if (snapshots.size() == SNAPSHOTS) {
      long oldest = Util.getZxidFromName(snapshots.get(SNAPSHOTS - 1).getName(), "snapshot");
      old.removeAll(snapshots);
      old.removeAll(List.of(files.getSnapshotLogs(oldest)));
      for (File file : old) {
        if (Util.isLogFileName(file.getName()) || Util.isSnapshotFileName(file.getName())) {
          Files.deleteIfExists(file.toPath());
        }
      }
    }
  }

  @Override
  protected void setState(State next) {
    super.setState(next);
    if (next == State.ERROR) {
      onFailure.run();
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (snapshotLock) {
      closed = true;
    }
    // An interrupted thread would not wait until the server has stopped writing.
    boolean interrupted = Thread.interrupted();
    try {
      connections.shutdown();
      files.close();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
