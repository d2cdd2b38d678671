package io.pacekeeper.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The version stands once in the build, and what users copy has that version. */
class BuildVersionTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final String MAVEN =
      "io\\.pacekeeper</groupId>\\s*<artifactId>[^<]+</artifactId>\\s*<version>(\\d[^<]*)";
  private static final String GRADLE = "io\\.pacekeeper:[\\w-]+:(\\d[\\w.-]*)";
  private static final String PROPERTY = "<pacekeeper\\.version>(\\d[^<]*)";
  private static final String SNAPSHOT = "(\\d+\\.\\d+\\.\\d+-SNAPSHOT)";

  @Test
  void noModuleSpellsOutTheVersion() throws IOException {
    List<String> modules = new ArrayList<>(find("<module>([^<]+)", ROOT.resolve("pom.xml")));
    modules.add(".");

    assertThat(modules).hasSizeGreaterThan(20);
    for (String module : modules) {
      assertThat(find(MAVEN, ROOT.resolve(module).resolve("pom.xml"))).as(module).isEmpty();
    }
  }

  @Test
  void theManualAndTheExampleHaveTheVersionOfTheBuild() throws IOException {
    String version = find("<revision>([^<]+)", ROOT.resolve("ha-bom/pom.xml")).get(0);
    List<String> mentions = new ArrayList<>();
    for (Path file : filesToCopyFrom()) {
      for (String form : List.of(MAVEN, GRADLE, PROPERTY, SNAPSHOT)) {
        find(form, file).forEach(found -> mentions.add(ROOT.relativize(file) + ": " + found));
      }
    }

    assertThat(mentions)
        .hasSizeGreaterThan(5)
        .filteredOn(mention -> !mention.endsWith(": " + version))
        .as("versions to replace by %s", version)
        .isEmpty();
  }

  private static List<Path> filesToCopyFrom() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of("README.md", "ha-examples/shop/README.md", "ha-examples/shop/pom.xml")
                  .map(ROOT::resolve),
              docs.filter(file -> file.toString().endsWith(".md"))
                  .filter(file -> !file.startsWith(ROOT.resolve("docs/design"))))
          .toList();
    }
  }

  private static List<String> find(String pattern, Path file) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(file))
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
