package io.pacekeeper.runtime.lease;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Ends this JVM with SIGKILL, so with status 137, and needs no other program. Java refuses to kill
 * its own process id, but Linux takes the id of any of its threads for the whole process.
 */
final class SelfKill implements Halter {
  private final ProcessHandle thread;

  /** Throws if that cannot work here. */
  SelfKill() throws IOException {
    long pid = ProcessHandle.current().pid();
    if (pid == 1) {
      throw new IOException("process 1 ignores its own SIGKILL");
    }
    if (!Path.of("/proc/self").toRealPath().endsWith(Long.toString(pid))) {
      throw new IOException("/proc has the ids of another namespace");
    }
    // The oldest comes first. It has created the JVM, and lives as long.
    try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
      thread =
          threads
              .map(path -> Long.parseLong(String.valueOf(path.getFileName())))
              .filter(id -> id != pid)
              .findFirst()
              .flatMap(ProcessHandle::of)
              .orElseThrow();
    }
  }

  @Override
  public void halt(int status) {
    thread.destroyForcibly();
  }
}
