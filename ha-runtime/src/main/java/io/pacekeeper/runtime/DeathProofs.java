package io.pacekeeper.runtime;

import io.pacekeeper.runtime.companion.LifeSocket;
import io.pacekeeper.runtime.log.SafeLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sockets that prove the end of this JVM to the next one on its machine. */
final class DeathProofs {
  private static final SafeLog LOG = new SafeLog(DeathProofs.class);

  private final String name;
  private final String folder;
  private final String process;

  // Guarded by this.
  private @Nullable LifeSocket ofProcess;
  private @Nullable LifeSocket ofIncarnation;

  private volatile boolean kept;

  /**
   * Creates them without a socket.
   *
   * @param name the cluster and the node, for the log
   * @param process the id of this JVM, which is also that of its first incarnation
   */
  DeathProofs(String name, String folder, String process) {
    this.name = name;
    this.folder = folder;
    this.process = process;
  }

  /** Leaves the proof for this JVM, and returns the ids that earlier JVMs have left one for. */
  synchronized Set<String> exchange() {
    try {
      ofProcess = LifeSocket.open(Path.of(folder), process);
      return ofProcess.endedProcesses(Instant.now());
    } catch (IOException | RuntimeException e) {
      failed(e);
      return Set.of();
    }
  }

  /** Leaves one for a later incarnation, too, because a revoked lease does not name its JVM. */
  synchronized void joinedAgain(String incarnation) {
    if (ofProcess == null) {
      return;
    }
    if (ofIncarnation != null) {
      ofIncarnation.close();
      ofIncarnation = null;
    }
    try {
      ofIncarnation = LifeSocket.open(Path.of(folder), incarnation);
    } catch (IOException | RuntimeException e) {
      failed(e);
    }
  }

  private void failed(Exception e) {
    LOG.info(
        "{} can leave no proof of its death in {} ({}), so if no companion reports it, services wait for the lease: set java.io.tmpdir to another folder with a short path on a local volume",
        name,
        folder,
        e.getMessage());
  }

  /**
   * Makes {@link #close} leave the socket files behind, as if the JVM had died. The next node on
   * this machine takes those files as proof that this node runs nothing, and need not wait for its
   * lease to expire. A node calls this method if it has stopped all its resources but could not
   * reach the store to say so.
   */
  void keep() {
    kept = true;
  }

  synchronized void close() {
    Stream.of(ofProcess, ofIncarnation)
        .filter(Objects::nonNull)
        .forEach(kept ? LifeSocket::closeAsEnded : LifeSocket::close);
    ofProcess = null;
    ofIncarnation = null;
  }
}
