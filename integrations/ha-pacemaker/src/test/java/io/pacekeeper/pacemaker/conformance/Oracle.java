package io.pacekeeper.pacemaker.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The folder of recorded scenarios: {@code manifest.tsv} and {@code cases.tsv}, the clusters in
 * {@code xml}, the decisions in {@code summary}, {@code dot} and {@code scores}.
 *
 * <p>To make such a folder, copy those four subfolders from {@code cts/scheduler} in Pacemaker's
 * sources, and add the two lists, whose columns are separated by tabs:
 *
 * <ul>
 *   <li>{@code manifest.tsv} has a line for each scenario: its name, any label to group the results
 *       by, two unused columns, and any features, separated by commas.
 *   <li>{@code cases.tsv} has a line for each scenario with arguments: its name, an unused column,
 *       and the arguments of {@code crm_simulate}, separated by vertical bars.
 * </ul>
 *
 * <p>With this module's test classes on the class path, these commands compare the scenarios and
 * random clusters:
 *
 * <pre>
 * java -Dpacemaker.oracle=FOLDER io.pacekeeper.pacemaker.conformance.Conformance
 * java io.pacekeeper.pacemaker.fuzz.Fuzz 0 1300
 * </pre>
 *
 * @param folder where the lists are
 * @param files where the clusters and the decisions are
 */
record Oracle(Path folder, Path files) implements Recordings {
  Oracle(Path folder) {
    this(folder, folder);
  }

  /** The folder that the system property {@code pacemaker.oracle} names, or the customary place. */
  static Oracle customary() {
    String named = System.getProperty("pacemaker.oracle");
    if (named != null) {
      return new Oracle(Path.of(named));
    }
    // The module's own folder under Maven, anything above it for a program started by hand.
    Path here = Path.of("").toAbsolutePath();
    for (Path at = here; at != null; at = at.getParent()) {
      Path candidate = at.resolve("shared/pacemaker-3");
      if (Files.isDirectory(candidate)) {
        return new Oracle(candidate);
      }
    }
    return new Oracle(here.resolve("../shared/pacemaker-3").normalize());
  }

  /**
   * Returns the recordings of a name: {@code older} are the same clusters as earlier versions wrote
   * them, {@code examples} show a rule each.
   */
  Recordings recordings(String name) {
    return switch (name) {
      case "" -> this;
      case "older" -> new Oracle(folder, folder.resolve("older"));
      case "examples" -> new Examples(folder.resolve("spec-cases"));
      default -> throw new IllegalArgumentException("no recordings are called " + name);
    };
  }

  boolean present() {
    return Files.isRegularFile(folder.resolve("manifest.tsv"));
  }

  @Override
  public List<Scenario> scenarios() {
    Map<String, List<String>> arguments = new HashMap<>();
    for (String line : lines("cases.tsv")) {
      String[] fields = line.split("\t", -1);
      arguments.put(
          fields[0],
          fields.length < 3 || fields[2].isEmpty()
              ? List.of()
              : List.of(fields[2].split("\\|", -1)));
    }
    List<Scenario> scenarios = new ArrayList<>();
    for (String line : lines("manifest.tsv")) {
      String[] fields = line.split("\t", -1);
      if (Files.exists(file("xml", fields[0]))) {
        scenarios.add(
            new Scenario(
                fields[0],
                fields[1],
                List.of(fields[4].split(",", -1)),
                arguments.getOrDefault(fields[0], List.of())));
      }
    }
    return scenarios;
  }

  @Override
  public String cib(Scenario scenario) {
    return text(file("xml", scenario.name()));
  }

  @Override
  public Decision decision(Scenario scenario) {
    Path scores = file("scores", scenario.name());
    return new Decision(
        text(file("summary", scenario.name())),
        text(file("dot", scenario.name())),
        Files.exists(scores) ? text(scores) : "");
  }

  private Path file(String kind, String name) {
    return files.resolve(kind).resolve(name + "." + kind);
  }

  private List<String> lines(String file) {
    return text(folder.resolve(file)).lines().filter(line -> !line.isBlank()).toList();
  }

  private static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
