package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class JarCopiesTest {
  @TempDir Path folder;
  @TempDir Path temporary;
  private final List<String> warnings = new ArrayList<>();
  private Path jar;

  @BeforeEach
  void writeJar() throws IOException {
    jar = Files.writeString(folder.resolve("app.jar"), "version 1");
  }

  private JarCopies copies(Path place) {
    return new JarCopies(List.of(jar.toString(), folder.toString()), place, warnings::add);
  }

  @Test
  void eachCompanionGetsTheFirstVersionThoughTheTemporaryFolderIsCleaned() throws IOException {
    try (JarCopies copies = copies(temporary)) {
      for (int companion = 0; companion < 3; companion++) {
        List<String> classPath = copies.renew();
        Files.writeString(jar, "version 2");

        Path copy = Path.of(classPath.get(0));
        assertThat(copy).startsWith(temporary).hasContent("version 1");
        assertThat(classPath.get(1)).isEqualTo(folder.toString());
        Files.delete(copy);
        Files.delete(copy.getParent());
      }
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  void withoutATemporaryFolderTheOriginalsAreUsedWithAWarning() throws IOException {
    try (JarCopies copies = copies(folder.resolve("missing"))) {
      assertThat(copies.renew()).containsExactly(jar.toString(), folder.toString());
      assertThat(copies.options()).isEmpty();
    }
    assertThat(warnings).singleElement().asString().contains("replace jars by renaming");
  }

  @Test
  void aFailedCopyKeepsNoSpace() throws IOException {
    List<String> entries = List.of(jar.toString(), "jar:" + folder.toUri() + "no.jar!/a.jar!/");
    try (JarCopies copies = new JarCopies(entries, temporary, warnings::add)) {
      assertThatThrownBy(copies::renew).isInstanceOf(IOException.class);

      assertThat(openFiles()).noneMatch(file -> file.startsWith(temporary.toString()));
    }
  }

  private static List<String> openFiles() {
    List<String> files = new ArrayList<>();
    for (File link : new File("/proc/self/fd").listFiles()) {
      try {
        files.add(Files.readSymbolicLink(link.toPath()).toString());
      } catch (IOException closedMeanwhile) {
        // Other tests open and close files.
      }
    }
    return files;
  }

  @Test
  void aJarInsideAJarNeedsATemporaryFolder() {
    List<String> inner = List.of("jar:" + jar.toUri() + "!/lib/inner.jar!/");
    try (JarCopies copies = new JarCopies(inner, folder.resolve("missing"), warnings::add)) {
      assertThatThrownBy(copies::renew).hasMessageContaining("set java.io.tmpdir");
    }
  }

  @Test
  void aLargeJarIsNotCopiedIntoMemory() throws IOException {
    Path memory = Path.of("/dev/shm");
    assumeThat(Files.isWritable(memory) && Files.getFileStore(memory).type().equals("tmpfs"))
        .as("/dev/shm is a tmpfs")
        .isTrue();
    try (RandomAccessFile large = new RandomAccessFile(jar.toFile(), "rw");
        JarCopies copies = copies(memory)) {
      large.setLength(33L << 20);
      assertThat(copies.renew()).startsWith(jar.toString());
    }
    assertThat(warnings).singleElement().asString().contains("too large");
  }

  @Test
  void copiesThatAKilledJvmLeftAreDeletedAndNothingElse() throws IOException {
    Path abandoned = Files.createDirectory(temporary.resolve("pacekeeper-companion-1"));
    Path recent = Files.createDirectory(temporary.resolve("pacekeeper-companion-2"));
    Path link = Files.createSymbolicLink(temporary.resolve("pacekeeper-companion-3"), folder);
    for (Path place : List.of(abandoned, recent, folder)) {
      Files.createFile(place.resolve("0.jar"));
    }
    for (Path old : List.of(abandoned, link, folder)) {
      Files.getFileAttributeView(old, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setTimes(FileTime.fromMillis(0), null, null);
    }

    try (JarCopies copies = copies(temporary)) {
      copies.renew();
    }

    assertThat(temporary.toFile().list())
        .containsExactlyInAnyOrder("pacekeeper-companion-2", "pacekeeper-companion-3");
    assertThat(folder.resolve("0.jar")).exists();
  }
}
