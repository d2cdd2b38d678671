package io.pacekeeper.lab.processes;

import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The one place where the lab turns processes into ids for {@code kill} and the freezer. It takes
 * handles, because a handle knows its process by its start time, too, and an id can be used again.
 */
public final class Signals {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private Signals() {}

  /** Sends a signal to those processes that live, in this order; returns whether all got it. */
  public static boolean send(String signal, List<ProcessHandle> processes) {
    List<String> ids = idsOfLiving(processes);
    if (ids.isEmpty()) {
      return processes.isEmpty();
    }
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "kill \"$@\"", "kill", "-" + signal));
    command.addAll(ids);
    try {
      ProgramExecution kill = ProgramExecution.of(new ProcessBuilder(command), "", TIMEOUT);
      return kill.status() == 0 && ids.size() == processes.size();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns the ids of those processes that live, to be used at once. Refuses ids below 2: they
   * stand for init, for the caller, or for whole groups.
   */
  public static List<String> idsOfLiving(List<ProcessHandle> processes) {
    List<String> ids = new ArrayList<>();
    for (ProcessHandle process : processes) {
      if (process.pid() < 2) {
        throw new IllegalArgumentException(
            "the id " + process.pid() + " is refused: name a process that the lab has started");
      }
      if (process.isAlive()) {
        ids.add(Long.toString(process.pid()));
      }
    }
    return ids;
  }
}
