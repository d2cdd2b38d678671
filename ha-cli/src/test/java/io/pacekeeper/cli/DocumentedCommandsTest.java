package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands in the README and under docs/ are those that there are. */
@Tag("slow")
class DocumentedCommandsTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  private static final Pattern CODE_BLOCK =
      Pattern.compile("^```(?:sh|console)\n(.*?)^```", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern TYPED = Pattern.compile("(?m)^(?:\\$ )?pk (?!guard)(.*)$");
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

  /** Help is printed only if everything before it is understood, and needs no cluster. */
  @Test
  void everyCommandInAnExampleIsUnderstood() throws IOException {
    List<String> refused = new ArrayList<>();
    int commands = 0;
    for (Path page : pages()) {
      for (String block : matches(CODE_BLOCK, Files.readString(page))) {
        for (String typed : matches(TYPED, block)) {
          commands++;
          String output = help(words(typed));
          if (!output.startsWith("Usage: ")) {
            refused.add(page.getFileName() + ": pk " + typed + "\n  " + output);
          }
        }
      }
    }
    assertThat(refused).isEmpty();
    assertThat(commands).as("commands in examples").isPositive();
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> pages = Files.list(ROOT.resolve("docs"))) {
      return Stream.concat(Stream.of(ROOT.resolve("README.md")), pages)
          .filter(page -> page.toString().endsWith(".md"))
          .sorted()
          .toList();
    }
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  /** Splits what is typed as a shell does, up to a comment, the next command or a redirection. */
  private static List<String> words(String typed) {
    return WORD.matcher(typed)
        .results()
        .takeWhile(word -> !Set.of("#", "|", ">", "&&").contains(word.group()))
        .map(DocumentedCommandsTest::unquoted)
        .toList();
  }

  private static String unquoted(MatchResult word) {
    return Stream.of(1, 2, 3).map(word::group).filter(group -> group != null).findFirst().get();
  }

  private static String help(List<String> command) {
    String[] words = Stream.concat(command.stream(), Stream.of("--help")).toArray(String[]::new);
    PkCall call = PkCall.pk(Map.of(), words);
    return call.out() + call.err();
  }
}
