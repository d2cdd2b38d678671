package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class CompanionCommandTest {
  @TempDir Path folder;

  @Test
  void whenTheJavaOfThisJvmIsGoneThatOfJavaHomeIsTakenAndThenThatOfThePath() throws IOException {
    List<Path> programs = List.of(java("own"), java("home"), java("path"));
    Path own = folder.resolve("own");
    Map<String, String> environment =
        Map.of("JAVA_HOME", folder + "/home", "PATH", ":" + folder + ":" + folder + "/path/bin");

    for (Path next : programs) {
      assertThat(CompanionCommand.java(own, environment)).isEqualTo(next);
      Files.delete(next);
    }
    assertThatThrownBy(() -> CompanionCommand.java(own, environment))
        .hasMessageContainingAll(own.toString(), "restart this JVM");
  }

  private Path java(String home) throws IOException {
    return Files.createFile(
        Files.createDirectories(folder.resolve(home).resolve("bin")).resolve("java"),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }
}
