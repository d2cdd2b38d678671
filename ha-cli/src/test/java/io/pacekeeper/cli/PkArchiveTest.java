package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The class archive of the script, with a java that prints its options and writes their files. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the GNU tools")
@Tag("slow")
class PkArchiveTest {
  private static final String USES = "-XX:SharedArchiveFile=";
  private static final String LISTS = "-XX:DumpLoadedClassList=";

  @TempDir Path folder;
  private Path home;
  private String archives;

  @BeforeEach
  void install() throws Exception {
    archives = folder.toString();
    home = folder.resolve("with a space");
    Files.createDirectories(home.resolve("bin"));
    Files.createDirectories(home.resolve("lib"));
    Files.copy(Path.of("../pk"), home.resolve("bin/pk"));
    Files.writeString(home.resolve("lib/pk-1.jar"), "");
    Files.writeString(home.resolve("lib/modules"), "");
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");
    program(
        "java",
        """
        printf '%%s\\n' "$@"
        for option; do case $option in
          -Xshare:dump) umask 002; echo archive >new.jsa ;;
          -XX:DumpLoadedClassList=*) list=${option#*=} ;;
          status) [ -z "$list" ] || echo %s >"$list" ;;
        esac; done
        """
            .formatted(
                Class.forName("io.pacekeeper.core.status.StandbyWarnings")
                    .getName()
                    .replace('.', '/')));
    program("cat", "echo max"); // The memory limit of this machine must not count.
  }

  @Test
  void onlyACallThatHasReadAStatusLeadsToAnArchive() throws Exception {
    assertThat(pk("host run")).doesNotContain(LISTS);
    assertThat(pk("status --help")).contains(LISTS);

    assertThat(writeArchive()).hasContent("archive");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lib/pk-1.jar", "lib/modules"})
  void anUpdateGetsANewArchive(String file) throws Exception {
    Path old = writeArchive();
    Files.writeString(home.resolve(file), "new");

    assertThat(writeArchive()).isNotEqualTo(old);
  }

  @Test
  void anArchiveThatWasChangedIsWrittenAgain() throws Exception {
    Files.setLastModifiedTime(writeArchive(), FileTime.from(Instant.now().plusSeconds(60)));

    writeArchive();
  }

  @Test
  void anArchiveThatWasCutShortIsWrittenAgain() throws Exception {
    Path archive = writeArchive();
    FileTime time = Files.getLastModifiedTime(archive);
    archive.toFile().setWritable(true);
    Files.setLastModifiedTime(Files.writeString(archive, "arc"), time);

    writeArchive();
  }

  @Test
  void anArchiveThatAnotherUserCouldHaveWrittenIsNotUsed() throws Exception {
    Path archive = writeArchive();
    for (Path open : List.of(folder, archive.getParent().getParent(), archive)) {
      assertThat(pk("status")).contains(USES);
      Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwx---"));
      assertThat(pk("status")).as(open.toString()).doesNotContain(USES, "classes.jsa");
      open.toFile().setWritable(false, false);
      open.toFile().setWritable(true, true);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/proc", "/no/such/folder"})
  void withoutAFolderItRunsWithoutAnArchive(String none) throws Exception {
    archives = none;

    assertThat(pk("status")).doesNotContain(USES, LISTS).endsWith("status\n");
  }

  @Test
  void onlyFourVersionsAreKept() throws Exception {
    for (int version = 0; version < 6; version++) {
      Files.writeString(home.resolve("lib/pk-1.jar"), "x".repeat(version));
      pk("--help");
    }

    assertThat(writeArchive().getParent().getParent().toFile().list()).hasSize(4);
  }

  private Path writeArchive() throws Exception {
    assertThat(pk("status")).contains(LISTS).doesNotContain(USES);
    String options =
        await().atMost(Duration.ofSeconds(30)).until(() -> pk("status"), out -> out.contains(USES));
    return Path.of(options.replaceAll("(?s).*" + USES + "([^\n]*).*", "$1"));
  }

  private String pk(String word) throws Exception {
    ProgramExecution execution =
        ProgramExecution.of(
            ProgramExecution.builder(
                List.of("bash", home + "/bin/pk", word),
                Map.of(
                    "PATH",
                    home + "/bin:" + System.getenv("PATH"),
                    "PACEKEEPER_ARCHIVES",
                    archives)),
            "",
            Duration.ofSeconds(30));
    assertThat(execution.err()).isEmpty();
    assertThat(execution.status()).isZero();
    return execution.out();
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.writeString(home.resolve("bin/" + name), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
