package io.pacekeeper.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader gets from the code to the record that explains it. */
@Tag("slow")
class DecisionRecordsTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Pattern LINK = Pattern.compile("docs/decisions/(\\d[\\w-]*\\.md)");

  /** These implement the decisions about the build, which have no class. */
  private static final List<String> BUILD_FILES = List.of("pom.xml", "pk", "ci/release");

  private static final Set<String> NOT_THE_PRODUCT = Set.of("test", "target", "lab", "benchmarks");

  /** For each linked record, one file that links to it. */
  private static final Map<String, Path> links = new TreeMap<>();

  @BeforeAll
  static void findLinks() throws IOException {
    for (String file : BUILD_FILES) {
      read(ROOT.resolve(file));
    }
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes unused) {
            String name = ROOT.relativize(folder).getFileName().toString();
            return name.startsWith(".") || NOT_THE_PRODUCT.contains(name)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes unused)
              throws IOException {
            if (file.toString().endsWith(".java")) {
              read(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }

  @Test
  void theCodeLinksToEveryRecord() throws IOException {
    assertThat(records())
        .isNotEmpty()
        .filteredOn(record -> !links.containsKey(record))
        .as("records to name as docs/decisions/FILE in the comment of the implementing class")
        .isEmpty();
  }

  @Test
  void everyLinkLeadsToARecord() throws IOException {
    List<String> records = records();

    assertThat(links.entrySet())
        .filteredOn(link -> !records.contains(link.getKey()))
        .as("links to records that do not exist")
        .isEmpty();
  }

  private static void read(Path file) throws IOException {
    LINK.matcher(Files.readString(file)).results().forEach(link -> links.put(link.group(1), file));
  }

  private static List<String> records() throws IOException {
    try (Stream<Path> files = Files.list(ROOT.resolve("docs/decisions"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("\\d.*\\.md"))
          .sorted()
          .toList();
    }
  }
}
