package io.pacekeeper.api.admin;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored {@linkplain io.pacekeeper.api.Checkpoints checkpoints} of a resource, or of one of its
 * numbered instances.
 *
 * @param resource the id of the resource
 * @param instance the number of the instance; empty if the resource is not a globally unique clone
 * @param values the values, sorted by key
 * @param savedAt when they were last saved, by the clock of the node that did it; null for never
 * @param problem why the checkpoints cannot be read, or null. If there is a problem, the values are
 *     unknown, and {@code values} is empty
 * @param ledger a job's record of its runs, which {@code JobLedger.of} reads; empty for a service
 */
public record SavedCheckpoints(
    String resource,
    OptionalInt instance,
    Map<String, String> values,
    @Nullable Instant savedAt,
    @Nullable String problem,
    List<String> ledger) {
  public SavedCheckpoints {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
    ledger = List.copyOf(ledger);
  }

  /** Creates checkpoints without a ledger. */
  public SavedCheckpoints(
      String resource,
      OptionalInt instance,
      Map<String, String> values,
      @Nullable Instant savedAt,
      @Nullable String problem) {
    this(resource, instance, values, savedAt, problem, List.of());
  }
}
