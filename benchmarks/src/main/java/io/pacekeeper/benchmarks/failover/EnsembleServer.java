package io.pacekeeper.benchmarks.failover;

import io.pacekeeper.programs.Ensemble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** The JVM of a server of an {@link Ensemble}: ends when whoever started it does. */
public final class EnsembleServer {
  private EnsembleServer() {}

  /** Starts servers as they are: each with its log on disk, and every write forced to it. */
  public static Ensemble start(int count, Path folder) throws IOException {
    return new Ensemble(
        folder,
        count,
        List.of(
            "tickTime=500",
            "initLimit=40",
            "syncLimit=20",
            "minSessionTimeout=1000",
            "maxSessionTimeout=60000"),
        file -> DrivenJvm.command(List.of(), EnsembleServer.class, List.of(file)));
  }

  /** Takes the server's configuration file. */
  public static void main(String[] args) {
    Thread.ofPlatform().name("parent").daemon().start(EnsembleServer::awaitParent);
    QuorumPeerMain.main(args);
  }

  private static void awaitParent() {
    try {
      while (System.in.read() >= 0) {
        // Nothing is said to it.
      }
    } catch (IOException e) {
      // As if it had ended.
    }
    Runtime.getRuntime().halt(0);
  }
}
