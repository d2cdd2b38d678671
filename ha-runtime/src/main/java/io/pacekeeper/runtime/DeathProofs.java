package io.pacekeeper.runtime;

import io.pacekeeper.runtime.companion.LifeSocket;
import io.pacekeeper.runtime.log.SafeLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The sockets that prove the end of this JVM to the next one on its machine. Each folder gets a
 * socket of its own, and each socket is a proof by itself, because the next JVM may share only one
 * of the folders.
 */
final class DeathProofs {
  private static final SafeLog LOG = new SafeLog(DeathProofs.class);

  private final String name;
  private final List<String> folders;
  private final String process;

  // Guarded by this.
  private List<LifeSocket> ofProcess = List.of();
  private List<LifeSocket> ofIncarnation = List.of();

  private volatile boolean kept;

  /**
   * Creates them without a socket.
   *
   * @param name the cluster and the node, for the log
   * @param process the id of this JVM, which is also that of its first incarnation
   */
  DeathProofs(String name, List<String> folders, String process) {
    this.name = name;
    this.folders = folders.stream().distinct().toList();
    this.process = process;
  }

  /**
   * Returns the folders that can outlive this JVM. The containers of a Kubernetes pod share {@code
   * /dev/shm}, also across a restart, but in plain Docker only a volume survives.
   */
  static List<String> folders() {
    return List.of(System.getProperty("java.io.tmpdir"), "/dev/shm");
  }

  /** Leaves the proof for this JVM, and returns the ids that earlier JVMs have left one for. */
  synchronized Set<String> exchange() {
    ofProcess = open(process);
    Set<String> ended = new HashSet<>();
    for (LifeSocket socket : ofProcess) {
      try {
        ended.addAll(socket.endedProcesses(Instant.now()));
      } catch (IOException | RuntimeException e) {
        LOG.debug("{} cannot read the proofs of earlier JVMs", name, e);
      }
    }
    return ended;
  }

  /** Leaves one for a later incarnation, too, because a revoked lease does not name its JVM. */
  synchronized void joinedAgain(String incarnation) {
    if (!ofProcess.isEmpty()) {
      ofIncarnation.forEach(LifeSocket::close);
      ofIncarnation = open(incarnation);
    }
  }

  private List<LifeSocket> open(String id) {
    List<LifeSocket> sockets = new ArrayList<>();
    StringJoiner failures = new StringJoiner(" or ");
    for (String folder : folders) {
      try {
        sockets.add(LifeSocket.open(Path.of(folder), id));
      } catch (IOException | RuntimeException e) {
        failures.add(folder + " (" + e.getMessage() + ")");
      }
    }
    if (sockets.isEmpty()) {
      LOG.info(
          "{} can leave no proof of its death in {}, so if no companion reports it, services wait for the lease: set java.io.tmpdir to another folder with a short path on a local volume",
          name,
          failures);
    }
    return sockets;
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
    Stream.concat(ofProcess.stream(), ofIncarnation.stream())
        .forEach(kept ? LifeSocket::closeAsEnded : LifeSocket::close);
    ofProcess = List.of();
    ofIncarnation = List.of();
  }
}
