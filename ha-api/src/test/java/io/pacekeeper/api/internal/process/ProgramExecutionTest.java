package io.pacekeeper.api.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class ProgramExecutionTest {
  private static final Duration AMPLE = Duration.ofSeconds(30);

  /** A process that acts later unless it is killed. */
  private static final String LATE = "sh -c 'echo ready; sleep 10; echo late' >pipe";

  @TempDir Path folder;

  private ProcessBuilder script(String shell, String script) {
    return ProgramExecution.builder(List.of(shell, "-c", script), Map.of())
        .directory(folder.toFile());
  }

  private ProgramExecution run(String script, String input) throws Exception {
    return ProgramExecution.of(script("/bin/sh", script), input, AMPLE);
  }

  @Test
  void anExecutionHasTheStatusAndBothOutputsOfTheProgram() throws Exception {
    assertThat(run("cat; echo wrong >&2; exit 3", "hello"))
        .isEqualTo(new ProgramExecution(3, "hello", "wrong\n"));
  }

  @Test
  void aProgramGetsSigquit() throws Exception {

    assertThat(run("trap 'echo quit' QUIT; kill -s QUIT $$; :", "").out()).isEqualTo("quit\n");
  }

  @Test
  void onlyTheEndOfALongOutputIsKept() throws Exception {
    ProgramExecution execution =
        run("yes | head -c 400000; echo end; yes | head -c 400000 >&2", "");

    assertThat(execution.out()).hasSize(ProgramExecution.MAX_OUTPUT_BYTES).endsWith("y\nend\n");
    assertThat(execution.err()).hasSize(ProgramExecution.MAX_OUTPUT_BYTES);
  }

  @Test
  void aProgramThatPrintsWithoutEndAndNeverReadsStillTimesOut() throws Exception {
    String input = "x".repeat(ProgramExecution.MAX_INPUT_BYTES);

    assertThat(
            ProgramExecution.of(script("/bin/sh", "yes"), input, Duration.ofMillis(50)).timedOut())
        .isTrue();
  }

  @Test
  void anInputThatNoPipeHoldsIsRefused() {
    assertThatThrownBy(() -> run("", "x".repeat(ProgramExecution.MAX_INPUT_BYTES + 1)))
        .hasMessage("the input has 65537 bytes: leave at most 65536");
  }

  @Test
  void aTimeoutKillsAChildThatHasLostItsParent() throws Exception {
    assumeTrue(ProgramExecution.hasGroups(), "skipped: setsid is not installed");

    // The child waits until its parent has ended.
    String orphan = "mkfifo gate; ( (cat gate; " + LATE + ") & ); : >gate; sleep 10";

    assertThat(printedAfterTimeout(script("/bin/sh", orphan))).isEmpty();
  }

  @Test
  void aTimeoutKillsAChildThatHasLeftTheGroup() throws Exception {
    assumeTrue(ProgramExecution.hasGroups(), "skipped: setsid is not installed");

    assertThat(printedAfterTimeout(script("/bin/sh", "setsid " + LATE + "; true"))).isEmpty();
  }

  @Test
  void aTimeoutKillsTheDescendantsOfAProgramWithoutAGroup() throws Exception {
    assertThat(printedAfterTimeout(script("sh", "(" + LATE + "; true); true"))).isEmpty();
  }

  @Test
  void anInterruptedThreadStartsNothing() {
    ProcessBuilder program = script("/bin/sh", "");
    Thread.currentThread().interrupt();

    assertThatThrownBy(() ->
            ProgramExecution.of(
                program,
                "",
                AMPLE,
                pid -> {
                  throw new IOException("it was started");
                }))
        .isInstanceOf(InterruptedException.class);
  }

  /**
   * Lets the time run out once {@link #LATE} is ready, and reads its pipe until nobody holds it.
   */
  private List<String> printedAfterTimeout(ProcessBuilder program) throws Exception {
    assertThat(run("mkfifo pipe", "").status()).isZero();
    AtomicReference<BufferedReader> pipe = new AtomicReference<>();
    ProgramExecution execution =
        ProgramExecution.of(
            program,
            "",
            Duration.ofMillis(1),
            pid -> {
              pipe.set(Files.newBufferedReader(folder.resolve("pipe")));
              assertThat(pipe.get().readLine()).isEqualTo("ready");
            });
    try (BufferedReader rest = pipe.get()) {
      assertThat(execution.timedOut()).isTrue();
      return rest.lines().toList();
    }
  }
}
