package io.pacekeeper.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.examples.PacemakerScheduler;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The page about the scheduler shows what the example really prints. */
@Isolated("it reads what this JVM prints")
class PacemakerSchedulerTest {
  private static final Pattern CODE = Pattern.compile("(?ms)^```\\w*\\n(.*?)^```$");

  @TempDir Path folder;

  @Test
  void theExamplePrintsWhatThePageShows() throws Exception {
    String page = Files.readString(Path.of("..", "docs", "pacemaker-scheduler.md"));
    List<String> blocks = CODE.matcher(page).results().map(found -> found.group(1)).toList();
    String cluster = only(blocks.stream().filter(block -> block.startsWith("<cib")));
    String output = only(blocks.stream().filter(block -> block.startsWith("Move")));

    assertThat(printedFor(Files.writeString(folder.resolve("cib.xml"), cluster))).isEqualTo(output);
  }

  private static String only(Stream<String> blocks) {
    List<String> all = blocks.toList();
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  private static String printedFor(Path file) throws Exception {
    PrintStream before = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      PacemakerScheduler.main(new String[] {file.toString()});
    } finally {
      System.setOut(before);
    }
    return printed.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
  }
}
