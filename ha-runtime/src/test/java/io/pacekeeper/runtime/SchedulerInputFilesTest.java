package io.pacekeeper.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.cib.SchedulerInput;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.core.scheduler.Transition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchedulerInputFilesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path parent;

  private static byte[] order(SavedInput saved) {
    return String.valueOf(saved.decision().order()).getBytes(UTF_8);
  }

  private Path folder() {
    return parent.resolve("inputs");
  }

  private SchedulerInputFiles series(int max) {
    return new SchedulerInputFiles("shop", "node1", folder(), max, SchedulerInputFilesTest::order);
  }

  private static SchedulerDecision run(String order) {
    return run(order, NOW);
  }

  private static SchedulerDecision run(String order, Instant now) {
    SchedulerInput input =
        new SchedulerInput(ConfigDocument.EMPTY, DirectivesDocument.EMPTY, new TreeMap<>(), now);
    return new SchedulerDecision(
        "node1", input, new Transition(List.of(), new TreeMap<>(), null), order);
  }

  private void save(int max, String... orders) {
    try (SchedulerInputFiles series = series(max)) {
      for (String order : orders) {
        series.accept(run(order));
      }
    }
  }

  /** Returns the name and the content of each file. */
  private Set<String> files() throws IOException {
    TreeSet<String> found = new TreeSet<>();
    try (Stream<Path> files = Files.list(folder())) {
      for (Path file : files.toList()) {
        found.add(file.getFileName() + "=" + Files.readString(file));
      }
    }
    return found;
  }

  @Test
  void theLongestNamesFitIntoAFileName() throws IOException {
    try (SchedulerInputFiles series =
        new SchedulerInputFiles(
            "c".repeat(128),
            "n".repeat(128),
            folder(),
            Integer.MAX_VALUE,
            SchedulerInputFilesTest::order)) {
      series.accept(run("1.1"));
    }

    assertThat(files()).anyMatch(file -> file.endsWith("-input-0.json=1.1"));
  }

  @Test
  void aRunWhoseThreadIsMissingOrDiesIsLostAndTheNextOneIsSaved() throws IOException {
    Function<SavedInput, byte[]> format =
        input -> {
          if (input.decision().order().equals("1.2")) {
            // Otherwise Awaitility would hand the error to a test that runs at the same time.
            Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {});
            throw new OutOfMemoryError("planted by a test");
          }
          return order(input);
        };
    try (var series = new SchedulerInputFiles("shop", "node1", folder(), 10, format)) {
      try (var shortage = new ThreadShortage(SchedulerInputFiles.class)) {
        assertThatCode(() -> series.accept(run("1.1"))).doesNotThrowAnyException();
      }
      series.accept(run("1.2"));
      series.accept(run("1.3"));
    }

    assertThat(files()).contains("shop-node1-input-0.json=1.3");
  }

  @Test
  void numberFollowsNumberAlsoAfterARestart() throws IOException {
    save(100, "1.1", "1.2");
    save(100, "2.1");

    assertThat(files())
        .containsExactly(
            "shop-node1-input-0.json=1.1",
            "shop-node1-input-1.json=1.2",
            "shop-node1-input-2.json=2.1",
            "shop-node1-input.last=3");
  }

  @Test
  void afterTheLastTheFirstIsWrittenOver() throws IOException {
    save(3, "1.1", "1.2", "1.3", "1.4");
    save(3, "1.5");

    assertThat(files())
        .containsExactly(
            "shop-node1-input-0.json=1.4",
            "shop-node1-input-1.json=1.5",
            "shop-node1-input-2.json=1.3",
            "shop-node1-input.last=2");
  }

  @Test
  void aLimitThatWasLoweredHoldsForWhatIsThereAlready() throws IOException {
    save(10, "1.1", "1.2", "1.3", "1.4");
    save(2, "1.5");

    assertThat(files())
        .containsExactly(
            "shop-node1-input-0.json=1.5",
            "shop-node1-input-1.json=1.2",
            "shop-node1-input.last=1");
  }

  @Test
  void withoutTheNoteOfTheNextNumberItGoesOnBehindTheHighest() throws IOException {
    save(10, "1.1", "1.2");
    Files.writeString(folder().resolve("shop-node1-input.last"), "garbage");
    Files.writeString(folder().resolve("shop-node1-input-x.json"), "not ours");
    save(10, "1.3");

    assertThat(files()).contains("shop-node1-input-2.json=1.3", "shop-node1-input-x.json=not ours");
  }

  @Test
  void whatSaysNothingNewIsNotSavedAgain() throws IOException {
    try (SchedulerInputFiles series = series(10)) {
      series.accept(run(null, NOW));
      series.accept(run(null, NOW.plusSeconds(60)));
      series.accept(run("1.1", NOW.plusSeconds(61)));
      series.accept(run(null, NOW.plusSeconds(62)));
    }

    assertThat(files())
        .containsExactly(
            "shop-node1-input-0.json=null",
            "shop-node1-input-1.json=1.1",
            "shop-node1-input.last=2");
  }

  @Test
  void theFilesAreForTheApplicationsUserAlone() throws IOException {
    save(10, "1.1");

    Path file = folder().resolve("shop-node1-input-0.json");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void aFolderThatCannotBeWrittenToStopsNobodyAndIsUsedOnceItCan() throws IOException {
    Files.writeString(folder(), "a file is in its place");
    // The writer's thread removes the obstacle, so the first two writes have failed by then.
    Function<SavedInput, byte[]> format =
        saved -> {
          if (new String(order(saved), UTF_8).equals("1.3")) {
            assertThat(folder().toFile().delete()).isTrue();
          }
          return order(saved);
        };
    try (SchedulerInputFiles series =
        new SchedulerInputFiles("shop", "node1", folder(), 10, format)) {
      series.accept(run("1.1"));
      series.accept(run("1.2"));
      series.accept(run("1.3"));
      await().until(() -> Files.exists(folder().resolve("shop-node1-input-0.json")));
    }
    assertThat(files()).contains("shop-node1-input-0.json=1.3");
  }

  @Test
  void whoIsTooSlowGetsTheNewestAndHoldsUpNobody() throws Exception {
    CountDownLatch slow = new CountDownLatch(1);
    CountDownLatch begun = new CountDownLatch(1);
    Function<SavedInput, byte[]> format =
        saved -> {
          begun.countDown();
          try {
            slow.await();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
          return order(saved);
        };
    int runs = 3 * SchedulerInputFiles.CAPACITY;
    try (SchedulerInputFiles series =
        new SchedulerInputFiles("shop", "node1", folder(), 100, format)) {
      series.accept(run("1.0"));
      begun.await();
      for (int i = 1; i <= runs; i++) {
        series.accept(run("1." + i));
      }
      slow.countDown();
    }
    assertThat(files())
        .hasSize(SchedulerInputFiles.CAPACITY + 2)
        .contains(
            "shop-node1-input-0.json=1.0",
            "shop-node1-input-1.json=1." + (runs - SchedulerInputFiles.CAPACITY + 1),
            "shop-node1-input-" + SchedulerInputFiles.CAPACITY + ".json=1." + runs);
  }

  @Test
  void aStoreWithoutAFormatForThemSaysSo() {
    assertThatThrownBy(() ->
            FakeNodeBuilder.on(
                    () -> {
                      throw new IllegalStateException("no node is started");
                    })
                .node("node1")
                .schedulerInputs(folder())
                .build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("schedulerInputs is not supported by this kind of store");
    assertThatThrownBy(() -> FakeNodeBuilder.on(() -> null).schedulerInputSeriesMax(0))
        .hasMessage("schedulerInputSeriesMax must be 1 or more, but it is 0");
  }
}
