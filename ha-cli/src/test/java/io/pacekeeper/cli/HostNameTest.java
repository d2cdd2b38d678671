package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.runtime.file.LocalHost;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The name that {@code pk host run} gives its node. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
class HostNameTest {
  public static void main(String[] args) {
    System.out.println(LocalHost.nodeName());
  }

  @Test
  void aHostWithoutAnAddressHasTheNameThatUnameShows(@TempDir Path folder) throws IOException {
    ProcessBuilder jvm =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Djdk.net.hosts.file=" + Files.createFile(folder.resolve("hosts")),
            "-cp",
            System.getProperty("java.class.path"),
            HostNameTest.class.getName());
    jvm.environment().remove("HOSTNAME");

    assertThat(output(jvm)).isEqualTo(output(new ProcessBuilder("uname", "-n")));
  }

  private static String output(ProcessBuilder program) throws IOException {
    try (InputStream out = program.start().getInputStream()) {
      return new String(out.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
