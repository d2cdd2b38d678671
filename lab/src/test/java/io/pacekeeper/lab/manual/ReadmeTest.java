package io.pacekeeper.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the documentation promises of files: that they are there, and say what it says. */
class ReadmeTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path LEDGER =
      ROOT.resolve("ha-examples/src/main/java/io/pacekeeper/examples/Ledger.java");
  private static final Path JOB =
      ROOT.resolve("ha-examples/src/test/java/io/pacekeeper/examples/testing/NightlyJobTest.java");

  private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
  private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)(#[^)\\s]*)?\\)");

  @Test
  void allJavaOfTheReadmeIsFromExamplesThatRun() throws IOException {
    List<String> blocks =
        JAVA.matcher(Files.readString(ROOT.resolve("README.md")))
            .results()
            .map(block -> code(block.group(1)))
            .toList();

    assertThat(blocks).hasSize(3);
    assertThat(code(LEDGER)).endsWith(blocks.get(0).substring(blocks.get(0).indexOf('@')));
    assertThat(code(JOB)).contains(blocks.get(1).replace("@Component", ""));
    // ReadmeDeviceTest compiles and runs the third.
    assertThat(blocks.get(2)).contains("classPowerOffimplementsFencingDevice");
  }

  private static String code(Path file) throws IOException {
    return code(Files.readString(file));
  }

  /** Drops spaces and comments, in which the README differs from the sources. */
  private static String code(String java) {
    return java.replaceAll("// .*|/\\*\\*.*\\*/|\\s", "");
  }

  @Test
  void theReadmeOfTheBenchmarksListsEveryScriptAndEveryBenchmarkOfJmh() throws IOException {
    Path folder = ROOT.resolve("benchmarks");
    List<String> names = new ArrayList<>();
    try (Stream<Path> top = Files.list(folder);
        Stream<Path> sources = Files.walk(folder.resolve("src/main/java"))) {
      for (Path file : Stream.concat(top, sources).filter(Files::isRegularFile).toList()) {
        String text = Files.readString(file);
        if (text.startsWith("#!")) {
          names.add("`benchmarks/" + file.getFileName() + "`");
        } else if (text.contains("@Benchmark\n")) {
          names.add(file.getFileName().toString().replace(".java", "`"));
        }
      }
    }

    assertThat(names).contains("`benchmarks/jmh`", "StepBenchmark`");
    assertThat(Files.readString(folder.resolve("README.md"))).contains(names);
  }

  @Test
  void everyLinkLeadsSomewhere() throws IOException {
    List<String> dead = new ArrayList<>();
    List<Path> pages = new ArrayList<>(pages());
    pages.add(ROOT.resolve("benchmarks/README.md"));
    pages.add(ROOT.resolve("ci/README.md"));
    pages.add(ROOT.resolve("ha-examples/README.md"));
    pages.add(ROOT.resolve("ha-examples/shop/README.md"));
    for (Path page : pages) {
      Matcher link = LINK.matcher(Files.readString(page));
      while (link.find()) {
        String file = link.group(1);
        if (!file.contains("://") && !leadsSomewhere(page, file, link.group(2))) {
          dead.add(ROOT.relativize(page) + " -> " + link.group());
        }
      }
    }
    assertThat(dead).isEmpty();
  }

  @Test
  void everyPageIsInItsIndex() throws IOException {
    for (Path page : pages()) {
      Path index =
          page.getParent().equals(ROOT)
              ? ROOT.resolve("docs/README.md")
              : page.resolveSibling("README.md");
      if (!page.equals(index)) {
        assertThat(Files.readString(index))
            .withFailMessage("%s does not link to %s", index, page)
            .containsPattern("[(/]" + page.getFileName() + "\\)");
      }
    }
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(top, docs).filter(page -> page.toString().endsWith(".md")).toList();
    }
  }

  private static boolean leadsSomewhere(Path page, String file, String anchor) throws IOException {
    Path target = file.isEmpty() ? page : page.resolveSibling(file);
    if (!Files.exists(target)) {
      return false;
    }
    return anchor == null
        || Files.readString(target)
            .lines()
            .filter(line -> line.startsWith("#"))
            .anyMatch(line -> anchor(line).equals(anchor));
  }

  /** Returns the anchor that a heading gets: small letters, dashes, no other signs. */
  private static String anchor(String heading) {
    return "#"
        + heading
            .replaceFirst("^#+ ", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9 _-]", "")
            .replace(' ', '-');
  }
}
