package io.pacekeeper.testkit;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.ClusterLayer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that a {@link ClusterLayer} does what a node relies on. Extend this class in your tests and
 * implement its methods; JUnit runs the inherited tests.
 *
 * <p>Each test starts with an empty store. All layers of a test belong to the same cluster.
 */
@ToolApi
public abstract class ClusterLayerContract extends FaultContract {
  @Test
  void aLayerTellsItsSessionWhenItIsConnected() throws Exception {
    LayerProbe a = probe();
    LayerProbe b = probe();
    assertNotEquals(0, a.connected());
    assertNotEquals(a.session(), b.connected(), "two layers have two sessions");
  }

  @Test
  void everyKindOfDocumentIsReadAsItWasWritten() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    Map<DocumentKey, Document> samples = SampleDocuments.oneOfEachKind();
    for (Map.Entry<DocumentKey, Document> sample : samples.entrySet()) {
      a.committed(new Transaction.Create(sample.getKey(), sample.getValue()));
    }
    Map<DocumentKey, Document> read = new HashMap<>();
    for (Stored stored : b.readAll()) {
      assertNull(stored.problem(), stored.key().path());
      read.put(stored.key(), stored.document());
    }
    assertEquals(samples, read);
  }

  @Test
  void checkpointsAreReadOnlyByThoseWhoAskForThem() throws Exception {
    LayerProbe a = connected();
    Document document =
        new CheckpointsDocument(
            7,
            Map.of("offset", "é\n1"),
            Instant.EPOCH,
            null,
            0,
            List.of("run\té"),
            List.of(),
            new Grace("node1", "i1", Duration.ofMinutes(2)));
    List<Stored> written =
        a.committed(
            new Transaction.Create(DocumentKey.checkpoints("node1"), document),
            new Transaction.Create(DocumentKey.checkpoints("shard:1"), document));
    LayerProbe b = connected();

    assertEquals(List.of(), b.readAll());
    assertEquals(Set.copyOf(written), Set.copyOf(b.read(Effect.Interest.inCheckpoints(Set.of()))));
    assertEquals(
        written.subList(1, 2), b.read(Effect.Interest.inCheckpoints(Set.of("shard:1", "absent"))));
  }

  @Test
  void aMemberIsOwnedByItsSessionAndEverythingElseByNone() throws Exception {
    LayerProbe a = connected();
    for (Map.Entry<DocumentKey, Document> sample : SampleDocuments.oneOfEachKind().entrySet()) {
      DocumentKey key = sample.getKey();
      Stored stored = a.committed(new Transaction.Create(key, sample.getValue())).get(0);
      long owner = key.kind().isEphemeral() ? a.session() : 0;
      assertEquals(owner, stored.owner(), key.path());
    }
  }

  @Test
  void aMemberIsGoneWhenItsLayerWasClosed() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    b.watchAll();
    a.committed(new Transaction.Create(DocumentKey.member(NODE), SampleDocuments.member()));
    b.hears(Input.Changed.class, hint -> hint.stored().key().equals(DocumentKey.member(NODE)));
    a.layer().close();
    b.hears(Input.Removed.class, hint -> hint.key().equals(DocumentKey.member(NODE)));
    assertEquals(List.of(), b.readAll());
    a.layer().close();
  }

  @Test
  void aMemberIsGoneWhenItsSessionHasEndedAndTheLayerHasANewSession() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    b.watchAll();
    Stored first =
        a.committed(new Transaction.Create(DocumentKey.member(NODE), SampleDocuments.member()))
            .get(0);
    long former = a.session();
    b.hears(Input.Changed.class, hint -> hint.stored().equals(first));
    expireSession(a.layer());
    a.hears(Input.Disconnected.class, hint -> true);
    assertNotEquals(former, a.connected());
    b.hears(Input.Removed.class, hint -> hint.key().equals(DocumentKey.member(NODE)));
    Stored again =
        a.committed(new Transaction.Create(DocumentKey.member(NODE), SampleDocuments.member()))
            .get(0);
    assertEquals(a.session(), again.owner());
    assertLater(first, again);
  }

  @Test
  void aSessionTakesWithItOnlyTheEphemeralDocumentsThatItStillOwns() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    Map<DocumentKey, Document> samples = SampleDocuments.oneOfEachKind();
    DocumentKey member = DocumentKey.member(NODE);
    DocumentKey host = DocumentKey.host(NODE);
    DocumentKey lease = DocumentKey.lease(NODE);
    samples.keySet().retainAll(Set.of(member, host, lease));
    samples.forEach((key, sample) -> a.committed(new Transaction.Create(key, sample)));
    b.watchAll();
    Stored replaced =
        b.committed(
                new Transaction.Delete(member, 0),
                new Transaction.Create(member, SampleDocuments.member()))
            .get(0);
    assertEquals(b.session(), replaced.owner());

    a.layer().close();
    b.hears(Input.Removed.class, hint -> hint.key().equals(host));
    assertEquals(Set.of(member, lease), keys(b.readAll()));
  }

  @Test
  void aBrokenConnectionKeepsTheSessionAndItsMember() throws Exception {
    LayerProbe a = connected();
    Stored member =
        a.committed(new Transaction.Create(DocumentKey.member(NODE), SampleDocuments.member()))
            .get(0);
    long session = a.session();
    breakConnection(a.layer());
    a.hears(Input.Disconnected.class, hint -> true);
    assertEquals(session, a.connected());
    assertEquals(List.of(member), a.readAll());
  }

  @Test
  void requestsOfASessionTakeEffectInTheirOrder() throws Exception {
    LayerProbe a = connected();
    List<Long> requests = new ArrayList<>();
    requests.add(a.send(Transaction.of(new Transaction.Create(TERM, term(1)))));
    for (int i = 0; i < 50; i++) {
      requests.add(a.send(Transaction.of(new Transaction.Set(TERM, i, term(i + 2)))));
    }
    for (long request : requests) {
      a.as(Input.Committed.class, a.answer(request));
    }
  }

  @Test
  void aReadSeesWhatItsSessionAskedForBefore() throws Exception {
    LayerProbe a = connected();
    long write = a.send(Transaction.of(new Transaction.Create(TERM, term(1))));
    long read = a.sendRead(everything());
    a.as(Input.Committed.class, a.answer(write));
    assertEquals(1, a.as(Input.ReadDone.class, a.answer(read)).documents().size());
  }

  @Test
  void aReadSeesWhatAnotherSessionCommittedBefore() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    a.committed(new Transaction.Create(TERM, term(1)));
    for (int i = 0; i < 20; i++) {
      List<Stored> written = a.committed(new Transaction.Set(TERM, i, term(i + 2)));
      assertEquals(written, b.readAll());
    }
  }

  @Test
  void aReadHasWhatIsWithinTheInterestAndNothingElse() throws Exception {
    LayerProbe a = connected();
    for (String node : List.of(NODE, "node2")) {
      a.committed(new Transaction.Create(DocumentKey.lease(node), SampleDocuments.lease()));
    }
    a.committed(new Transaction.Create(DocumentKey.member("node2"), SampleDocuments.member()));
    long read = a.sendRead(new Effect.Interest(NODE, false));
    assertEquals(
        Set.of(DocumentKey.lease(NODE), DocumentKey.member("node2")),
        keys(a.as(Input.ReadDone.class, a.answer(read)).documents()));
  }

  @Test
  void everyInterestSelectsItsDocumentsOfEveryKind() throws Exception {
    LayerProbe a = connected();
    Map<DocumentKey, Document> samples = SampleDocuments.oneOfEachKind();
    samples.forEach((key, sample) -> a.committed(new Transaction.Create(key, sample)));
    for (Effect.Interest interest :
        List.of(
            new Effect.Interest(NODE, false),
            new Effect.Interest("node2", false),
            new Effect.Interest("node2", false, true),
            new Effect.Interest("node2", true))) {
      assertEquals(
          samples.keySet().stream().filter(interest::includes).collect(toSet()),
          keys(a.as(Input.ReadDone.class, a.answer(a.sendRead(interest))).documents()),
          interest::toString);
    }
  }

  @Test
  void noOlderNotificationOfADocumentFollowsANewerOne() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    b.watchAll();
    for (int i = 1; i <= 10; i++) {
      a.committed(new Transaction.Create(TERM, term(i)));
      a.committed(new Transaction.Delete(TERM, 0));
    }
    Input newest = new Input.Changed(a.committed(new Transaction.Create(TERM, term(11))).get(0));
    b.hears(Input.Changed.class, newest::equals);

    Stored marker = a.committed(new Transaction.Create(DocumentKey.node(NODE), node(true))).get(0);
    assertEquals(
        new Input.Changed(marker), b.hears(Input.FromLayer.class, hint -> !hint.equals(newest)));
  }

  @Test
  void aWatchedDocumentIsToldOfUntilItsNewestContent() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    b.watchAll();
    a.committed(new Transaction.Create(TERM, term(1)));
    for (int i = 0; i < 10; i++) {
      a.committed(new Transaction.Set(TERM, i, term(i + 2)));
    }
    b.hears(Input.Changed.class, hint -> term(11).equals(hint.stored().document()));
    a.committed(new Transaction.Delete(TERM, 10));
    b.hears(Input.Removed.class, hint -> hint.key().equals(TERM));
  }

  @Test
  void nothingIsToldOfWhatIsNotWatched() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    b.watch(new Effect.Interest(NODE, false));
    a.committed(new Transaction.Create(DocumentKey.lease("node2"), SampleDocuments.lease()));
    a.committed(new Transaction.Create(TERM, term(1)));
    b.hears(Input.Changed.class, hint -> hint.stored().key().equals(TERM));
    b.hasNotHeard(DocumentKey.lease("node2"));
    b.watchAll();
    a.committed(new Transaction.Set(DocumentKey.lease("node2"), 0, SampleDocuments.lease()));
    b.hears(Input.Changed.class, hint -> hint.stored().key().equals(DocumentKey.lease("node2")));
  }

  @Test
  void aWatchGoesOnAfterABrokenConnection() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    b.watchAll();
    breakConnection(b.layer());
    b.hears(Input.Disconnected.class, hint -> true);
    b.connected();
    b.readAll();
    a.committed(new Transaction.Create(TERM, term(1)));
    b.hears(Input.Changed.class, hint -> hint.stored().key().equals(TERM));
  }

  @Test
  void aWatchGoesOnInANewSession() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    b.watchAll();
    expireSession(b.layer());
    b.hears(Input.Disconnected.class, hint -> true);
    b.connected();
    b.readAll();
    a.committed(new Transaction.Create(TERM, term(1)));
    b.hears(Input.Changed.class, hint -> hint.stored().key().equals(TERM));
  }

  @Test
  void aRefreshIsAnsweredAsIfEachDocumentHadChanged() throws Exception {
    LayerProbe a = connected();
    Stored there = a.committed(new Transaction.Create(TERM, term(1))).get(0);
    a.layer().execute(new Effect.Refresh(Set.of(TERM, DocumentKey.lease(NODE))));
    a.hears(Input.Changed.class, hint -> hint.stored().equals(there));
    a.hears(Input.Removed.class, hint -> hint.key().equals(DocumentKey.lease(NODE)));
  }

  @Test
  void anUnreadableDocumentComesAsAProblemAndCanBeOverwritten() throws Exception {
    LayerProbe a = connected();
    LayerProbe b = connected();
    b.watchAll();
    a.committed(new Transaction.Create(TERM, term(1)));
    a.committed(new Transaction.Create(DocumentKey.node(NODE), node(true)));
    corrupt(TERM);
    b.hears(Input.Changed.class, hint -> hint.stored().problem() != null);
    List<Stored> all = b.readAll();
    assertEquals(2, all.size(), "a document that cannot be read is there all the same");
    Stored garbage = all.stream().filter(s -> s.key().equals(TERM)).findFirst().orElseThrow();
    assertNull(garbage.document());
    assertNotNull(garbage.problem());
    a.committed(new Transaction.Set(TERM, garbage.version(), term(5)));
    b.hears(Input.Changed.class, hint -> term(5).equals(hint.stored().document()));
  }

  @Test
  void aDocumentThatSomebodyDeletedIsToldOfAsRemoved() throws Exception {
    LayerProbe a = connected();
    a.watchAll();
    a.committed(new Transaction.Create(TERM, term(1)));
    delete(TERM);
    a.hears(Input.Removed.class, hint -> hint.key().equals(TERM));
    assertEquals(List.of(), a.readAll());
    a.committed(new Transaction.Create(TERM, term(2)));
  }

  @Test
  void whatIsUnderWayWhenTheConnectionBreaksIsAnsweredOnceAndTruly() throws Exception {
    LayerProbe a = connected();
    Map<Long, DocumentKey> requests = new HashMap<>();
    for (int i = 0; i < 200; i++) {
      DocumentKey key = DocumentKey.node("n" + i);
      requests.put(a.send(Transaction.of(new Transaction.Create(key, node(true)))), key);
      if (i == 100) {
        breakConnection(a.layer());
      }
    }
    List<DocumentKey> mustBeThere = new ArrayList<>();
    for (Map.Entry<Long, DocumentKey> request : requests.entrySet()) {
      Input answer = a.answer(request.getKey());
      if (answer instanceof Input.Committed) {
        mustBeThere.add(request.getValue());
      } else {
        a.as(Input.Uncertain.class, answer);
      }
    }
    LayerProbe b = connected();
    assertTrue(keys(b.readAll()).containsAll(mustBeThere), "what was committed is there");
    a.hears(Input.Disconnected.class, hint -> true);
    a.connected();
    a.expectNoSecondAnswer();

    // A commit settles the uncertain ones before it: none of them happens afterwards.
    Stored settling = a.committed(new Transaction.Create(TERM, term(1))).get(0);
    for (Stored stored : a.readAll()) {
      if (!stored.equals(settling)) {
        assertLater(stored, settling);
      }
    }
  }

  @Test
  void whatIsAskedOfAStoreThatIsAwayIsAnsweredOnce() throws Exception {
    LayerProbe a = connected();
    Stored before = a.committed(new Transaction.Create(TERM, term(1))).get(0);
    stopStore();
    a.hears(Input.Disconnected.class, hint -> true);
    long write = a.send(Transaction.of(new Transaction.Set(TERM, 0, term(2))));
    long read = a.sendRead(everything());
    startStore();
    a.connected();
    Input answer = a.answer(write);
    Input reading = a.answer(read);
    assertTrue(
        answer instanceof Input.Uncertain || answer instanceof Input.Committed, answer::toString);
    assertTrue(
        reading instanceof Input.ReadDone || reading instanceof Input.ReadFailed,
        reading::toString);
    Stored now = a.readAll().get(0);
    assertEquals(
        answer instanceof Input.Committed ? 1 : now.version(), now.version(), "told truly");
    assertLater(before, a.committed(new Transaction.Set(TERM, now.version(), term(3))).get(0));
    a.expectNoSecondAnswer();
  }

  @Test
  void whatIsAskedBeforeTheFirstConnectionIsAnsweredOnce() throws Exception {
    LayerProbe a = probe();
    long request = a.send(Transaction.of(new Transaction.Create(TERM, term(1))));
    assertNotNull(a.answer(request));
    a.expectNoSecondAnswer();
  }

  @Test
  void closingTwiceOrBeforeStartingDoesNoHarm() throws Exception {
    ClusterLayer never = newLayer();
    never.close();
    never.close();
    LayerProbe a = connected();
    a.layer().close();
    a.layer().close();
  }

  private static Set<DocumentKey> keys(List<Stored> documents) {
    return documents.stream().map(Stored::key).collect(toSet());
  }
}
