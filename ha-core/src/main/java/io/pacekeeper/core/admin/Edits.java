package io.pacekeeper.core.admin;

import com.google.common.collect.Maps;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The documents that a step changes. Each is written only if it is still as the view has it. */
final class Edits {
  private final ClusterView view;
  private final SortedMap<DocumentKey, Document> changed = new TreeMap<>();

  Edits(ClusterView view) {
    this.view = view;
  }

  /** Returns a document with the changes so far. */
  <D extends Document> D get(DocumentKey key, Class<D> type, D absent) {
    Document own = changed.get(key);
    return own == null ? ClusterLookup.document(view, key, type, absent) : type.cast(own);
  }

  /** Changes a document, and returns whether that makes a difference. */
  <D extends Document> boolean change(
      DocumentKey key, Class<D> type, D absent, UnaryOperator<D> change) {
    D before = get(key, type, absent);
    D after = change.apply(before);
    if (after.equals(before)) {
      return false;
    }
    changed.put(key, after);
    return true;
  }

  boolean directives(UnaryOperator<DirectivesDocument> change) {
    return change(
        DocumentKey.DIRECTIVES, DirectivesDocument.class, DirectivesDocument.EMPTY, change);
  }

  boolean config(UnaryOperator<ConfigDocument> change) {
    return change(DocumentKey.CONFIG, ConfigDocument.class, ConfigDocument.EMPTY, change);
  }

  /** Returns the cluster as it would be with the changes so far. */
  ClusterView view() {
    return after(view, plan(List.of()).writes());
  }

  boolean isEmpty() {
    return changed.isEmpty();
  }

  /** Returns a step that writes the changes. */
  Plan plan(List<String> messages) {
    Map<DocumentKey, Stored> read = Maps.uniqueIndex(view.stored(), Stored::key);
    List<Transaction.Step> writes = new ArrayList<>();
    changed.forEach((key, document) -> writes.add(Transaction.write(key, read.get(key), document)));
    return Plan.writing(writes, messages);
  }

  /** Returns the cluster as it would be after these writes. */
  static ClusterView after(ClusterView view, List<Transaction.Step> writes) {
    ClusterView after = view;
    for (Transaction.Step step : writes) {
      switch (step) {
        case Transaction.Set set -> after = after.with(set.key(), set.document());
        case Transaction.Create create -> after = after.with(create.key(), create.document());
        case Transaction.Check _, Transaction.Delete _ -> {}
      }
    }
    return after;
  }
}
