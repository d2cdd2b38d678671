package io.pacekeeper.runtime;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.runtime.companion.ContainerLayout;
import io.pacekeeper.runtime.lease.Halter;
import io.pacekeeper.runtime.lease.KernelTimer;
import io.pacekeeper.runtime.lease.LeaseWatchdog;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node sets the {@link KernelTimer}, and tells the cluster whether a pause of the
 * JVM is covered. A node needs the timer while it has no companion, and in a container, which can
 * be frozen with its companion. Other nodes set it only if that causes no warning about native
 * access.
 */
final class PauseCover {
  private static final BackgroundLog LOG = new BackgroundLog(PauseCover.class);

  private final RuntimeSettings settings;
  private final LeaseWatchdog watchdog;
  private final Consumer<? super Input> mailbox;

  // Guarded by this.
  private boolean hasTimer;
  private @Nullable String obstacle;
  private @Nullable String told;

  PauseCover(RuntimeSettings settings, LeaseWatchdog watchdog, Consumer<? super Input> mailbox) {
    this.settings = settings;
    this.watchdog = watchdog;
    this.mailbox = mailbox;
  }

  /**
   * Sets the timer if the node wants it now, and returns whether the node has it. Call this before
   * the loop starts, and whenever the companion is lost or back. A timer stays once it is set.
   */
  synchronized boolean update(boolean hasCompanion) {
    if (!fitsTimer()) {
      return false;
    }
    boolean needed = !hasCompanion || ContainerLayout.isContainer();
    if (!hasTimer && obstacle == null && (needed || KernelTimer.hasNativeAccess())) {
      try {
        watchdog.use(KernelTimer.open());
        hasTimer = true;
      } catch (HaException e) {
        obstacle = e.getMessage();
      }
    }
    tell(needed && obstacle != null ? obstacle : "");
    return hasTimer;
  }

  private void tell(String uncovered) {
    if (uncovered.equals(told)) {
      return;
    }
    mailbox.accept(new Input.PauseCoverChanged(uncovered));
    told = uncovered;
    if (!uncovered.isEmpty()) {
      LOG.warn(
          "cluster={} node={} has no kernel timer, so it can work beside its successor after a long pause; {}",
          settings.cluster(),
          settings.node(),
          uncovered);
    }
  }

  /**
   * Returns whether the deadlines are on the kernel's clock, and are meant to end the JVM. The
   * clock of a standalone node skips pauses, so the timer would end that JVM at a breakpoint.
   */
  private boolean fitsTimer() {
    return settings.clock().equals(Clock.system()) && settings.halter().equals(Halter.jvm());
  }
}
