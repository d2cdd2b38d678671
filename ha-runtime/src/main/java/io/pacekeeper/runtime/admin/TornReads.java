package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A read is no snapshot. If a node joins or leaves during it, it can show that node's lease without
 * its member document, and so a healthy node as a lost one.
 */
public final class TornReads {
  private TornReads() {}

  /** Reads the cluster, and reads it once more if a node looks lost. */
  public static List<Stored> repeat(Supplier<List<Stored>> read) {
    List<Stored> documents = read.get();
    Set<DocumentKey> keys = documents.stream().map(Stored::key).collect(Collectors.toSet());
    boolean looksLost =
        documents.stream()
            .filter(one -> one.document() instanceof LeaseDocument lease && !lease.state().isOver())
            .anyMatch(lease -> !keys.contains(DocumentKey.member(lease.key().node())));
    try {
      return looksLost ? read.get() : documents;
    } catch (HaException e) {
      return documents; // The node may well be lost, and then the status is needed most.
    }
  }
}
