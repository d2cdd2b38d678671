package io.pacekeeper.lab.audit;

import io.pacekeeper.lab.application.LabJob;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Judges a run of the fault lab by what the application has recorded. */
public final class Audit {
  private final Set<String> violations = new LinkedHashSet<>();
  private final List<String> counts = new ArrayList<>();

  private Audit() {}

  public static Audit of(History history) {
    Audit audit = new Audit();
    new OrderCheck(history, audit).run();
    new ShardCheck(history, audit).run();
    for (LabJob job : LabJob.values()) {
      new RunCheck(history, audit, job).run();
      new AccountCheck(history, audit, job).run();
    }
    new CauseCheck(history, audit).run();
    new StatusCheck(history, audit).run();
    return audit;
  }

  public List<String> violations() {
    return List.copyOf(violations);
  }

  /** Returns how much each check had to judge, so that an idle one is noticed. */
  public List<String> counts() {
    return List.copyOf(counts);
  }

  void violated(String words) {
    violations.add(words);
  }

  void counted(String words) {
    counts.add(words);
  }
}
