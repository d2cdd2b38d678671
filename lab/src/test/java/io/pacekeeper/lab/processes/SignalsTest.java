package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pacekeeper.api.internal.process.ProgramExecution;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom the lab may signal. Even where these tests fail, only their own child gets a signal. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the signals and the clock of Linux")
class SignalsTest {
  @ParameterizedTest
  @ValueSource(longs = {-1, 0, 1})
  void anIdBelowTwoIsRefused(long id) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Signals.idsOfLiving(List.of(handle(id, true))))
        .withMessageContaining("the id " + id + " is refused");
  }

  @Test
  void aProcessThatHasTheIdOfAnEndedOneGetsNoSignal() throws Exception {
    Process child = new ProcessBuilder("cat").start();
    try {
      assertThat(Signals.send("KILL", List.of(handle(child.pid(), false)))).isFalse();
      assertThat(Signals.send("TERM", List.of(child.toHandle()))).isTrue();

      assertThat(child.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(child.exitValue()).as("the status after SIGTERM").isEqualTo(143);
    } finally {
      child.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "0", "00", "1", ""})
  void theFreezerRefusesSuchAnIdBeforeItDoesAnything(String id, @TempDir Path empty)
      throws Exception {
    ProcessBuilder freezer = new ProcessBuilder("bash", "freezer", "freeze", "pk-test", id);
    // Without mkdir it can make no group, whatever it accepts.
    freezer.environment().put("PATH", empty.toString());

    ProgramExecution execution = ProgramExecution.of(freezer, "", Duration.ofSeconds(30));

    assertThat(execution.err()).startsWith("freezer: the id '" + id + "' is refused");
    assertThat(execution.status()).isEqualTo(2);
  }

  private static ProcessHandle handle(long id, boolean alive) {
    return (ProcessHandle)
        Proxy.newProxyInstance(
            SignalsTest.class.getClassLoader(),
            new Class<?>[] {ProcessHandle.class},
            (proxy, method, arguments) -> method.getName().equals("pid") ? (Object) id : alive);
  }
}
