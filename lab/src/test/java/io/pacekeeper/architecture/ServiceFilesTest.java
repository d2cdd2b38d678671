package io.pacekeeper.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The compiler does not notice when a type moves away from the file that ServiceLoader reads. */
@Tag("slow")
class ServiceFilesTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final String SERVICES = "src/main/resources/META-INF/services";

  @Test
  void eachFileIsNamedAfterATypeThatExists() throws IOException {
    List<String> named;
    try (Stream<Path> modules = Files.list(ROOT);
        Stream<Path> integrations = Files.list(ROOT.resolve("integrations"))) {
      named =
          Stream.concat(modules, integrations)
              .map(module -> module.resolve(SERVICES).toFile())
              .filter(folder -> folder.isDirectory())
              .flatMap(folder -> Stream.of(folder.list()))
              .toList();
    }

    assertThat(named)
        .isNotEmpty()
        .isSubsetOf(ProductClasses.ALL.stream().map(JavaClass::getName).toList());
  }
}
