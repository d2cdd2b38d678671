package io.pacekeeper.lab.aging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.programs.ChildJvm;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A {@link Bystander} in a JVM of its own, so that every live object there counts as its own. */
final class BystanderJvm implements AutoCloseable {
  private static final String JCMD = Path.of(ChildJvm.JAVA).resolveSibling("jcmd").toString();
  private static final Pattern ROW = Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +(\\S+)");

  final String role;
  private final Path folder;
  private final ChildJvm jvm;

  BystanderJvm(String role, String address, Path folder) throws IOException {
    this.role = role;
    this.folder = folder;
    this.jvm = ChildJvm.start(folder.resolve(role + ".log"), Bystander.class, role, address);
  }

  void awaitLine(String line) {
    await()
        .atMost(Duration.ofMinutes(1))
        .alias("the line '%s' of the %s".formatted(line, role))
        .until(() -> output().lines().anyMatch(line::equals));
  }

  void tellOfPod(int number) throws IOException {
    tell(Integer.toString(number));
  }

  void prepareCount(int pods) throws IOException {
    String line = Bystander.COUNT + " " + pods;
    tell(line);
    awaitLine(line);
  }

  private void tell(String line) throws IOException {
    OutputStream input = jvm.process().getOutputStream();
    input.write((line + "\n").getBytes(UTF_8));
    input.flush();
  }

  String output() throws IOException {
    return jvm.output();
  }

  /** Counts the objects that survive a full collection, by class. */
  Map<String, Long> objects() throws IOException, InterruptedException {
    String pid = Long.toString(jvm.process().pid());
    ChildJvm.Ended histogram =
        ChildJvm.run(
            folder.resolve("histogram"), new ProcessBuilder(JCMD, pid, "GC.class_histogram"));
    assertThat(histogram.output()).as("the objects of the " + role).contains("io.pacekeeper.");
    return ROW.matcher(histogram.output())
        .results()
        .collect(
            Collectors.toMap(row -> row.group(2), row -> Long.parseLong(row.group(1)), Long::sum));
  }

  @Override
  public void close() {
    jvm.close();
  }
}
