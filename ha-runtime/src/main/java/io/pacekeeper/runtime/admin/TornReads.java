package io.pacekeeper.runtime.admin;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A read is no snapshot. If a node joins or leaves during it, it can show that node's lease without
 * its member document, and so a healthy node as a lost one.
 */
public final class TornReads {
  private TornReads() {}

  /** Returns whether a node looks lost, so that the cluster should be read once more. */
  public static boolean isSuspect(List<Stored> documents) {
    Set<DocumentKey> keys = documents.stream().map(Stored::key).collect(Collectors.toSet());
    return documents.stream()
        .filter(one -> one.document() instanceof LeaseDocument lease && !lease.state().isOver())
        .anyMatch(lease -> !keys.contains(DocumentKey.member(lease.key().node())));
  }
}
