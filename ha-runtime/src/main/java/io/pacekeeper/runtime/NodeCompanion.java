package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.StoredText;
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
      return new NodeCompanion(settings, null, StoredText.COMPANIONS_OFF, "");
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
      // A node that requires a companion must know that it works before a service starts.
      launch = required ? launch : launch.withLateReporter();
      CompanionProcess process =
          new CompanionProcess(
              settings.cluster(),
              settings.node(),
              AgentHost.provider() == null
                  ? launch
                  : launch.withAgents(settings.node(), settings.agentFolder()),
              timeouts(settings),
              listener(required, !layout.isEmpty(), mailbox, works));
      return new NodeCompanion(settings, process, NodeDetails.COMPANION_STARTING, layout);
    } catch (HaException e) {
      String lack = String.valueOf(e.getMessage());
      String unguarded =
          ContainerLayout.isProcessOne()
              ? StoredText.PLAIN_CONTAINER
              : "it has no companion: " + lack;
      return new NodeCompanion(settings, null, unguarded, lack);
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
   * @param plainContainer whether even a working companion ends before it can report a crash
   */
  static OuterWatchdog.Listener listener(
      boolean required,
      boolean plainContainer,
      Consumer<? super Input> mailbox,
      Consumer<Boolean> works) {
    return new OuterWatchdog.Listener() {
      private boolean starting = true;

      @Override
      public void obstacleChanged(String reason) {
        starting &= reason.equals(DeathReporter.CONNECTING);
        if (starting) {
          return; // The node has said so from the beginning.
        }
        // The node stays eligible, because such a companion still kills a paused JVM.
        String ifWorking = plainContainer ? StoredText.PLAIN_CONTAINER : "";
        mailbox.accept(
            new Input.CompanionChanged(reason.isEmpty() ? ifWorking : CANNOT_REPORT + reason));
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
        works.accept(false); // One that hangs as it starts is not lost yet.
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
   * Starts the companion, and logs what the node lacks. With the timer, a plain container is only
   * slower after a crash, unless it runs external agents.
   */
  void begin(boolean hasTimer, boolean runsAgents) {
    boolean plainContainer = ContainerLayout.isProcessOne() || (process != null && !lack.isEmpty());
    boolean safe = hasTimer && plainContainer;
    if (safe) {
      LOG.info(
          "cluster={} node={} ends with exit status {} if it is paused past its lease. After a crash, its services by default wait until its container is back or its lease has ended; with pk-guard and a companion, they would fail over at once",
          settings.cluster(),
          settings.node(),
          KernelTimer.exitStatus());
    }
    if (!lack.isEmpty() && (!safe || runsAgents)) {
      warnOfLack();
    }
    if (process != null) {
      process.start();
    }
  }

  private void warnOfLack() {
    if (process != null) {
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
