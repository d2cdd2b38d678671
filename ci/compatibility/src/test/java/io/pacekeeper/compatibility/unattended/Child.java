package io.pacekeeper.compatibility.unattended;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A server in a process of its own. It ends with this JVM, however that ends: its shell sends it a
 * signal at the end of its input, which is a pipe from here.
 */
final class Child implements AutoCloseable {
  /** It names the job, not its id, which may be that of another process if the server has died. */
  private static final String UNTIL_THE_END_OF_INPUT =
      """
      exec 3<&0; "$@" & read -r _ <&3
      kill -$0 %1
      for _ in {1..1500}; do [ -n "$(jobs -pr)" ] || break; sleep 0.1; done
      kill -KILL %1 2>/dev/null
      wait $!\
      """;

  private final Process shell;
  private final Path log;

  /** Starts a command in the folder of its log; {@code signal} is the one that ends it in order. */
  Child(List<String> command, String signal, Path log) throws IOException {
    List<String> whole = new ArrayList<>(List.of("bash", "-c", UNTIL_THE_END_OF_INPUT, signal));
    whole.addAll(command);
    this.log = log;
    this.shell =
        new ProcessBuilder(whole)
            .directory(log.getParent().toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(log.toFile()))
            .start();
  }

  /** Tells it to end. */
  void signal() throws IOException {
    shell.getOutputStream().close();
  }

  /** Returns its exit status. */
  int awaitEnd() throws InterruptedException {
    assertThat(shell.waitFor(2, TimeUnit.MINUTES)).as("it has ended, see %s", log).isTrue();
    return shell.exitValue();
  }

  @Override
  public void close() {
    shell.descendants().forEach(ProcessHandle::destroyForcibly);
    shell.destroyForcibly();
  }
}
