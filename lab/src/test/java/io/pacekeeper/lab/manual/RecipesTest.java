package io.pacekeeper.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The code on the page of recipes is the code that their tests run. */
class RecipesTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path EXAMPLE_TESTS =
      ROOT.resolve("ha-examples/src/test/java/io/pacekeeper/examples/testing");
  private static final Pattern JAVA_BLOCK =
      Pattern.compile("^```java\n(.*?)^```", Pattern.DOTALL | Pattern.MULTILINE);

  /** In the order of the page. */
  private static final List<String> TESTS =
      List.of("TenantsRecipeTest", "DeploymentRecipeTest", "TakingTurnsRecipeTest");

  @Test
  void eachRecipeIsInItsTest() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/recipes.md"));
    List<String> recipes = JAVA_BLOCK.matcher(page).results().map(block -> block.group(1)).toList();

    assertThat(recipes).hasSameSizeAs(TESTS);
    for (int i = 0; i < TESTS.size(); i++) {
      String test = Files.readString(EXAMPLE_TESTS.resolve(TESTS.get(i) + ".java"));
      assertThat(test).as(TESTS.get(i)).containsIgnoringWhitespaces(recipes.get(i));
    }
  }
}
