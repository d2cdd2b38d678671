package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a container ends with its JVM. */
class ContainerLayoutTest {
  @TempDir Path proc;

  private void process(int pid, int parent, String command) throws IOException {
    Path folder = Files.createDirectory(proc.resolve(Integer.toString(pid)));
    Files.writeString(folder.resolve("stat"), pid + " (name) S " + parent + " 0".repeat(20));
    Files.writeString(folder.resolve("cmdline"), command.replace(' ', '\0') + '\0');
  }

  @ParameterizedTest
  @CsvSource({
    "/sbin/docker-init -- java > java, true",
    "/bin/sh -c java > java, true",
    "tini -- /start.sh > /bin/bash /start.sh > java, true",
    "/bin/sh /bin/pk-guard -- java > java, false",
    "tini -- pk-guard java > /bin/sh /bin/pk-guard java > java, true",
    "/sbin/init splash > /bin/sh /start.sh > java, false",
    "tini -- supervisord > python3 supervisord > java, false",
    "bash > java, false",
    "tini -- bash > bash -l > java, false"
  })
  void itDoesIfAllAboveTheJvmOnlyWaitForIt(String chain, boolean ends) throws IOException {
    String[] commands = chain.split(" > ", -1);
    for (int i = 0; i < commands.length; i++) {
      process(i + 1, i, commands[i]);
    }

    assertThat(new ContainerLayout(proc).endsWith(commands.length)).isEqualTo(ends);
  }

  @ParameterizedTest
  @CsvSource({"/pause, true", "sleep infinity, false"})
  void aJvmThatWasStartedFromOutsideIsAContainerOnlyInAPod(String first, boolean ends)
      throws IOException {
    process(1, 0, first);
    process(7, 0, "java");

    assertThat(new ContainerLayout(proc).endsWith(7)).isEqualTo(ends);
  }

  @ParameterizedTest
  @CsvSource({
    "4026531836, 4026531835, false",
    "4026532201, 4026531835, true",
    "4026531836, 4026532202, true"
  })
  void aContainerHasItsOwnProcessesOrCgroups(long pids, long cgroups, boolean contained)
      throws IOException {
    Path namespaces = Files.createDirectories(proc.resolve("self/ns"));
    Files.createSymbolicLink(namespaces.resolve("pid"), Path.of("pid:[" + pids + "]"));
    Files.createSymbolicLink(namespaces.resolve("cgroup"), Path.of("cgroup:[" + cgroups + "]"));

    assertThat(new ContainerLayout(proc).hasOwnNamespace()).isEqualTo(contained);
  }

  @Test
  void anInitDoesNotEndWithAJvmThatItHasAdopted() throws IOException {
    process(1, 0, "tini -- sleep infinity");
    process(2, 1, "sleep infinity");
    process(9, 1, "java");

    assertThat(new ContainerLayout(proc).endsWith(9)).isFalse();
  }

  @Test
  void aProbeThatEndsMeanwhileDoesNotHideTheWarning() throws IOException {
    process(1, 0, "sh -c java");
    process(2, 1, "java");
    Files.createDirectory(proc.resolve("3"));

    assertThat(new ContainerLayout(proc).endsWith(2)).isTrue();
  }

  @Test
  void aHiddenParentIsNoReasonToWarn() throws IOException {
    process(2, 1, "java");

    assertThat(new ContainerLayout(proc).endsWith(2)).isFalse();
  }
}
