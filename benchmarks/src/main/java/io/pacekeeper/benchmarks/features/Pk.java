package io.pacekeeper.benchmarks.features;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.programs.ChildJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The command line, connected to a site and working in its folder.
 *
 * @param archives the folder of its class archives
 */
record Pk(List<String> program, Path archives, Site site) {
  ProcessBuilder command(String line) {
    List<String> command = new ArrayList<>(program);
    Splitter.on(' ').split(line).forEach(command::add);
    ProcessBuilder builder = new ProcessBuilder(command).directory(site.folder.toFile());
    builder.environment().keySet().removeIf(name -> name.matches("PACEKEEPER_(?!JAVA_OPTS).*"));
    builder
        .environment()
        .putAll(
            Map.of(
                "PACEKEEPER_STORE",
                site.store,
                "PACEKEEPER_CLUSTER",
                Site.CLUSTER,
                "PACEKEEPER_CREDENTIALS",
                site.user + ":" + Site.PASSWORD,
                "PACEKEEPER_ARCHIVES",
                archives.toString()));
    return builder;
  }

  /** The first status lists the classes, and the second has their archive written. */
  void writeArchive() throws Exception {
    run("status", "node3");
    run("status", "node3");
    // The writer is no descendant of this JVM.
    Waits.await(
        "the class archive",
        () ->
            ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .noneMatch(line -> line.contains("-XX:SharedArchiveFile=new.jsa")));
  }

  /** Runs a command like {@link #run}, and also throws if it finds nothing to change. */
  void change(String line, String text) throws Exception {
    String output = run(line, text);
    Preconditions.checkState(!output.contains("nothing changed"), "pk %s: %s", line, output);
  }

  /** Returns the output of a command, or throws unless it succeeds and prints this text. */
  String run(String line, String text) throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(site.folder.resolve("pk.out"), command(line));
    // For verify, 3 and 4 are findings: one server is not fit for production.
    Set<Integer> good = line.equals("verify") ? Set.of(0, 3, 4) : Set.of(0);
    if (!good.contains(ended.status())) {
      String output = ended.output();
      throw new IllegalStateException(
          "pk %s has ended with %s: %s"
              .formatted(
                  line, ended.status(), output.substring(0, Math.min(output.length(), 2000))));
    }
    return Rows.expect(text, ended.output());
  }
}
