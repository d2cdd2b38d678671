package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What holds for all recipes of the manual's page on databases. */
class DatabaseRecipesTest {
  @Test
  void noLineRunsAfterOneThatHasFailed() throws IOException {
    List<String> blocks =
        Pattern.compile("(?s)```sh\n(.*?)\n```")
            .matcher(DatabaseRecipes.text())
            .results()
            .map(block -> block.group(1))
            .toList();

    assertThat(blocks).isNotEmpty();
    for (String block : blocks) {
      String commands = block.replaceFirst("(?s)<<'END'\n.*?\nEND$", "");
      String unquoted = commands.replaceAll("\"(\\\\\"|[^\"])*\"|'[^']*'", "");
      assertThat(unquoted.replaceAll("(&&|\\||\\\\)\n", ""))
          .as(block)
          .doesNotContain("\n", ";", "||");
    }
  }

  @Test
  void aHeadingNamesOneRecipe() throws IOException {
    assertThat(DatabaseRecipes.text().lines().toList())
        .filteredOn(line -> line.startsWith("#"))
        .doesNotHaveDuplicates();
  }
}
