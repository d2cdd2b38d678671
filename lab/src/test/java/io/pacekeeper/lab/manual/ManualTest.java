package io.pacekeeper.lab.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages under docs/ quote messages and code as they are, and the manual stays short. */
class ManualTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path DOCS = ROOT.resolve("docs");
  private static final Path EXAMPLE_TESTS =
      ROOT.resolve("ha-examples/src/test/java/io/pacekeeper/examples/testing");

  private static final String BILLING =
      "lab/shop/src/test/java/io/pacekeeper/examples/billing/Billing.java";
  private static final Pattern JAVA_BLOCK =
      Pattern.compile("^```java\n(.*?)^```", Pattern.DOTALL | Pattern.MULTILINE);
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

  private static String tests() throws IOException {
    StringBuilder tests = new StringBuilder();
    try (Stream<Path> files = Files.list(EXAMPLE_TESTS)) {
      for (Path file : files.toList()) {
        tests.append(withoutSpace(Files.readString(file)));
      }
    }
    return tests.toString();
  }

  @Test
  void theListenerOnThePageAboutMonitoringIsOneThatRuns() throws IOException {
    String page = Files.readString(DOCS.resolve("monitoring.md"));
    assertThat(matches(JAVA_BLOCK, page))
        .filteredOn(block -> block.contains("addListener"))
        .map(ManualTest::withoutSpace)
        .hasSize(1)
        .allMatch(tests()::contains);
  }

  @Test
  void thePageAboutMonitoringImportsTheMeters() {
    assertThat(DOCS.resolve("monitoring.md"))
        .content(UTF_8)
        .contains("import " + PacekeeperMetrics.class.getName() + ";");
  }

  @Test
  void everyTestOnThePageAboutTestsIsOneThatRuns() throws IOException {
    String page = Files.readString(DOCS.resolve("testing-your-services.md"));
    // The page shows a class with its first test only.
    assertThat(matches(JAVA_BLOCK, page))
        .hasSize(5)
        .map(block -> withoutSpace(block.replaceFirst("\n}\n$", "")))
        .allMatch(tests()::contains);
  }

  @Test
  void everyExampleOnThePageAboutConstraintsIsOneThatRuns() throws IOException {
    String page = Files.readString(DOCS.resolve("constraints.md"));
    assertThat(matches(JAVA_BLOCK, page))
        .hasSize(6)
        .map(ManualTest::withoutSpace)
        .allMatch(tests()::contains);
  }

  @Test
  void thePageAboutPrimariesQuotesItsExample() throws IOException {
    String folder = "ha-examples/src/%s/java/io/pacekeeper/examples/store";
    String example = code(folder.formatted("main")) + code(folder.formatted("test"));

    assertThat(matches(JAVA_BLOCK, Files.readString(DOCS.resolve("primaries.md"))))
        .hasSize(5)
        .map(ManualTest::withoutSpace)
        .allMatch(example::contains);
  }

  @Test
  void thePageAboutLibrariesQuotesItsExamples() throws IOException {
    String examples = code("ha-examples/libraries/src/main/java/io/pacekeeper/examples/libraries");

    assertThat(matches(JAVA_BLOCK, Files.readString(DOCS.resolve("wrap-a-library.md"))))
        .hasSize(9)
        .map(ManualTest::withoutSpace)
        .allMatch(examples::contains);
  }

  @Test
  void thePageAboutAsynchronousCodeQuotesItsExamples() throws IOException {
    String page = Files.readString(DOCS.resolve("asynchronous-code.md"));
    String examples =
        code("ha-examples/libraries/src/main/java/io/pacekeeper/examples/async")
            + code("ci/consumers/kotlin/src/test/kotlin");

    assertThat(matches(Pattern.compile("(?ms)^```(?:java|kotlin)\n(.*?)^```"), page))
        .hasSize(5)
        .map(ManualTest::withoutSpace)
        .allMatch(examples::contains);
  }

  /** Returns the files of a folder, without white space. */
  private static String code(String folder) throws IOException {
    StringBuilder code = new StringBuilder();
    try (Stream<Path> files = Files.list(ROOT.resolve(folder))) {
      for (Path file : files.toList()) {
        code.append(withoutSpace(Files.readString(file)));
      }
    }
    return code.toString();
  }

  @Test
  void theExampleOnThePageAboutCheckpointsIsOneThatRuns() throws IOException {
    assertThat(matches(JAVA_BLOCK, Files.readString(DOCS.resolve("checkpoints.md"))))
        .hasSize(1)
        .map(ManualTest::withoutSpace)
        .allMatch(tests()::contains);
  }

  @Test
  void theExampleOnThePageAboutOwnersIsOneThatRuns() throws IOException {
    assertThat(matches(JAVA_BLOCK, Files.readString(DOCS.resolve("shard-owners.md"))))
        .hasSize(2)
        .map(ManualTest::withoutSpace)
        .allMatch(tests()::contains);
  }

  @Test
  void thePageAboutAdministeringFromJavaNamesEveryChangeAndItsExampleRuns() throws IOException {
    String page = Files.readString(DOCS.resolve("administering-from-java.md"));

    assertThat(ClusterAdmin.class.getMethods())
        .extracting(Method::getName)
        .allMatch(page::contains);
    assertThat(matches(JAVA_BLOCK, page))
        .hasSize(1)
        .map(ManualTest::withoutSpace)
        .allMatch(tests()::contains);
  }

  @Test
  void thePagesAboutJobsNameEveryOptionAndTheirExamplesRun() throws IOException {
    String page = Files.readString(DOCS.resolve("jobs.md"));

    assertThat(HaJob.class.getDeclaredMethods())
        .extracting(Method::getName)
        .allMatch(page::contains);
    assertThat(matches(JAVA_BLOCK, page))
        .hasSize(6)
        .map(ManualTest::withoutSpace)
        .allMatch((tests() + withoutSpace(Files.readString(ROOT.resolve(BILLING))))::contains);
  }

  @Test
  void theExamplesOnThePageAboutExactlyOnceRun() throws IOException {
    String sources =
        Files.readString(ROOT.resolve(BILLING).resolveSibling("BillingOnce.java"))
            + Files.readString(
                ROOT.resolve(
                    "ha-postgresql/src/test/java/io/pacekeeper/postgresql/SharedCheckpointsTest.java"));

    assertThat(matches(JAVA_BLOCK, Files.readString(DOCS.resolve("exactly-once.md"))))
        .hasSize(2)
        .map(block -> withoutSpace(block.replace("@Component", "")))
        .allMatch(withoutSpace(sources)::contains);
  }

  @Test
  void theExampleForCdiIsTheOneThatWeldRuns() throws IOException {
    String example = Files.readString(EXAMPLE_TESTS.resolveSibling("cdi/Cluster.java"));

    assertThat(Files.readString(DOCS.resolve("running-nodes.md")))
        .containsIgnoringWhitespaces(example.substring(example.indexOf("@ApplicationScoped")));
  }

  @Test
  void theFirstJobIsOneThatRuns() throws IOException {
    String job = matches(JAVA_BLOCK, Files.readString(DOCS.resolve("first-job.md"))).get(0);

    assertThat(job).startsWith("@Component").contains("@HaJob");
    assertThat(tests()).contains(withoutSpace(job.replace("@Component", "")));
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
  void allPagesTogetherStayBelowTheirCap() throws IOException {
    List<Path> pages = pagesBelow(ROOT);
    int words = 0;
    for (Path page : pages) {
      words += Files.readString(page).strip().split("\\s+").length;
    }

    assertThat(pages).contains(ROOT.resolve("CHANGELOG.md"), DOCS.resolve("design/lease.md"));
    assertThat(words)
        .as("words; delete what is outdated or said twice, and do not compress sentences")
        .isLessThanOrEqualTo(148_000);
  }

  /** Leaves out test data, and what a build has made. */
  private static List<Path> pagesBelow(Path folder) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.toList()) {
        String name = entry.getFileName().toString();
        if (name.endsWith(".md")) {
          pages.add(entry);
        } else if (Files.isDirectory(entry) && !name.matches("\\..*|target|test|java")) {
          pages.addAll(pagesBelow(entry));
        }
      }
    }
    return pages;
  }

  private static String withoutSpace(String text) {
    return text.replaceAll("\\s", "");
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
    assertThat(named).hasSizeGreaterThan(20);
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
