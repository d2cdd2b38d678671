package io.pacekeeper.cli;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.Prompt;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The commands in the README and under docs/ are those that there are. */
@Tag("slow")
class DocumentedCommandsTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  private static final Pattern CODE_BLOCK =
      Pattern.compile("^```(?:sh|console)\n(.*?)^```", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern TYPED = Pattern.compile("(?m)^(?:\\$ )?pk (?!guard)(.*)$");
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");
  private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
  private static final Pattern FLAG = Pattern.compile("`(--[\\w-]+)");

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
    assertThat(commands).as("commands in examples").isGreaterThan(30);
  }

  @Test
  void theTableOfCommandsHasEveryCommandWithItsFlagsAndNoOther() throws Exception {
    Map<String, Set<String>> code = new TreeMap<>(Map.of("guard", Set.of())); // Only in the script.
    addCommands(model(), code);
    List<String> corrections = new ArrayList<>();
    for (List<String> row : rows("| command | flags | does |")) {
      Set<String> written = new TreeSet<>(matches(QUOTED, row.get(1)));
      for (String command : commands(row.get(0))) {
        Set<String> flags = code.remove(command);
        if (flags == null) {
          corrections.add("remove `%s`: pk lacks it, or the table has it twice".formatted(command));
        } else if (!flags.equals(written)) {
          corrections.add("give `%s` a row with the flags: %s".formatted(command, cell(flags)));
        }
      }
    }
    code.forEach(
        (command, flags) ->
            corrections.add("add the row: | `%s` | %s | ... |".formatted(command, cell(flags))));

    assertThat(corrections).as("corrections of docs/pk.md").isEmpty();
  }

  @Test
  void theTableOfCommonFlagsHasEveryFlagOfPkItselfAndNoOther() throws Exception {
    Set<String> code = flags(model());
    List<String> corrections = new ArrayList<>();
    for (List<String> row : rows("| flag | environment | default | meaning |")) {
      for (String flag : matches(FLAG, row.get(0))) {
        if (!code.remove(flag)) {
          corrections.add("remove `%s`: pk lacks it, or the table has it twice".formatted(flag));
        }
      }
    }
    code.forEach(flag -> corrections.add("add the row: | `%s` | | ... | ... |".formatted(flag)));

    assertThat(corrections).as("corrections of docs/pk.md").isEmpty();
  }

  /** Returns all commands, as pk assembles them for a line that names none. */
  static CommandSpec model() throws ReflectiveOperationException {
    Constructor<Pk> constructor = Pk.class.getDeclaredConstructor(Map.class, Prompt.class);
    Method parser = Pk.class.getDeclaredMethod("parser", List.class);
    constructor.setAccessible(true);
    parser.setAccessible(true);
    Pk pk = constructor.newInstance(Map.of(), Prompt.CONSOLE);
    return ((CommandLine) parser.invoke(pk, List.of())).getCommandSpec();
  }

  /** Leaves out aliases, and a word such as {@code cluster} that only leads to further commands. */
  private static void addCommands(CommandSpec parent, Map<String, Set<String>> commands) {
    for (CommandLine below : parent.subcommands().values()) {
      CommandSpec command = below.getCommandSpec();
      if (!command.usageMessage().hidden()) {
        if (!(command.userObject() instanceof CommandGroup) || !flags(command).isEmpty()) {
          commands.put(command.qualifiedName().substring("pk ".length()), flags(command));
        }
        addCommands(command, commands);
      }
    }
  }

  /** Returns the long names of the visible flags, without those that all commands have from pk. */
  private static Set<String> flags(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden())
        .filter(option -> !option.inherited() || option.root().command().parent() != null)
        .flatMap(option -> Stream.of(option.names()))
        .filter(name -> name.startsWith("--"))
        .collect(toCollection(TreeSet::new));
  }

  /** Returns the cells of each row of the table of pk.md that has this head. */
  private static List<List<String>> rows(String head) throws IOException {
    List<String> lines = Files.readAllLines(ROOT.resolve("docs/pk.md"));
    assertThat(lines.contains(head)).as("docs/pk.md has a table with the head " + head).isTrue();
    return lines.stream()
        .skip(lines.indexOf(head) + 2L)
        .takeWhile(line -> line.startsWith("|"))
        .map(line -> List.of(line.substring(1).split("\\|", -1)))
        .toList();
  }

  /** A single word after a command replaces its last word, as in {@code job pause, resume}. */
  private static List<String> commands(String cell) {
    List<String> commands = new ArrayList<>();
    String group = "";
    for (String written : matches(QUOTED, cell)) {
      String command = written.contains(" ") ? written : group + written;
      group = command.substring(0, command.lastIndexOf(' ') + 1);
      commands.add(command);
    }
    return commands;
  }

  private static String cell(Set<String> flags) {
    return flags.stream().map(flag -> "`" + flag + "`").collect(joining(" "));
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
    Run run = Run.pk(Map.of(), words);
    return run.out() + run.err();
  }
}
