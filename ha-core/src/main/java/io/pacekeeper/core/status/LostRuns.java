package io.pacekeeper.core.status;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The runs that may outlive a lost lease, and that no successor waits for and tells of. */
final class LostRuns {
  private LostRuns() {}

  /** A warning of a run on a node, which holds until this time. */
  record Run(String node, Problem problem, Instant until) {}

  /**
   * Returns the runs. Only the checkpoints of a job show whether it was in one. A status that has
   * not read them names each job of the lost node.
   */
  static List<Run> of(DocumentSet documents, Cib cib, Instant now) {
    List<Run> runs = new ArrayList<>();
    for (DocumentKey key : documents.keys(DocumentKey.Kind.CHECKPOINTS)) {
      CheckpointsDocument saved = documents.get(key, CheckpointsDocument.class);
      Grace grace = saved == null ? null : saved.grace();
      Instant until = grace == null ? null : end(grace, documents, now);
      if (grace != null && until != null && !hasNode(cib, key.node())) {
        runs.add(
            new Run(
                grace.node(),
                grace.problem().after("job %s has no node, but ".formatted(key.node())),
                until));
      }
    }
    for (DocumentKey key : documents.keys(DocumentKey.Kind.REPORT)) {
      ReportDocument report = documents.get(key, ReportDocument.class);
      Instant until =
          report == null
              ? null
              : end(
                  new Grace(key.node(), report.incarnation(), JobRecord.MAX_GRACE), documents, now);
      if (report != null && until != null) {
        List<String> jobs =
            activeJobs(report, cib)
                .filter(job -> !hasNode(cib, job) && !documents.has(DocumentKey.checkpoints(job)))
                .toList();
        if (!jobs.isEmpty()) {
          String cause =
              "%s has lost its lease, but may still be in a run of job %s%s"
                  .formatted(
                      key.node(),
                      jobs.get(0),
                      jobs.size() == 1 ? "" : " or of " + (jobs.size() - 1) + " more");
          runs.add(
              new Run(
                  key.node(),
                  Problem.of(cause, "run pk status to see whether a run had begun"),
                  until));
        }
      }
    }
    return runs;
  }

  private static boolean hasNode(Cib cib, String job) {
    return cib.nodes().values().stream()
        .anyMatch(node -> node.resource(job).phase().isPossiblyActive());
  }

  private static Stream<String> activeJobs(ReportDocument report, Cib cib) {
    return cib.resources().values().stream()
        .filter(one -> one.handling().job())
        .map(ResourceDefinition::id)
        .filter(job -> {
          ResourceState state = report.resources().get(job);
          return state != null && state.phase().isPossiblyActive();
        });
  }

  /** Returns when a grace ends, or null if it has not begun or is over. */
  private static @Nullable Instant end(Grace grace, DocumentSet documents, Instant now) {
    FencingDocument known = documents.get(DocumentKey.fencing(grace.node()), FencingDocument.class);
    FencingDocument.Confirmation last =
        known == null
            ? null
            : known.confirmation(grace.incarnation(), FencingDocument.Scope.PROCESS);
    if (last == null || last.means() != FencingDocument.Means.LEASE) {
      return null;
    }
    Instant end = last.at().plus(grace.waitAfterLease());
    return now.isBefore(end) ? end : null;
  }
}
