package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.verify.Finding.ok;
import static io.pacekeeper.cli.verify.Finding.problem;
import static io.pacekeeper.cli.verify.Finding.unchecked;

import io.pacekeeper.api.ClusterStatus.Coverage;
import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.status.ClusterView;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks what happens if a node's JVM is paused or crashes. */
final class CoverageChecks {
  private static final String COMPANIONS = "companions";
  private static final String PAUSES = "pauses";
  private static final String GET_COMPANION =
      "run the node on Linux, without Companion.OFF, and in a container with pk-guard, under bash if the image has it; its log says why a companion fails";

  private CoverageChecks() {}

  static List<Finding> of(ClusterView view, Member member) {
    Coverage coverage = view.coverage(member.name(), member.document());
    return Stream.concat(
            Stream.of(companion(member.document().unguarded(), coverage)),
            Stream.ofNullable(coverage).map(CoverageChecks::pause))
        .map(finding -> finding.about(member.name()))
        .toList();
  }

  /** A node may do without a companion if its pause is covered, and its lease is proof enough. */
  private static Finding companion(@Nullable String unguarded, @Nullable Coverage coverage) {
    if (unguarded == null) {
      return unchecked(COMPANIONS, "the node does not say whether it has one", "upgrade the node");
    } else if (unguarded.equals(NodeDetails.COMPANION_STARTING)) {
      return unchecked(COMPANIONS, unguarded, "run pk verify again in a few seconds");
    } else if (unguarded.isEmpty()) {
      return ok(COMPANIONS, "guarded");
    }
    String slow = "a crash is noticed only when the node is back or its lease ends, because ";
    if (coverage == null) {
      return problem(COMPANIONS, slow + unguarded, GET_COMPANION);
    } else if (coverage.crashFailoverMillis() == null) {
      return problem(
          COMPANIONS,
          "after a crash, the failover waits until the death is confirmed, because " + unguarded,
          GET_COMPANION);
    }
    return coverage.pauseCovered() && StoredText.isUnguardedByChoice(unguarded)
        ? ok(COMPANIONS, slow + unguarded)
        : problem(COMPANIONS, slow + unguarded, GET_COMPANION);
  }

  private static Finding pause(Coverage coverage) {
    String uncovered = coverage.uncovered();
    return uncovered == null
        ? ok(PAUSES, "a JVM that is paused past its lease is ended")
        : problem(
            PAUSES,
            "the node has no kernel timer, so it can work beside its successor after a long pause",
            uncovered);
  }
}
