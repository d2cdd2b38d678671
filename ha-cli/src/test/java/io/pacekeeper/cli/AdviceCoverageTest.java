package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import io.pacekeeper.cli.shared.Prompt;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Each command that a message advises is taken from a message and run by some test. */
@Tag("slow")
class AdviceCoverageTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Pattern PRODUCT =
      Pattern.compile(
          "(ha-(?!examples)|integrations/).*(/src/main/.*\\.(java|sql|json)|/alerts\\.yml)");

  /** The demo tells a story, and {@code PcsLinesTest} has the translations of pcs. */
  private static final Pattern NO_ADVICE = Pattern.compile(".*/(demo/.*|Pcs\\w+\\.java)");

  private static final Pattern COMMENT_OR_HELP =
      Pattern.compile("(?ms)^ */\\*.*?\\*/|^ *//.*?$|@(Command|Option|Parameters)\\(.*?\\)$");
  private static final Pattern NAMED = Pattern.compile("\\bpk ([a-z -]+)");
  private static final Pattern FOLLOWED =
      Pattern.compile("(?:follow|advised)\\(\\s*\"pk ([a-z -]+)");

  /**
   * Two servers, which are tested as processes, and a command that only reads. That one is advised
   * while the DC cannot read what others can, which no store of these tests can bring about.
   */
  private static final Set<String> EXEMPT =
      Set.of("pk host run", "pk zookeeper", "pk checkpoint show");

  @Test
  void eachAdvisedCommandIsFollowedByATest() throws Exception {
    CommandSpec pk = model();
    Map<String, Path> advised = new TreeMap<>();
    Set<String> followed = new HashSet<>(EXEMPT);
    for (Path file : sources()) {
      String name = ROOT.relativize(file).toString().replace('\\', '/');
      if (PRODUCT.matcher(name).matches() && !NO_ADVICE.matcher(name).matches()) {
        commands(pk, NAMED, file).forEach(command -> advised.put(command, file.getFileName()));
      } else if (name.startsWith("ha-cli/src/test/java/")) {
        commands(pk, FOLLOWED, file).forEach(followed::add);
      }
    }

    assertThat(advised).hasSizeGreaterThan(40);
    advised.keySet().removeAll(followed);
    assertThat(advised).as("advice that no test follows with Advice.advised").isEmpty();
  }

  /** Returns all commands, as pk assembles them for a line that names none. */
  private static CommandSpec model() throws ReflectiveOperationException {
    Constructor<Pk> constructor = Pk.class.getDeclaredConstructor(Map.class, Prompt.class);
    Method parser = Pk.class.getDeclaredMethod("parser", List.class);
    constructor.setAccessible(true);
    parser.setAccessible(true);
    Pk pk = constructor.newInstance(Map.of(), Prompt.CONSOLE);
    return ((CommandLine) parser.invoke(pk, List.of())).getCommandSpec();
  }

  /** Leaves out the folders in which other modules are being built. */
  private static List<Path> sources() {
    Traverser<File> tree =
        Traverser.forTree(folder ->
            folder.isDirectory()
                ? List.of(
                    Objects.requireNonNull(
                        folder.listFiles((parent, name) -> !name.matches("target|\\..*"))))
                : List.of());
    return Streams.stream(tree.breadthFirst(ROOT.toFile()))
        .filter(File::isFile)
        .map(File::toPath)
        .toList();
  }

  private static Stream<String> commands(CommandSpec pk, Pattern pattern, Path file)
      throws IOException {
    String text =
        COMMENT_OR_HELP
            .matcher(Files.readString(file))
            .replaceAll("")
            .replaceAll("\"\\s+\\+ \"", "");
    return pattern
        .matcher(text)
        .results()
        .map(match -> command(pk, match.group(1)))
        .filter(command -> command.subcommands().isEmpty())
        .map(CommandSpec::qualifiedName);
  }

  private static CommandSpec command(CommandSpec pk, String words) {
    CommandSpec found = pk;
    for (String word : Splitter.on(' ').split(words)) {
      CommandLine next = found.subcommands().get(word);
      if (next == null) {
        break;
      }
      found = next.getCommandSpec();
    }
    return found;
  }
}
