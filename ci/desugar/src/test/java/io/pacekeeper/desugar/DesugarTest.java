package io.pacekeeper.desugar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DesugarTest {
  private static final String PACKAGE = "io/pacekeeper/desugar";

  @TempDir Path target;
  private URLClassLoader loader;
  private Class<?> rewritten;

  @BeforeEach
  void rewriteTheSamples() throws Exception {
    Path folder = Files.createDirectories(target.resolve("classes").resolve(PACKAGE));
    for (Path file : list(Path.of("target/test-classes", PACKAGE))) {
      if (file.getFileName().toString().startsWith("Samples")) {
        Files.copy(file, folder.resolve(file.getFileName()));
      }
    }
    Files.writeString(folder.resolve("notes.txt"), "a resource");
    desugar();
    loader = new URLClassLoader(new URL[] {target.resolve("desugared").toUri().toURL()}, null);
    rewritten = loader.loadClass(Samples.class.getName());
  }

  @AfterEach
  void close() throws IOException {
    loader.close();
  }

  @Test
  void lambdasAndRecordsGiveTheResultsThatTheJvmWouldGive() throws Exception {
    Callable<?> samples = (Callable<?>) rewritten.getConstructor().newInstance();

    assertThat(samples.call()).isEqualTo(new Samples().call());
  }

  @Test
  void theJvmGeneratesNeitherLambdasNorMethodsOfRecords() throws Exception {
    assertThat(Samples.failing().getClass().isHidden()).isTrue();
    assertThat(failing().getClass().isHidden()).isFalse();
    assertThat(output().resolve("Samples$All.class"))
        .content(StandardCharsets.ISO_8859_1)
        .doesNotContain("ObjectMethods");
  }

  @Test
  void aLambdaHasNoInitializerThatAFullHeapCouldBreakForGood() throws Exception {
    String name = failing().getClass().getName().replace('.', '/');

    assertThat(target.resolve("desugared/" + name + ".class"))
        .content(StandardCharsets.ISO_8859_1)
        .doesNotContain("<clinit>");
  }

  @Test
  void otherPackagesKeepTheirLambdas() throws IOException {
    Desugar task = new Desugar();
    task.setTarget(target.toFile());
    task.setPackages("io/pacekeeper/core/");
    task.execute();

    assertThat(list(output())).noneMatch(file -> file.toString().contains("$$Lambda"));
  }

  @Test
  void aStackTraceNamesTheLineInTheLambda() throws Exception {
    StackTraceElement before = catchThrowable(Samples.failing()::run).getStackTrace()[0];
    StackTraceElement after = catchThrowable(failing()::run).getStackTrace()[0];

    assertThat(before.toString()).containsPattern("lambda.*Samples.java:\\d+");
    assertThat(after).hasToString(before.toString());
  }

  @Test
  void aSecondBuildWritesTheSameBytesAndRemovesOnlyWhatIsLeftOver() throws IOException {
    List<Path> files = list(output());
    for (Path file : files) {
      Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    }
    Files.writeString(output().resolve("Gone.class"), "of a deleted source");

    desugar();

    assertThat(list(output())).isEqualTo(files).contains(output().resolve("notes.txt"));
    for (Path file : files) {
      assertThat(Files.getLastModifiedTime(file).toMillis()).as("%s", file).isZero();
    }
  }

  private Runnable failing() throws ReflectiveOperationException {
    return (Runnable) rewritten.getMethod("failing").invoke(null);
  }

  private void desugar() throws IOException {
    Desugar task = new Desugar();
    task.setTarget(target.toFile());
    task.execute();
  }

  private Path output() {
    return target.resolve("desugared").resolve(PACKAGE);
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }
}
