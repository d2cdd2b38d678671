package io.pacekeeper.postgresql.store;

import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.json.DocumentFormat;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The answer of the function {@code read}. */
public final class Listing {
  /** The documents that were written since the given number. */
  final List<Stored> changed = new ArrayList<>();

  /** For each listed document, the commit that created it. */
  final Map<DocumentKey, Long> created = new HashMap<>();

  /** The last commit of the cluster. */
  long number;

  /** Whether the documents that have not changed are listed, too. */
  boolean complete;

  int allCheckpoints;

  private final Map<String, Instant> leasesWritten = new HashMap<>();
  private @Nullable Instant now;

  Listing add(ResultSet row, long since, Bodies bodies) throws SQLException {
    number = row.getLong("number");
    complete = row.getBoolean("complete");
    allCheckpoints = row.getInt("checkpoints");
    String kind = row.getString("kind");
    if (kind != null) {
      DocumentKey key =
          new DocumentKey(DocumentKey.Kind.valueOf(Ascii.toUpperCase(kind)), row.getString("name"));
      created.put(key, row.getLong("created"));
      if (row.getLong("modified") > since) {
        changed.add(stored(key, row, bodies));
      }
      if (key.kind() == DocumentKey.Kind.LEASE && row.getLong("saved_at") > 0) {
        leasesWritten.put(key.node(), Instant.ofEpochMilli(row.getLong("saved_at")));
        now = Instant.ofEpochMilli(Long.parseLong(row.getString("overlay")));
      }
    }
    return this;
  }

  private static Stored stored(DocumentKey key, ResultSet row, Bodies bodies) throws SQLException {
    Document document;
    String problem = null;
    try {
      document = bodies.decode(key, row.getBytes("body"));
      String overlay = row.getString("overlay");
      if (overlay != null && document instanceof CheckpointsDocument saved) {
        document = Overlay.laidOver(saved, overlay, Instant.ofEpochMilli(row.getLong("saved_at")));
      }
    } catch (RuntimeException e) {
      document = null;
      problem = DocumentFormat.problem(e);
    }
    return new Stored(
        key,
        row.getInt("version"),
        row.getLong("modified"),
        row.getLong("owner"),
        row.getLong("created"),
        document,
        problem);
  }

  LeaseTimes leaseTimes() {
    return new LeaseTimes(leasesWritten, now);
  }

  public Map<DocumentKey, Stored> byKey() {
    return Maps.uniqueIndex(changed, Stored::key);
  }
}
