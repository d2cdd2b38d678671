package io.pacekeeper.core.release;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.core.cib.InstanceLimit;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the stored checkpoints, so that new declarations can be checked against them. It tells
 * how many shards each service had when it wrote its checkpoints, and how many more instances can
 * get checkpoints.
 *
 * <p>The number of shards is recorded in each of the service's checkpoint documents. If they
 * differ, the document with the highest fencing token counts. The number is stored nowhere else, so
 * resetting the checkpoints also resets it, even with an older {@code pk}.
 */
public final class StoredCheckpoints {
  /** Those of a new cluster. */
  public static final StoredCheckpoints NONE = new StoredCheckpoints(List.of(), Instant.EPOCH);

  /** The names of the instances, by resource. */
  private final SetMultimap<String, String> names = HashMultimap.create();

  private final Map<String, Written> newest = new HashMap<>();

  private record Written(long token, int instances) {}

  /** Sums up all documents with checkpoints. */
  public StoredCheckpoints(List<Stored> all, Instant now) {
    for (Stored stored : all) {
      String name = stored.key().node();
      String id = InstanceName.resource(name);
      CheckpointsDocument document = stored.as(CheckpointsDocument.class);
      if (document == null || !document.isExpired(now)) {
        names.put(id, name);
      }
      // After a change to fewer shards, the highest ones still have the former number.
      if (document != null && document.instances() > 0) {
        newest.merge(
            id,
            new Written(document.token(), document.instances()),
            BinaryOperator.maxBy(Comparator.comparingLong(Written::token)));
      }
    }
  }

  /** Returns the shards that the checkpoints of a service are for, or null if they do not say. */
  @Nullable ClonePolicy shards(String id) {
    Written last = newest.get(id);
    return last == null || last.instances() > InstanceLimit.MAX_INSTANCES
        ? null
        : ClonePolicy.shards(last.instances());
  }

  /** Words the refusal of a service whose checkpoints do not fit. */
  public static String shortage(String name, long needed, long room) {
    return "%s needs checkpoints for %s more instances, and the limit of %s leaves room for %s: declare fewer or, if a service is gone for good, run pk checkpoint reset SERVICE"
        .formatted(name, needed, CheckpointsDocument.MAX_DOCUMENTS, Math.max(0, room));
  }

  /** Returns how many more instances can get checkpoints. */
  public int room() {
    return CheckpointsDocument.MAX_DOCUMENTS - names.size();
  }

  /** Returns whether a service without numbers has checkpoints. */
  boolean has(String id) {
    return names.containsEntry(id, id);
  }

  /** Returns how many of the first instances of a service have none yet. */
  public long missing(String id, int instances) {
    return instances
        - names.get(id).stream()
            .filter(
                name -> InstanceName.isNumbered(name) && InstanceName.instance(name) < instances)
            .count();
  }
}
