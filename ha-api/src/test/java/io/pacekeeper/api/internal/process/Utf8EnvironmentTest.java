package io.pacekeeper.api.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class Utf8EnvironmentTest {
  private static final String VALUE = "Z\u00fcrich7 \u6771\u4eac \\c \\0101 $(id) '\"%s.\n\n";

  @Test
  void aProgramGetsTheExactBytesFromAJvmWhoseLocaleKnowsOnlyAscii(@TempDir Path classes)
      throws Exception {
    // Such a JVM cannot read the build's classes if their path has other letters.
    copy(Parent.class, classes);
    copy(Utf8Environment.class, classes);
    ProcessBuilder jvm =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx64m",
            "-cp",
            classes.toString(),
            Parent.class.getName());
    jvm.environment().put("LC_ALL", "C");

    Process process = jvm.directory(classes.toFile()).start();

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.getInputStream()).hasBinaryContent(VALUE.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void aVariableThatTheShellWouldDropIsRefused() {
    ProcessBuilder builder = new ProcessBuilder("true");
    builder.environment().clear();
    builder.environment().put("CITY", VALUE);
    builder.environment().put("a-b", "c");

    assertThatThrownBy(() -> Utf8Environment.throughShell(builder))
        .hasMessageContainingAll("a-b", "LC_ALL=C.UTF-8");
  }

  private static void copy(Class<?> type, Path folder) throws IOException {
    String name = type.getName().replace('.', '/') + ".class";
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    try (InputStream content = type.getResourceAsStream("/" + name)) {
      Files.copy(content, file);
    }
  }

  /** Starts a program that prints its variable. */
  static final class Parent {
    private Parent() {}

    public static void main(String[] args) throws IOException, InterruptedException {
      ProcessBuilder builder = new ProcessBuilder("sh", "-c", "printf %s \"$CITY\"").inheritIO();
      builder.environment().clear();
      builder.environment().put("CITY", VALUE);
      Utf8Environment.start(builder).waitFor();
    }
  }
}
