package io.pacekeeper.simulator.costs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The history of a checkout. */
record Git(Path root) {
  private record Answer(int status, String output) {}

  /** Returns the full id of a commit, if the checkout has it. */
  Optional<String> commit(String name) throws IOException, InterruptedException {
    Answer answer = run(List.of("rev-parse", "--quiet", "--verify", name + "^{commit}"));
    return answer.status == 0 ? Optional.of(answer.output) : Optional.empty();
  }

  /** Returns whether a commit is known to be outside the history of another commit. */
  boolean isMissingFrom(String commit, String other) throws IOException, InterruptedException {
    return run(List.of("merge-base", "--is-ancestor", commit, other)).status == 1;
  }

  /** Writes folders of a commit to a zip file, and returns false if the commit lacks a folder. */
  boolean export(String commit, List<String> folders, Path zip)
      throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(List.of("archive", "--format=zip", "-o", zip.toString(), commit));
    words.addAll(folders);
    return run(words).status == 0;
  }

  private Answer run(List<String> words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
    command.addAll(words);
    Process git =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8).strip();
    return new Answer(git.waitFor(), output);
  }
}
