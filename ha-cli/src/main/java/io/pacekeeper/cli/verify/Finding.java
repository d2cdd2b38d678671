package io.pacekeeper.cli.verify;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a check has found.
 *
 * @param check the name of the check, on which scripts may rely
 * @param subjects the nodes, resources or servers that it is about; empty for the whole cluster
 * @param remedy what to do about it, or null if it is fine
 */
record Finding(
    String check, Result result, List<String> subjects, String text, @Nullable String remedy) {
  /** The results, the worst first. */
  enum Result {
    PROBLEM,
    /** The facts could not be read. */
    UNCHECKED,
    /** Only a person can tell. */
    MANUAL,
    OK
  }

  static Finding problem(String check, String text, String remedy) {
    return new Finding(check, Result.PROBLEM, List.of(), text, remedy);
  }

  static Finding unchecked(String check, String text, String remedy) {
    return new Finding(check, Result.UNCHECKED, List.of(), text, remedy);
  }

  static Finding manual(String check, String text, String remedy) {
    return new Finding(check, Result.MANUAL, List.of(), text, remedy);
  }

  static Finding ok(String check, String text) {
    return new Finding(check, Result.OK, List.of(), text, null);
  }

  /** Returns the same finding about one node, resource or server. */
  Finding about(String subject) {
    return about(List.of(subject));
  }

  /** Returns the same finding about several. */
  Finding about(Collection<String> others) {
    return new Finding(check, result, List.copyOf(others), text, remedy);
  }
}
