package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which variables of the shells in front of the JVM have not reached the JVM. */
class LostVariablesTest {
  @TempDir Path proc;

  private void process(String pid, String... variables) throws IOException {
    Path folder = Files.createDirectory(proc.resolve(pid));
    Files.writeString(folder.resolve("environ"), String.join("\0", variables) + "\0");
  }

  @Test
  void onlyThoseThatAShellDropsAreNamed() throws IOException {
    process("1", "shop.store=a", "kept.name=b", "REMOVED=c", "log-level=", "BASH_FUNC_f%%=() {}");
    process("self", "kept.name=b");

    assertThat(LostVariables.find(proc, "1").keySet()).containsExactly("log-level", "shop.store");
  }

  private void child(String pid, String program, int parent, String... variables)
      throws IOException {
    process(pid, variables);
    Files.writeString(proc.resolve(pid + "/status"), "Pid:\t9\nPPid:\t" + parent + "\n");
    Files.createSymbolicLink(proc.resolve(pid + "/exe"), Path.of("/usr/bin", program));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs symbolic links")
  void withoutTheGuardTheShellsThatWaitForTheJvmCountButNoOtherProgram() throws IOException {
    child("self", "java", 4);
    child("4", "dash", 3);
    child("3", "busybox", 2, "shop.store=a=b");
    child("2", "supervisor", 1, "kept.back=c");
    child("1", "dash", 0, "further.up=d");

    assertThat(LostVariables.find(proc, null)).isEqualTo(Map.of("shop.store", "a=b"));
  }

  @Test
  void noPartOfAValueIsTakenForAName() throws IOException {
    process(
        "1", "shop.login=user=me\nmy.password=secret", "KEY=a\nb.c=d", "stray.text", "MIIEv+/x==");
    process("self");

    assertThat(LostVariables.find(proc, "1").keySet()).containsExactly("shop.login");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "", "self/../1"})
  void nothingIsNamedIfTheGuardCannotBeSeen(String guard) throws IOException {
    process("1", "shop.store=a");
    process("self");

    assertThat(LostVariables.find(proc, guard)).isEmpty();
  }
}
