package io.pacekeeper.store.json;

import io.pacekeeper.core.document.DocumentKey;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a store has last seen of each document, so that it can write the unknown fields back.
 * Thread-safe.
 *
 * @param <T> what the store keeps of a document
 */
public final class LastDocuments<T> {
  private final Map<DocumentKey, T> last = new ConcurrentHashMap<>();
  private final Function<T, UnknownFields> unknownFields;
  private final BinaryOperator<T> newer;

  /**
   * Creates an empty one.
   *
   * @param newer chooses between what is kept and what is noted
   */
  public LastDocuments(Function<T, UnknownFields> unknownFields, BinaryOperator<T> newer) {
    this.unknownFields = unknownFields;
    this.newer = newer;
  }

  public void note(DocumentKey key, T seen) {
    if (key.kind() == DocumentKey.Kind.CHECKPOINTS
        && unknownFields.apply(seen).equals(UnknownFields.NONE)) {
      last.remove(key); // Nobody watches them, so nothing would ever forget it.
    } else {
      last.merge(key, seen, newer);
    }
  }

  public @Nullable T get(DocumentKey key) {
    return last.get(key);
  }

  public UnknownFields unknownFields(DocumentKey key) {
    T seen = last.get(key);
    return seen == null ? UnknownFields.NONE : unknownFields.apply(seen);
  }

  public void change(DocumentKey key, UnaryOperator<T> change) {
    last.computeIfPresent(key, (same, old) -> change.apply(old));
  }

  /** Returns a view. To remove a key from it forgets the document. */
  public Set<DocumentKey> keys() {
    return last.keySet();
  }
}
