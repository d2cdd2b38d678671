package io.pacekeeper.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader gets from the code to the design note that explains it. */
@Tag("slow")
class DesignNotesTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Pattern LINK = Pattern.compile("docs/design/([\\w-]+\\.md(#[\\w-]+)?)");
  private static final Path NOTES = ROOT.resolve("docs/design");

  /** These implement the note about the build, which has no class. */
  private static final List<String> BUILD_FILES = List.of("pom.xml", "pk", "ci/release");

  private static final Set<String> NOT_THE_PRODUCT = Set.of("test", "target", "lab", "benchmarks");

  /** For each link, one file that has it. */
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
  void theCodeLinksToEveryNote() throws IOException {
    assertThat(links.keySet())
        .map(link -> link.split("#")[0])
        .as("notes to name as docs/design/FILE in the comment of the implementing class")
        .containsAll(notes());
  }

  @Test
  void everyLinkLeadsToANoteAndItsSection() throws IOException {
    Set<String> targets = new HashSet<>(notes());
    for (String note : notes()) {
      Files.readAllLines(NOTES.resolve(note)).stream()
          .filter(line -> line.startsWith("##"))
          .map(heading -> heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip())
          .forEach(heading -> targets.add(note + "#" + heading.replace(' ', '-')));
    }

    assertThat(links.entrySet())
        .filteredOn(link -> !targets.contains(link.getKey()))
        .as("links to notes or sections that do not exist")
        .isEmpty();
  }

  private static void read(Path file) throws IOException {
    LINK.matcher(Files.readString(file)).results().forEach(link -> links.put(link.group(1), file));
  }

  private static List<String> notes() throws IOException {
    try (Stream<Path> files = Files.list(NOTES)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.equals("README.md"))
          .sorted()
          .toList();
    }
  }
}
