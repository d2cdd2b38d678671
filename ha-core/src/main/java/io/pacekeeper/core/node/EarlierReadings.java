package io.pacekeeper.core.node;

import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrdersDocument;
import org.jspecify.annotations.Nullable;

/**
 * What a reader remembers of a node from before. It replaces documents that have been deleted or
 * damaged since.
 *
 * @param orders the newest orders that were read or written, or null
 * @param settings the last readable settings of the node, or null
 * @param member what stands in for a missing member document, or null
 */
public record EarlierReadings(
    @Nullable OrdersDocument orders,
    @Nullable NodeDocument settings,
    @Nullable MemberDocument member) {
  /** For a reader that sees the documents for the first time. */
  public static final EarlierReadings NONE = new EarlierReadings(null, null, null);
}
