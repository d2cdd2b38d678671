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
import io.pacekeeper.runtime.lease.KernelTimer;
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

  private static final String UNSUPPORTED = "this kind of store does not support companions";
  private static final String CANNOT_REPORT = "its companion cannot report a crash: ";

  private final RuntimeSettings settings;
  private final @Nullable CompanionProcess process;
  private final String unguarded;

  /** Why the node lacks a companion that it wants, or why that cannot report; empty otherwise. */
  private final String lack;

  private NodeCompanion(
      RuntimeSettings settings, @Nullable CompanionProcess process, String unguarded, String lack) {
    this.settings = settings;
    this.process = process;
    this.unguarded = unguarded;
    this.lack = lack;
  }

  /**
   * Creates the companion of a run; {@link #begin} starts its process.
   *
   * @param mailbox is told when the companion begins or stops to guard the node
   * @param works is told whether there is a companion that would kill the JVM
   */
  static NodeCompanion of(
      RuntimeSettings settings, Consumer<? super Input> mailbox, Consumer<Boolean> works) {
    warnOfLostVariables(settings);
    boolean required = settings.companion() == Companion.REQUIRED;
    if (settings.companion() == Companion.OFF) {
      return new NodeCompanion(settings, null, "companions are turned off", "");
    }
    try {
      CompanionLaunch launch = settings.companions().get();
      if (launch == null && required) {
        throw new HaException(UNSUPPORTED);
      } else if (launch == null) {
        return new NodeCompanion(settings, null, UNSUPPORTED, "");
      }
      CompanionProcess.requireSupported();
      String layout = ContainerLayout.obstacle();
      launch = launch.withLease(settings.options().lease().length());
      CompanionProcess process =
          new CompanionProcess(
              settings.cluster(),
              settings.node(),
              AgentHost.provider() == null
                  ? launch
                  : launch.withAgents(settings.node(), settings.agentFolder()),
              timeouts(settings),
              listener(required, layout, mailbox, works));
      return new NodeCompanion(settings, process, NodeDetails.COMPANION_STARTING, layout);
    } catch (HaException e) {
      String lack = String.valueOf(e.getMessage());
      return new NodeCompanion(settings, null, "it has no companion: " + lack, lack);
    }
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
      boolean required, String layout, Consumer<? super Input> mailbox, Consumer<Boolean> works) {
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
        works.accept(true);
        if (required) {
          mailbox.accept(new Input.EligibilityChanged(null));
        }
      }

      @Override
      public void lost() {
        works.accept(false);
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
    return settings.companion() == Companion.REQUIRED;
  }

  /** Returns what speaks against the node from the beginning on, or null. */
  @Nullable String obstacle() {
    return isRequired() ? WITHOUT : null;
  }

  /** Returns why nothing guards the node at the beginning. */
  String unguarded() {
    return unguarded;
  }

  /**
   * Starts the companion, and logs what the node lacks.
   *
   * @param safeWithout whether the node would need a companion only for a quicker failover
   */
  void begin(boolean safeWithout) {
    if (!lack.isEmpty()) {
      logLack(safeWithout);
    }
    if (process != null) {
      process.start();
    }
  }

  private void logLack(boolean safeWithout) {
    boolean endsWithContainer = process != null || ContainerLayout.isProcessOne();
    if (safeWithout && endsWithContainer) {
      LOG.info(
          "cluster={} node={} ends with exit status {} if it is paused past its lease. After a crash, its services wait until its container is back or its lease has ended; under pk-guard they would fail over at once",
          settings.cluster(),
          settings.node(),
          KernelTimer.exitStatus());
    } else if (process != null) {
      LOG.warn(
          "cluster={} node={} is not guarded, because {}{}",
          settings.cluster(),
          settings.node(),
          CANNOT_REPORT,
          lack);
    } else {
      LOG.warn(
          "cluster={} node={} has no companion: {}; {}",
          settings.cluster(),
          settings.node(),
          lack,
          isRequired() ? "nothing can run on it" : "nobody reports its crash");
    }
  }

  void end() {
    if (process != null) {
      process.close();
    }
  }
}
