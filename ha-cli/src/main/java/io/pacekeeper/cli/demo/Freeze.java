package io.pacekeeper.cli.demo;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Keeps processes frozen until it is closed, or until this JVM ends in any way. */
final class Freeze implements AutoCloseable {
  /** Java cannot send these signals. The shell waits for the end of its input. */
  private static final String SCRIPT =
      "trap '' INT HUP TERM; kill -STOP \"$@\" && echo && read -r line; kill -CONT \"$@\"";

  private final Process shell;

  private Freeze(Process shell) {
    this.shell = shell;
  }

  /** Freezes a process with its descendants, or returns null if this system cannot. */
  static @Nullable Freeze of(ProcessHandle process) {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "freeze"));
    process.descendants().forEach(child -> command.add(Long.toString(child.pid())));
    command.add(Long.toString(process.pid()));
    try {
      Freeze freeze =
          new Freeze(
              new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start());
      if (freeze.awaitConfirmation()) {
        return freeze;
      }
      freeze.close();
      return null;
    } catch (IOException noShell) {
      return null;
    }
  }

  private boolean awaitConfirmation() {
    FutureTask<Boolean> confirmed = new FutureTask<>(this::isConfirmed);
    Thread.ofPlatform().name("freeze").daemon().start(confirmed);
    try {
      return Uninterruptibles.getUninterruptibly(confirmed, 10, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  private boolean isConfirmed() {
    try {
      return shell.getInputStream().read() >= 0;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() {
    try {
      shell.getOutputStream().close();
    } catch (IOException e) {
      // The shell has ended already.
    }
  }
}
