package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.document.MemberDocument.LeftAlone;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The problems that this node shows in the status. */
public final class Notices {
  private @Nullable String notice;
  private @Nullable String decisionProblem;
  private @Nullable String restlessNotice;
  private SortedSet<String> restless = new TreeSet<>();

  /** Returns what the status is to say of this node, or null for nothing. */
  public @Nullable String notice() {
    String all =
        Stream.of(notice, decisionProblem, restlessNotice)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("; "));
    return all.isEmpty() ? null : all;
  }

  /** Returns why this node cannot decide as the DC, or null if it can. */
  public @Nullable String decisionProblem() {
    return decisionProblem;
  }

  public void setDecisionProblem(@Nullable String problem) {
    decisionProblem = problem;
  }

  /**
   * Sets which resources this node leaves alone, as the DC, because they moved again and again.
   *
   * @param text what the status says of them, or null if there are none
   */
  public void setRestless(SortedSet<String> resources, @Nullable String text) {
    restless = new TreeSet<>(resources);
    restlessNotice = text;
  }

  /** Returns what this node leaves as it is, as the DC. */
  public LeftAlone leftAlone() {
    return decisionProblem == null && restless.isEmpty()
        ? LeftAlone.NOTHING
        : new LeftAlone(decisionProblem != null, restless);
  }

  /** Sets what is wrong with the declarations of this node, or null. */
  public void setNotice(@Nullable String problem) {
    notice = problem;
  }
}
