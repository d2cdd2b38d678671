package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Tests that a socket file proves the end of a process only if the process has ended, whatever an
 * application does to the file.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
public class LifeSocketTest {
  @TempDir(factory = OnLocalVolume.class)
  Path parent;

  private LifeSocket living;

  /**
   * Creates the test's folder on a tmpfs if the usual temporary folder is on a file system that
   * {@link LifeSocket} refuses, such as a container's overlay.
   */
  public static final class OnLocalVolume implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      Path usual = Path.of(System.getProperty("java.io.tmpdir"));
      Path memory = Path.of("/dev/shm");
      return Files.createTempDirectory(
          isLocal(usual) || !Files.isWritable(memory) ? usual : memory, "junit");
    }
  }

  public static boolean isLocal(Path folder) throws IOException {
    return Set.of("ext4", "xfs", "btrfs", "tmpfs").contains(Files.getFileStore(folder).type());
  }

  /**
   * A process that listens on a {@link LifeSocket} until the process is killed, or its standard
   * input ends.
   */
  public static final class Holder {
    private Holder() {}

    public static void main(String[] args) throws IOException {
      System.out.println(LifeSocket.open(Path.of(args[0]), "holder").file());
      System.in.read();
    }
  }

  @BeforeEach
  void oneJvmLives() throws IOException {
    assumeTrue(isLocal(parent), "the temporary folder is on a local volume");
    living = LifeSocket.open(parent, "living");
  }

  private Set<String> ended(Duration later) throws IOException {
    try (LifeSocket next = LifeSocket.open(parent, "next")) {
      return next.endedProcesses(Instant.now().plus(later));
    }
  }

  private void assertNoProof() throws IOException {
    assertThat(ended(Duration.ZERO)).as("false proofs").isEmpty();
  }

  @Test
  void aKilledJvmLeavesAProofForAnHour() throws Exception {
    Process holder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName(),
                parent.toString())
            .start();
    Path file;
    try {
      file = Path.of(holder.inputReader().readLine());
      assertNoProof();
    } finally {
      assertThat(holder.destroyForcibly().waitFor(1, TimeUnit.MINUTES)).isTrue();
    }

    assertThat(ended(Duration.ofDays(100))).containsExactly("holder");
    assertThat(ended(Duration.ZERO)).containsExactly("holder");
    assertThat(ended(LifeSocket.KEEP_UNUSED.plusMinutes(1))).containsExactly("holder");
    assertThat(file).doesNotExist();
    assertThat(living.file()).exists();
  }

  @Test
  void readingTheFileProvesNothing() throws IOException {
    assertThatIOException().isThrownBy(() -> Files.readAllBytes(living.file()));
    assertNoProof();
  }

  @Test
  void aFileThatWasDeletedAndRestoredProvesNothing() throws IOException {

    Files.delete(living.file());
    assertNoProof();

    Files.createFile(living.file());
    assertNoProof();
  }

  @Test
  void aFullQueueProvesNothing() throws IOException {
    for (int i = 0; i < 10; i++) {
      assertNoProof();
    }
  }

  @Test
  void anInterruptProvesNothing() throws IOException {
    Thread.currentThread().interrupt();
    try {
      assertThat(living.endedProcesses(Instant.now())).isEmpty();
    } finally {
      Thread.interrupted();
    }
    assertNoProof();
  }

  @Test
  void garbageCollectionProvesNothing() throws IOException {
    WeakReference<LifeSocket> forgotten = new WeakReference<>(LifeSocket.open(parent, "forgotten"));
    await()
        .until(() -> {
          System.gc();
          return forgotten.get() == null;
        });
    await().during(Duration.ofMillis(200)).untilAsserted(this::assertNoProof);
  }

  @Test
  void aNodeThatEndsInALivingJvmLeavesNoProof() throws IOException {
    Path link = Files.createLink(parent.resolve("link"), living.file());
    living.close();
    Files.move(link, living.file());
    assertNoProof();
  }

  @Test
  void aFolderThatOthersCanWriteIsNotUsed() throws IOException {
    Files.setPosixFilePermissions(
        living.file().getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThatIOException()
        .isThrownBy(() -> LifeSocket.open(parent, "next"))
        .withMessageContaining("is not a private folder");
  }
}
