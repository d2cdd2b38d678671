package io.pacekeeper.lab.day;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A terminal ends what it has started, and nothing else. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the GNU tools")
class TerminalTest {
  @TempDir Path folder;

  @Test
  void aStoredIdThatIsNowAnotherProcessIsNotSignalled() throws Exception {
    Process other = new ProcessBuilder("cat").start();
    try {
      try (Terminal terminal = new Terminal(folder, "localhost:2181")) {
        terminal.run("echo " + other.pid() + " > node1.pid");

        assertThat(terminal.run("kill -9 $(cat node1.pid)").output())
            .containsExactly("kill: " + other.pid() + " does not run in this terminal");
      }
      other.getOutputStream().close();
      assertThat(other.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(other.exitValue()).as("it has ended by itself").isZero();
    } finally {
      other.destroyForcibly();
    }
  }

  @Test
  void whatRunsInTheBackgroundCanBeKilledAndEndsWithTheTerminal() throws Exception {
    ProcessHandle left;
    try (Terminal terminal = new Terminal(folder, "localhost:2181")) {
      ProcessHandle killed = inBackground(terminal);
      left = inBackground(terminal);

      assertThat(terminal.run("kill " + killed.pid()).status()).isZero();

      await().until(() -> hasEnded(killed));
      assertThat(hasEnded(left)).isFalse();
    }
    await().until(() -> hasEnded(left));
  }

  private static ProcessHandle inBackground(Terminal terminal) throws Exception {
    String pid = terminal.run("sleep 120 & echo $!").output().get(0);
    return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
  }

  /** An orphan that nobody reaps counts as alive, but has no command any more. */
  private static boolean hasEnded(ProcessHandle process) {
    return process.info().command().isEmpty();
  }
}
