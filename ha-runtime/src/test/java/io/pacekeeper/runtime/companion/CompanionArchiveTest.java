package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.process.ProgramRun;
import io.pacekeeper.core.lease.DeathReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real JVMs and archives, for a jar with two classes. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class CompanionArchiveTest {
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  @TempDir Path folder;
  @TempDir Path memory;
  private final List<Thread> writers = new ArrayList<>();
  private ThreadFactory threads =
      work -> {
        writers.add(0, new Thread(work));
        return writers.get(0);
      };
  private Path jar;
  private boolean hasRoom = true;

  static final class Program {
    public static void main(String[] args) throws ClassNotFoundException {
      for (String name : args) {
        Class.forName(name, false, Program.class.getClassLoader());
      }
    }

    private Program() {}
  }

  @BeforeEach
  void deployFirstVersion() throws IOException {
    deploy(0);
  }

  @Test
  void theThirdStartUsesAnArchiveUntilTheJarsChange() throws Exception {
    assertThat(startsFromArchive()).isFalse();
    assertThat(files("classes.jsa")).isEmpty();
    assertThat(startsFromArchive()).isFalse();
    jar = Files.move(jar, folder.resolve("another copy.jar"));
    assertThat(startsFromArchive()).isTrue();

    deploy(1);

    assertThat(startsFromArchive()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"classes.jsa", "0.jar"})
  void aDamagedArchiveIsWrittenAgain(String file) throws Exception {
    writeArchive();
    Path damaged = files(file).get(0);
    FileTime time = Files.getLastModifiedTime(damaged);
    byte[] bytes = Files.readAllBytes(damaged);
    bytes[bytes.length / 2]++;
    Files.delete(damaged);
    Files.setLastModifiedTime(Files.write(damaged, bytes), time);
    Files.setPosixFilePermissions(damaged, PosixFilePermissions.fromString("r--r--r--"));

    writeArchive();
  }

  @Test
  void anArchiveThatAnotherUserCouldHaveWrittenIsNotUsed() throws Exception {
    writeArchive();
    for (Path open = files("classes.jsa").get(0);
        open.startsWith(folder);
        open = open.getParent()) {
      var before = Files.getPosixFilePermissions(open);
      Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwx---"));
      assertThat(startsFromArchive()).as(open.toString()).isFalse();
      Files.setPosixFilePermissions(open, before);
    }
    assertThat(startsFromArchive()).isTrue();
  }

  @Test
  void theSuccessorOfAFailedCompanionDoesWithout() throws Exception {
    writeArchive();
    CompanionArchive archive = archive();
    assertThat(options(archive)).doesNotContain(jar.toString());
    assertThat(options(archive)).containsExactly("-cp", jar.toString());
  }

  @Test
  void theListOfAJvmThatEndedEarlyMakesNoArchive() throws Exception {
    run();
    run();
    assertThat(files("classes.jsa")).isEmpty();
  }

  @Test
  void aCompanionWritesItsListToNoDisk() throws IOException {
    assertThat(options(archive()))
        .last()
        .asString()
        .startsWith("-XX:DumpLoadedClassList=" + memory.toRealPath());
  }

  @Test
  void nothingIsWrittenWithLittleMemory() throws Exception {
    hasRoom = false;
    startsFromArchive();
    startsFromArchive();
    assertThat(files("classes.jsa")).isEmpty();
  }

  @Test
  void aWriterWithoutAThreadCostsOnlyTime() throws Exception {
    threads =
        work -> {
          throw new OutOfMemoryError("unable to create native thread");
        };
    startsFromArchive();
    assertThat(startsFromArchive()).isFalse();
  }

  @Test
  void onlyFourVersionsAreKept() throws Exception {
    for (int version = 0; version < 7; version++) {
      deploy(version);
      options(archive());
    }
    assertThat(files("seen")).hasSize(4);
  }

  private void writeArchive() throws Exception {
    assertThat(List.of(startsFromArchive(), startsFromArchive(), startsFromArchive()))
        .containsExactly(false, false, true);
  }

  private boolean startsFromArchive() throws Exception {
    return run(DeathReport.class.getName()).contains("$Program source: shared objects file");
  }

  private String run(String... classes) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(JAVA.toString(), "-Xmx16m", "-XX:+UseSerialGC", "-Xlog:class+load"));
    command.addAll(options(archive()));
    command.add(Program.class.getName());
    command.addAll(List.of(classes));
    ProgramRun run =
        ProgramRun.of(ProgramRun.builder(command, Map.of()), "", Duration.ofMinutes(1));
    assertThat(run.status()).as(run.err()).isZero();
    for (Thread writer : writers) {
      writer.join(60_000);
    }
    return run.out();
  }

  private CompanionArchive archive() {
    return new CompanionArchive(
        new ArchiveFolder(folder, memory), Duration.ZERO, threads, () -> hasRoom);
  }

  private List<String> options(CompanionArchive archive) {
    return archive.options(JAVA, List.of(jar.toString()));
  }

  private void deploy(int version) throws IOException {
    jar = folder.resolve("program.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.setComment("version " + version);
      for (Class<?> type : List.of(Program.class, DeathReport.class)) {
        String name = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new JarEntry(name));
        try (InputStream in = type.getResourceAsStream("/" + name)) {
          in.transferTo(out);
        }
      }
    }
  }

  private List<Path> files(String name) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> file.endsWith(name)).toList();
    }
  }
}
