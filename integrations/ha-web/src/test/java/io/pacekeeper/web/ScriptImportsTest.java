package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** In a circle of imports, a script can read a constant of another one before it is set. */
class ScriptImportsTest {
  private static final Pattern IMPORT = Pattern.compile("['\"]\\./(\\w+\\.js)['\"]");

  @Test
  void noScriptImportsItselfThroughOthers() throws IOException {
    assertThat(importsOf("page.js")).isNotEmpty();
    follow("page.js", List.of());
  }

  private static void follow(String script, List<String> importers) throws IOException {
    assertThat(importers).as("the scripts that lead to " + script).doesNotContain(script);
    List<String> path = new ArrayList<>(importers);
    path.add(script);
    for (String imported : importsOf(script)) {
      follow(imported, path);
    }
  }

  private static List<String> importsOf(String script) throws IOException {
    try (InputStream in = Objects.requireNonNull(PageFiles.class.getResourceAsStream(script))) {
      String source = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return IMPORT.matcher(source).results().map(found -> found.group(1)).toList();
    }
  }
}
