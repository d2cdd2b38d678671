package io.pacekeeper.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The product decides by values, and neither matches nor edits its own sentences. Otherwise a
 * reworded message could change a decision, or an advised command.
 */
@Tag("slow")
class OwnWordsTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  /** The readers of sentences that nodes store. Each stands beside the writer. */
  private static final Set<String> OF_STORED_SENTENCES =
      Set.of(
          "MoveEntry",
          "ClaimNote",
          "ChangeNote",
          "NotedMove",
          "HistoryDocument",
          "StoredText",
          "Warning");

  /** The readers of what other programs print. */
  private static final Set<String> OF_FOREIGN_OUTPUT =
      Set.of(
          "CommandMetadata",
          "ConnectionTrial",
          "CrashedPrimary",
          "DocumentFormat",
          "EnsembleAnswers",
          "FenceCall",
          "JobStatements",
          "ServerFacts",
          "ServerNameCheck",
          "ServerSearch",
          "SqlErrors",
          "SystemdActions",
          "ZooKeeperChecks");

  /** The readers of what users type or configure. */
  private static final Set<String> OF_USERS_INPUT =
      Set.of("PcsWait", "PcsWords", "SimulateCommand", "UserText");

  /**
   * The readers of formats and ids that are made of words, such as {@code order db kind=optional}.
   */
  private static final Set<String> OF_FORMATS =
      Set.of(
          "Callback",
          "Claim",
          "CronSchedule",
          "ExtendedConstraint",
          "GroupSettings",
          "NodeRequest",
          "PlannedWork",
          "Wording");

  /**
   * These only lay out messages, or keep them from being repeated. {@code Explanation} has nothing
   * but strings to lay out, because it is public.
   */
  private static final Set<String> OF_LAYOUT =
      Set.of("CompanionWatch", "ErrorMessages", "Explanation", "Joining");

  @Test
  void onlyTheListedClassesSearchOrEditSentences() throws IOException {
    List<SourceFile> product = SourceFile.parseAll(ROOT, modules(), "src/main/java");
    TextMatches matches = new TextMatches(product);
    Set<String> allowed =
        Stream.of(OF_STORED_SENTENCES, OF_FOREIGN_OUTPUT, OF_USERS_INPUT, OF_FORMATS, OF_LAYOUT)
            .flatMap(Set::stream)
            .collect(Collectors.toSet());

    assertThat(product).extracting(TextMatches::className).contains("OutageCauses", "PageServlet");
    assertThat(
            product.stream()
                .filter(source -> !allowed.contains(TextMatches.className(source)))
                .flatMap(source -> matches.in(source).stream()))
        .as("pass a value instead, or list a reader of foreign text in this test")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "line.startsWith(\"banned (\")",
        "line.contains(\"; \")",
        "line.replace(\": \" + WORDS, \"\")",
        "line.endsWith(Sample.WORDS)",
        "Pattern.compile(\"cannot be reached|was lost\")",
        "Splitter.on(\", and \")",
        "why.remedy().contains(step)",
        "PATTERN.matcher(String.valueOf(e.getMessage()))"
      })
  void eachWayOfReadingASentenceIsFound(String call, @TempDir Path folder) throws IOException {
    Files.createDirectories(folder.resolve("module/src"));
    Files.writeString(
        folder.resolve("module/src/Sample.java"),
        "class Sample { String WORDS = \"is stopped\"; void m() { id.split(\":\"); %s; } }"
            .formatted(call));
    List<SourceFile> sample = SourceFile.parseAll(folder, Set.of("module"), "src");

    assertThat(new TextMatches(sample).in(sample.getFirst())).hasSize(1);
  }

  private static Set<String> modules() throws IOException {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> integrations = Files.list(ROOT.resolve("integrations"))) {
      return Stream.concat(top, integrations)
          .filter(folder -> folder.getFileName().toString().matches("ha-(?!examples).*"))
          .map(folder -> ROOT.relativize(folder).toString())
          .collect(Collectors.toSet());
    }
  }
}
