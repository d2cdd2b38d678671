package io.pacekeeper.pacemaker.conformance;

import io.pacekeeper.programs.CrmSimulate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Asks {@link CrmSimulate} as its authors' tests do. A late answer counts as an empty one. */
public final class PacemakerDecider implements Decider {
  private final Path folder;
  private final boolean scores;

  /** Keeps the files of each question in a folder. */
  public PacemakerDecider(Path folder) {
    this(folder, true);
  }

  /**
   * Keeps the files of each question in a folder.
   *
   * @param scores whether the scores are wanted: they take a second run
   */
  public PacemakerDecider(Path folder, boolean scores) {
    this.folder = folder;
    this.scores = scores;
  }

  @Override
  public Decision decide(String cib, List<String> arguments) {
    try {
      Path input = folder.resolve("input.xml");
      Path dot = folder.resolve("output.dot");
      Files.writeString(input, cib);
      Files.deleteIfExists(dot);
      if (!scores) {
        String both = run(List.of("-x", input.toString(), "-S", "-D", dot.toString()));
        return new Decision(both, Files.exists(dot) ? Files.readString(dot) : "", "");
      }
      List<String> first = new ArrayList<>(List.of("-x", input.toString(), "-S"));
      first.addAll(arguments);
      String summary = run(first);
      List<String> second =
          new ArrayList<>(List.of("-x", input.toString(), "-D", dot.toString(), "-sSQ"));
      second.addAll(arguments);
      String scores = run(second);
      return new Decision(summary, Files.exists(dot) ? Files.readString(dot) : "", scores);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String run(List<String> arguments) throws IOException {
    return CrmSimulate.run(arguments, folder).map(CrmSimulate.Answer::text).orElse("");
  }
}
