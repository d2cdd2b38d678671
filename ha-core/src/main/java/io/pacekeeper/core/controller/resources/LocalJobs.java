package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.ReportDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What this node knows of its active jobs, beyond what it knows of any service. */
public final class LocalJobs {
  /** All jobs of a node can fail together, and the report has to stay small. */
  private static final int MAX_WARNINGS = 20;

  private final LocalResourceTable table;
  private final SortedMap<String, String> warnings = new TreeMap<>();

  LocalJobs(LocalResourceTable table) {
    this.table = table;
  }

  /** Takes in news, unless its activation has stopped. */
  public void take(Input.OfJob news) {
    LocalResource service = table.services.get(news.resource());
    if (service == null || !service.isPossiblyActive() || !service.holds(news.token())) {
      return;
    }
    if (news instanceof Input.JobWarns warns) {
      warnings.compute(service.id, (id, former) -> warns.text().isEmpty() ? null : warns.text());
      table.changed();
    }
  }

  /** Asks a job to forget what it warns of. Returns whether it has a warning. */
  boolean cleanUp(LocalResource service) {
    boolean warns = warnings.containsKey(service.id);
    if (warns) {
      table.out.add(new Effect.JobCleanedUp(service.id, service.token()));
    }
    return warns;
  }

  void stopped(LocalResource service) {
    warnings.remove(service.id);
  }

  /** Returns what the report says of the jobs. */
  public ReportDocument.Jobs report() {
    List<String> texts = new ArrayList<>(warnings.values());
    if (texts.size() > MAX_WARNINGS) {
      texts.subList(MAX_WARNINGS, texts.size()).clear();
      texts.add("more jobs on " + table.node + " have warnings: see pk job list");
    }
    return new ReportDocument.Jobs(texts);
  }
}
