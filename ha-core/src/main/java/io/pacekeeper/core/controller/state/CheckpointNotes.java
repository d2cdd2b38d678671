package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.util.ArrayList;
import java.util.List;

/** As many notes in the checkpoints of jobs as fit one transaction. Each writes its ledger, too. */
public final class CheckpointNotes {
  /** JSON can take six bytes for one, and ZooKeeper accepts a megabyte. */
  public static final int MAX_BATCH_BYTES = 100_000;

  private static final int MAX_WRITES = 200;

  private final List<Transaction.Step> steps = new ArrayList<>();
  private long bytes;

  /** Adds a write that fails if the job has saved since the read. Returns false if it is full. */
  public boolean add(Stored read, CheckpointsDocument noted) {
    if (steps.size() >= MAX_WRITES || bytes >= MAX_BATCH_BYTES) {
      return false;
    }
    steps.add(Transaction.write(read.key(), read, noted));
    bytes += CheckpointsDocument.bytes(noted.values()) + CheckpointsDocument.bytes(noted.ledger());
    return true;
  }

  public List<Transaction.Step> steps() {
    return List.copyOf(steps);
  }
}
