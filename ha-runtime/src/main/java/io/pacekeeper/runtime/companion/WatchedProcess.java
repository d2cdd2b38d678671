package io.pacekeeper.runtime.companion;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * A process on this host. Process ids are reused, so the start time is part of its identity.
 *
 * <p>The companion does not report a death before the kernel has freed the JVM's memory. Linux
 * closes a process's files only after that, so an earlier successor could find a port or a lock
 * still taken.
 *
 * @param pid the process id
 * @param startTicks the start time, in clock ticks since the host started
 */
record WatchedProcess(long pid, long startTicks) implements CompanionWatch.Target {
  private static final int REHEARSALS = 100;

  static WatchedProcess thisJvm() throws IOException {
    ProcessStat stat = ProcessStat.read("self");
    return new WatchedProcess(stat.pid(), stat.startTicks());
  }

  /**
   * Calls {@link #isGone} many times, for a living and a missing process, so that the JIT has
   * compiled the check before a real death.
   */
  void rehearse() {
    WatchedProcess nobody = new WatchedProcess(0, 0);
    for (int i = 0; i < REHEARSALS; i++) {
      isGone();
      nobody.isGone();
    }
  }

  /**
   * Returns why the companion cannot watch this process through /proc, or null if the process can
   * be watched.
   */
  @Nullable String problem() {
    try {
      ProcessStat stat = ProcessStat.read(Long.toString(pid));
      return stat.startTicks() == startTicks
          ? null
          : "the process " + pid + " has another start time than expected";
    } catch (IOException e) {
      return "/proc shows no process " + pid + " here: " + e.getMessage();
    }
  }

  @Override
  public boolean isGone() {
    try {
      ProcessStat stat = ProcessStat.read(Long.toString(pid));
      return stat.startTicks() != startTicks || stat.isGone();
    } catch (NoSuchFileException e) {
      return isProcThere();
    } catch (IOException e) {
      // The process may have ended while its file in /proc was read. Count the process as alive
      // until the next check.
      return false;
    }
  }

  /** Returns whether /proc works. If not, a missing file does not mean that the process is gone. */
  private static boolean isProcThere() {
    try {
      return ProcessStat.read("self").pid() == ProcessHandle.current().pid();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void kill() {
    if (!isGone()) {
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  @Override
  public String toString() {
    return "process " + pid;
  }
}
