package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.core.policy.explain.Cause;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first lines of an explanation.
 *
 * @param outlook where the resource is or is to be, such as {@code ledger runs nowhere}
 * @param reason why, or null if the outlook says enough
 * @param remarks further sentences, without their full stops
 */
public record Summary(String outlook, @Nullable Cause reason, List<String> remarks) {
  public Summary(String outlook) {
    this(outlook, null);
  }

  Summary(String outlook, @Nullable Cause reason) {
    this(outlook, reason, List.of());
  }

  /** Returns the summary with another sentence at its end. */
  public Summary and(String remark) {
    List<String> all = new ArrayList<>(remarks);
    all.add(remark);
    return new Summary(outlook, reason, List.copyOf(all));
  }

  /** Returns the summary without its reason, if that is of this kind. */
  public Summary without(Cause.Kind kind) {
    return reason != null && reason.kind() == kind ? new Summary(outlook, null, remarks) : this;
  }

  /** Returns the sentences without the last full stop. */
  public String words() {
    StringBuilder words = new StringBuilder(outlook);
    if (reason != null) {
      words.append(": ").append(reason.words());
    }
    remarks.forEach(remark -> words.append(". ").append(remark));
    return words.toString();
  }
}
