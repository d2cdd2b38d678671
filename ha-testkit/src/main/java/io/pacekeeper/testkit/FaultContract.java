package io.pacekeeper.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.ClusterLayer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link ClusterLayerContract} about unknown fields, frozen clients and lost writes. A
 * test is skipped unless the method that it needs is overridden.
 */
abstract class FaultContract extends TransactionContract {
  private static final DocumentKey SETTINGS = DocumentKey.node("contested");
  private static final String LATER = "\"ofALaterVersion\":[1,\"é\"]";

  /** Changes the JSON of an existing document without using a layer, and returns the result. */
  protected String rewrite(DocumentKey key, UnaryOperator<String> change) throws Exception {
    return abort("the test of this store cannot rewrite JSON");
  }

  /**
   * Runs a request, and returns when the layer is frozen in it: its connection stays open, but it
   * sends and reads nothing more.
   *
   * @param name the name of a document in the request
   * @param unsentBytes how much of the end of the request the store does not get
   */
  protected void freeze(ClusterLayer layer, String name, int unsentBytes, Runnable request)
      throws Exception {
    abort("the test of this store cannot freeze a client");
  }

  /** Copies the store by its own means, and returns what restores that copy. */
  protected AutoCloseable backUp() throws Exception {
    return abort("the test of this store cannot restore it");
  }

  @Test
  void unknownFieldsSurviveEveryWriteUntilTheDocumentIsDeleted() throws Exception {
    LayerProbe a = connected();
    Map<DocumentKey, Document> samples = new HashMap<>(SampleDocuments.oneOfEachKind());
    samples.put(DocumentKey.checkpoints("job"), new CheckpointsDocument(7, Map.of(), null));
    samples.remove(DocumentKey.ACCESS);
    for (Map.Entry<DocumentKey, Document> sample : samples.entrySet()) {
      DocumentKey key = sample.getKey();
      a.committed(new Transaction.Create(key, sample.getValue()));
      rewrite(key, json -> "{" + LATER + "," + json.substring(1));

      int version = read(a, key).version();
      a.committed(new Transaction.Set(key, version, sample.getValue()));
      a.committed(new Transaction.Set(key, version + 1, sample.getValue()));
      assertTrue(rewrite(key, json -> json).contains(LATER), key.path());

      a.committed(
          new Transaction.Delete(key, read(a, key).version()),
          new Transaction.Create(key, sample.getValue()));
      assertFalse(rewrite(key, json -> json).contains(LATER), key.path());
    }
  }

  @Test
  void aClientThatFreezesInACommitHoldsUpNobody() throws Exception {
    LayerProbe other = connected();
    other.committed(new Transaction.Create(SETTINGS, node(false)));
    for (int unsentBytes : List.of(0, 1, 5, 15)) {
      LayerProbe frozen = connected();
      Transaction write =
          Transaction.of(
              new Transaction.Set(SETTINGS, read(other, SETTINGS).version(), node(true)));

      freeze(frozen.layer(), SETTINGS.node(), unsentBytes, () -> frozen.send(write));

      Input answer = other.commit(write);
      assertTrue(
          answer instanceof Input.Committed || answer instanceof Input.Conflicted,
          answer::toString);
      other.committed(new Transaction.Set(SETTINGS, read(other, SETTINGS).version(), node(false)));
    }
  }

  @Test
  void aClientThatLeavesALargeAnswerUnreadHoldsUpNobody() throws Exception {
    LayerProbe other = connected();
    LayerProbe frozen = connected();
    Document large = new CheckpointsDocument(7, Map.of("text", "x".repeat(60_000)), null);
    Set<String> names = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      names.add("large" + i);
      other.committed(new Transaction.Create(DocumentKey.checkpoints("large" + i), large));
    }

    freeze(
        frozen.layer(), "large99", 0, () -> frozen.sendRead(Effect.Interest.inCheckpoints(names)));

    names.forEach(
        name -> other.committed(new Transaction.Delete(DocumentKey.checkpoints(name), 0)));
  }

  @Test
  void aStoreThatLostWritesBreaksTheConnectionAndShowsTheOlderDocuments() throws Exception {
    LayerProbe first = connected();
    List<Stored> kept = first.committed(new Transaction.Create(SETTINGS, node(false)));
    first.layer().close();
    AutoCloseable restore = backUp();
    LayerProbe a = connected();
    a.watchAll();
    a.committed(
        new Transaction.Set(SETTINGS, 0, node(true)), new Transaction.Create(TERM, term(1)));

    restore.close();

    LayerProbe b = connected();
    for (int i = 0; i < 10; i++) {
      b.committed(new Transaction.Check(SETTINGS, 0)); // Numbers that catch up must not hide it.
    }
    a.hears(Input.Disconnected.class, hint -> true);
    a.connected();
    assertEquals(kept, a.readAll());
    a.as(Input.Conflicted.class, a.commit(Transaction.of(new Transaction.Check(SETTINGS, 1))));
    Stored next = b.committed(new Transaction.Set(SETTINGS, 0, node(false))).get(0);
    a.hears(Input.Changed.class, hint -> hint.stored().equals(next));
  }

  private static Stored read(LayerProbe probe, DocumentKey key) {
    Effect.Interest interest =
        everything().includes(key) ? everything() : Effect.Interest.inCheckpoints(Set.of());
    return probe.read(interest).stream()
        .filter(one -> one.key().equals(key))
        .findFirst()
        .orElseThrow();
  }
}
