package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.runtime.companion.CompanionLaunch;
import io.pacekeeper.runtime.companion.CompanionProcess;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.runtime.companion.LifeSocket;
import io.pacekeeper.runtime.companion.OuterGuard;
import io.pacekeeper.runtime.external.AgentHost;
import io.pacekeeper.runtime.log.SafeLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The companion of a run, if it has one, and what its absence means for the node. */
final class NodeCompanion {
  private static final SafeLog LOG = new SafeLog(NodeCompanion.class);

  /** What is said of a node that requires a companion and has none: "node1 is ...". */
  static final String WITHOUT = "without the companion that it requires";

  /** What is said of a node whose companion is overdue, or has ended and is not back yet. */
  static final String NOT_YET = "its companion is not there yet, or not any more";

  private final boolean required;
  private final @Nullable CompanionProcess process;
  private final String unguarded;
  private volatile @Nullable LifeSocket socket;
  private volatile boolean keepsProof;

  private NodeCompanion(boolean required, @Nullable CompanionProcess process, String unguarded) {
    this.required = required;
    this.process = process;
    this.unguarded = unguarded;
  }

  /**
   * Creates the companion of a run; {@link #begin} starts its process.
   *
   * @param mailbox is told when the companion begins or stops to guard the node
   */
  static NodeCompanion of(RuntimeSettings settings, Consumer<? super Input> mailbox) {
    boolean required = settings.companion() == Companion.REQUIRED;
    if (settings.companion() == Companion.OFF) {
      return new NodeCompanion(false, null, "companions are turned off");
    }
    CompanionProcess process = null;
    String unguarded = NodeDetails.COMPANION_STARTING;
    try {
      CompanionLaunch launch = settings.companions().get();
      if (launch == null) {
        unguarded = "this kind of store does not support companions";
      }
      if (launch == null && required) {
        throw new HaException("this kind of store does not support companions");
      }
      if (launch != null) {
        CompanionProcess.requireSupported();
        process =
            new CompanionProcess(
                settings.cluster(),
                settings.node(),
                AgentHost.provider() == null
                    ? launch
                    : launch.withAgents(settings.node(), settings.agentFolder()),
                terms(settings),
                listener(required, mailbox));
      }
    } catch (HaException e) {
      unguarded = "it has no companion: " + e.getMessage();
      LOG.warn(
          "cluster={} node={} has no companion: {}{}",
          settings.cluster(),
          settings.node(),
          e.getMessage(),
          required ? "; nothing can run on it" : "; the lease alone guards it");
    }
    return new NodeCompanion(required, process, unguarded);
  }

  private static CompanionProcess.Terms terms(RuntimeSettings settings) {
    CompanionProcess.Terms terms =
        CompanionProcess.Terms.ofLease(settings.options().lease().length());
    return settings.peers().isOn() ? terms.outlasting(settings.peers().limit()) : terms;
  }

  static OuterGuard.Listener listener(boolean required, Consumer<? super Input> mailbox) {
    return new OuterGuard.Listener() {
      private boolean starting = true;

      @Override
      public void obstacleChanged(String reason) {
        starting &= reason.equals(DeathReporter.CONNECTING);
        if (starting) {
          return; // The node has said so from the beginning.
        }
        // The node stays eligible, because such a companion still kills a paused JVM.
        mailbox.accept(
            new Input.GuardChanged(
                reason.isEmpty() ? "" : "its companion cannot report a crash: " + reason));
      }

      @Override
      public void guards() {
        if (required) {
          mailbox.accept(new Input.EligibilityChanged(null));
        }
      }

      @Override
      public void doesNotGuard() {
        mailbox.accept(new Input.GuardChanged(NOT_YET));
        if (required) {
          mailbox.accept(new Input.EligibilityChanged(WITHOUT));
        }
      }
    };
  }

  /** Returns what guards the node from outside, or null if nothing does. */
  @Nullable OuterGuard outerGuard() {
    return process;
  }

  boolean isRequired() {
    return required;
  }

  /** Returns what speaks against the node from the beginning on, or null. */
  @Nullable String obstacle() {
    return required ? WITHOUT : null;
  }

  /** Returns why nothing guards the node at the beginning. */
  String unguarded() {
    return unguarded;
  }

  void begin() {
    if (process != null) {
      process.start();
    }
  }

  /**
   * Leaves a proof of this JVM's end for the next one, and returns the earlier JVMs that have left
   * one.
   */
  Set<String> exchangeProofs(RuntimeSettings settings, String id) {
    if (process == null) {
      return Set.of();
    }
    String folder = System.getProperty("java.io.tmpdir");
    try {
      LifeSocket own = LifeSocket.open(Path.of(folder), id);
      socket = own;
      return own.endedProcesses(Instant.now());
    } catch (IOException | RuntimeException e) {
      LOG.info(
          "cluster={} node={} can leave no proof of its death in {} ({}), so if its companion dies with it, services wait for the lease: set java.io.tmpdir to another folder with a short path on a local volume",
          settings.cluster(),
          settings.node(),
          folder,
          e.getMessage());
      return Set.of();
    }
  }

  /** Everything has stopped, so the end of this run may count as that of its JVM. */
  void keepProof() {
    keepsProof = true;
  }

  void end() {
    LifeSocket own = socket;
    if (own != null && keepsProof) {
      own.closeAsEnded();
    } else if (own != null) {
      own.close();
    }
    if (process != null) {
      process.close();
    }
  }
}
