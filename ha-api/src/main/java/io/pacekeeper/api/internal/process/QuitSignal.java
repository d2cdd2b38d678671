package io.pacekeeper.api.internal.process;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Unblocks SIGQUIT, which Java leaves blocked in the programs that it starts if the application has
 * chosen the launch mechanism {@code VFORK}. Daemons inherit that, and some are stopped with this
 * signal. Neither Java nor a shell can unblock it, but GNU's env can.
 */
final class QuitSignal {
  private static final String ENV = "/usr/bin/env";
  private static final String OPTION = "--default-signal=QUIT";
  private static final long TIMEOUT_SECONDS = 5;

  private static volatile @Nullable Boolean supported;

  private QuitSignal() {}

  /**
   * Returns a command that runs another in the same process, with the signal if that is possible.
   */
  static List<String> unblocked(List<String> command) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(command);
    if (isSupported()) {
      all.addAll(0, List.of(ENV, OPTION));
    }
    return all;
  }

  private static boolean isSupported() throws IOException, InterruptedException {
    if (supported == null && new File(ENV).canExecute()) {
      Process trial = new ProcessBuilder(ENV, OPTION, "/bin/sh", "-c", ":").start();
      try {
        if (trial.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
          supported = trial.exitValue() == 0;
        }
      } finally {
        trial.destroyForcibly();
      }
    }
    Boolean known = supported;
    return known != null && known;
  }
}
