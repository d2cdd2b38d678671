package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.runtime.companion.CompanionLaunch;
import io.pacekeeper.runtime.companion.CompanionProcess;
import io.pacekeeper.runtime.companion.ContainerLayout;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.runtime.companion.LostVariables;
import io.pacekeeper.runtime.companion.OuterWatchdog;
import io.pacekeeper.runtime.external.AgentHost;
import io.pacekeeper.runtime.log.SafeLog;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The companion of a run, if it has one, and what its absence means for the node. */
final class NodeCompanion {
  private static final SafeLog LOG = new SafeLog(NodeCompanion.class);

  /** What is said of a node that requires a companion and has none: "node1 is ...". */
  static final String WITHOUT = "without the companion that it requires";

  /** What is said of a node whose companion is overdue, or has ended and is not back yet. */
  static final String NOT_YET = "its companion is not there yet, or not any more";

  private static final String CANNOT_REPORT = "its companion cannot report a crash: ";

  private final boolean required;
  private final @Nullable CompanionProcess process;
  private final String unguarded;
  private final boolean leavesProof;

  private NodeCompanion(
      boolean required, @Nullable CompanionProcess process, String unguarded, boolean leavesProof) {
    this.leavesProof = leavesProof;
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
    warnOfLostVariables(settings);
    boolean required = settings.companion() == Companion.REQUIRED;
    if (settings.companion() == Companion.OFF) {
      return new NodeCompanion(false, null, "companions are turned off", false);
    }
    CompanionProcess process = null;
    boolean processOne = false;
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
        processOne = ContainerLayout.isProcessOne();
        CompanionProcess.requireSupported();
        String layout = ContainerLayout.obstacle();
        if (!layout.isEmpty()) {
          LOG.warn(
              "cluster={} node={} is not guarded, because {}{}",
              settings.cluster(),
              settings.node(),
              CANNOT_REPORT,
              layout);
        }
        launch = launch.withLease(settings.options().lease().length());
        process =
            new CompanionProcess(
                settings.cluster(),
                settings.node(),
                AgentHost.provider() == null
                    ? launch
                    : launch.withAgents(settings.node(), settings.agentFolder()),
                timeouts(settings),
                listener(required, layout, mailbox));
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
    return new NodeCompanion(required, process, unguarded, process != null || processOne);
  }

  private static void warnOfLostVariables(RuntimeSettings settings) {
    List<String> lost = LostVariables.names();
    if (!lost.isEmpty()) {
      LOG.warn(
          "cluster={} node={} lacks these environment variables, because a shell has dropped them: {}; rename them with only letters, digits and underscores, or start pk-guard with bash, and java without sh; but if they choose another cluster or store, end all nodes before you start a changed node, or your services run twice",
          settings.cluster(),
          settings.node(),
          String.join(", ", lost));
    }
  }

  private static CompanionProcess.Timeouts timeouts(RuntimeSettings settings) {
    CompanionProcess.Timeouts timeouts =
        CompanionProcess.Timeouts.ofLease(settings.options().lease().length());
    return settings.peers().isOn() ? timeouts.outlasting(settings.peers().limit()) : timeouts;
  }

  /**
   * Returns the listener that tells the node of its companion.
   *
   * @param layout why even a working companion could not report a crash; empty if it could
   */
  static OuterWatchdog.Listener listener(
      boolean required, String layout, Consumer<? super Input> mailbox) {
    return new OuterWatchdog.Listener() {
      private boolean starting = true;

      @Override
      public void obstacleChanged(String reason) {
        starting &= reason.equals(DeathReporter.CONNECTING);
        if (starting) {
          return; // The node has said so from the beginning.
        }
        // The node stays eligible, because such a companion still kills a paused JVM.
        String why = reason.isEmpty() ? layout : reason;
        mailbox.accept(new Input.CompanionChanged(why.isEmpty() ? "" : CANNOT_REPORT + why));
      }

      @Override
      public void guards() {
        if (required) {
          mailbox.accept(new Input.EligibilityChanged(null));
        }
      }

      @Override
      public void doesNotGuard() {
        mailbox.accept(new Input.CompanionChanged(NOT_YET));
        if (required) {
          mailbox.accept(new Input.EligibilityChanged(WITHOUT));
        }
      }
    };
  }

  /** Returns what guards the node from outside, or null if nothing does. */
  @Nullable OuterWatchdog outerWatchdog() {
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

  /** Returns whether the node is to exchange {@link DeathProofs}. */
  boolean leavesProof() {
    return leavesProof;
  }

  void end() {
    if (process != null) {
      process.close();
    }
  }
}
