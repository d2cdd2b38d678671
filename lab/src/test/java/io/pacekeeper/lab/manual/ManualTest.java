package io.pacekeeper.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages under docs/ quote messages and code as they are, and the manual stays short. */
class ManualTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path DOCS = ROOT.resolve("docs");

  /** Tests of their own compile or compare these pages' code, most of which needs Spring. */
  private static final Set<String> CHECKED_ELSEWHERE =
      Set.of("tutorial.md", "spring-boot.md", "adapters.md", "migrating-from-shedlock.md");

  private static final Pattern CODE_BLOCK =
      Pattern.compile("(?ms)^```(?:java|kotlin)\n(?!module )(.*?)^```");
  private static final Pattern TEST = Pattern.compile("`([A-Z]\\w+(?:Test|Contract))`");
  private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

  /** In tables whose first column is a message, three dots stand for what varies. */
  @Test
  void everyMessageOnThePagesOfTroubleshootingAndHaltsIsInTheSources() throws IOException {
    String sources = literals();
    List<String> unknown = new ArrayList<>();
    boolean messages = false;
    List<String> lines = new ArrayList<>(Files.readAllLines(DOCS.resolve("troubleshooting.md")));
    lines.addAll(Files.readAllLines(DOCS.resolve("halts.md")));
    for (String line : lines) {
      messages = line.startsWith("|") && (messages || line.contains(" in the log |"));
      if (messages && line.startsWith("| `")) {
        for (String message : matches(QUOTED, line.split(" \\| ", 2)[0])) {
          if (!Stream.of(message.split("…")).map(String::strip).allMatch(sources::contains)) {
            unknown.add(message);
          }
        }
      }
    }
    assertThat(unknown).isEmpty();
  }

  private static final String TOO_MANY_WORDS =
      "words; delete what is outdated or said twice, and do not compress sentences";

  @Test
  void everySectionThatAMessageNamesIsOnItsPage() throws IOException {
    Pattern advice = Pattern.compile("\"([\\w ]+)\" on the manual's page \"(\\w+)\"");

    assertThat(advice.matcher(literals().replace("\\", "")).results())
        .isNotEmpty()
        .allSatisfy(named ->
            assertThat(DOCS.resolve(named.group(2).toLowerCase(Locale.ROOT) + ".md"))
                .content()
                .contains("# " + named.group(1) + "\n"));
  }

  @Test
  void allCodeOfTheManualIsFromASourceThatIsCompiled() throws IOException {
    StringBuilder sources = new StringBuilder();
    for (Path file : filesBelow(ROOT, "\\..*|target", ".*\\.(java|kt)")) {
      sources.append(essence(Files.readString(file)));
    }
    List<String> blocks = new ArrayList<>();
    for (Path page : filesBelow(DOCS, "design", ".*\\.md")) {
      if (!CHECKED_ELSEWHERE.contains(page.getFileName().toString())) {
        blocks.addAll(matches(CODE_BLOCK, Files.readString(page)));
      }
    }

    // A page may show a class with only its first methods.
    assertThat(blocks)
        .isNotEmpty()
        .filteredOn(block -> sources.indexOf(essence(block.replaceFirst("\n}\n$", ""))) < 0)
        .as("quote an example or a test, or add the code to ManualExcerpts")
        .isEmpty();
  }

  /** Leaves out what a page may have differently: spaces, imports, and the mark of a bean. */
  private static String essence(String code) {
    return code.replaceAll("(?m)^import .*$|@Component\\b|@Service\\b|\\s", "");
  }

  @Test
  void theWayToAJobInProductionIsShortAndNeedsNoKnowledgeOfPacemaker() throws IOException {
    Pattern step = Pattern.compile("(?m)\\| \\[[^]]*]\\(([^)]*)\\) \\|$");
    Pattern jargon = Pattern.compile("\\b(Pacemaker|pcs|CIB|DC|STONITH|colocation|failcount)\\b");
    List<String> way = matches(step, Files.readString(DOCS.resolve("README.md")));

    assertThat(way).startsWith("first-job.md").hasSizeLessThanOrEqualTo(5);
    for (String page : way) {
      assertThat(matches(jargon, Files.readString(DOCS.resolve(page)))).as(page).isEmpty();
    }
  }

  @Test
  void theReadmeAndThePagesForUsersStayBelowTheirCap() throws IOException {
    assertThat(words(true)).as(TOO_MANY_WORDS).isBetween(1, 54_000);
  }

  @Test
  void allOtherPagesStayBelowTheirCap() throws IOException {
    assertThat(words(false)).as(TOO_MANY_WORDS).isBetween(1, 29_000);
  }

  private static int words(boolean forUsers) throws IOException {
    int words = 0;
    // Test data is no page.
    for (Path page : filesBelow(ROOT, "\\..*|target|test|java", ".*\\.md")) {
      if (forUsers == (page.equals(ROOT.resolve("README.md")) || DOCS.equals(page.getParent()))) {
        words += Files.readString(page).strip().split("\\s+").length;
      }
    }
    return words;
  }

  private static List<Path> filesBelow(Path folder, String skippedFolders, String names)
      throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.toList()) {
        String name = entry.getFileName().toString();
        if (name.matches(names)) {
          files.add(entry);
        } else if (Files.isDirectory(entry) && !name.matches(skippedFolders)) {
          files.addAll(filesBelow(entry, skippedFolders, names));
        }
      }
    }
    return files;
  }

  @Test
  void everyTestThatAPageNamesIsThere() throws IOException {
    Set<String> classes = new HashSet<>();
    for (Path sources : sources("src/test/java", "src/main/java")) {
      try (Stream<Path> files = Files.walk(sources)) {
        files.forEach(file -> classes.add(file.getFileName().toString().replace(".java", "")));
      }
    }
    List<String> named = new ArrayList<>();
    try (Stream<Path> pages = Files.list(DOCS)) {
      for (Path page : pages.filter(Files::isRegularFile).toList()) {
        named.addAll(matches(TEST, Files.readString(page)));
      }
    }
    assertThat(named).isNotEmpty();
    named.removeAll(classes);
    assertThat(named).isEmpty();
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  /** Returns the sources with texts that go on in the next line in one piece. */
  private static String literals() throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path sources : sources("src/main/java")) {
      try (Stream<Path> files = Files.walk(sources)) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          all.append(Files.readString(file));
        }
      }
    }
    return all.toString().replaceAll("\"\\s*\\+\\s*\"", "");
  }

  private static List<Path> sources(String... folders) throws IOException {
    try (Stream<Path> modules = Files.list(ROOT);
        Stream<Path> integrations = Files.list(ROOT.resolve("integrations"))) {
      return Stream.of(
              modules,
              integrations,
              Stream.of("ci/compatibility", "ha-examples/libraries", "lab/shop", "lab/simulator")
                  .map(ROOT::resolve))
          .flatMap(Function.identity())
          .flatMap(module -> Stream.of(folders).map(module::resolve))
          .filter(Files::isDirectory)
          .toList();
    }
  }
}
