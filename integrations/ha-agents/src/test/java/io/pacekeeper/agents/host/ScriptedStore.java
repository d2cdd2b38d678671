package io.pacekeeper.agents.host;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.external.AgentStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The documents of a cluster with the members node1 and Node2, as node1 reaches them. */
final class ScriptedStore implements AgentStore {
  private final Map<DocumentKey, Stored> documents = new ConcurrentHashMap<>();
  final AtomicInteger commits = new AtomicInteger();
  final AtomicInteger failingReads = new AtomicInteger();
  volatile boolean away;
  volatile String incarnation = "first";
  volatile Runnable beforeRead = () -> {};
  volatile Runnable beforeCommit = () -> {};

  ScriptedStore() {
    put(DocumentKey.CONFIG, ConfigDocument.EMPTY);
    join("node1", "first", Map.of());
    join("Node2", "first", Map.of());
  }

  void join(String node, String incarnation, Map<String, ResourceState> resources) {
    put(
        DocumentKey.lease(node),
        new LeaseDocument(
            LeaseDocument.State.HELD, incarnation, Duration.ofSeconds(10), Duration.ofSeconds(1)));
    put(
        DocumentKey.member(node),
        new MemberDocument(
            incarnation,
            node,
            1,
            "1",
            Instant.EPOCH,
            new TreeSet<>(Set.of("web")),
            new TreeMap<>()));
    put(
        DocumentKey.orders(node),
        new OrdersDocument(incarnation, OrderNumber.NONE, List.of(), new TreeSet<>(), false));
    put(
        DocumentKey.report(node),
        new ReportDocument(incarnation, OrderNumber.NONE, false, new TreeMap<>(resources)));
  }

  void revoke(String node) {
    DocumentKey key = DocumentKey.lease(node);
    put(key, read().document(key, LeaseDocument.class).with(LeaseDocument.State.REVOKED));
  }

  void put(DocumentKey key, Document document) {
    documents.put(key, new Stored(key, version(key) + 1, 1, 0, 1, document, null));
  }

  void delete(DocumentKey key) {
    documents.remove(key);
  }

  void damage(DocumentKey key) {
    documents.put(key, new Stored(key, version(key) + 1, 1, 0, 1, null, "no JSON"));
  }

  /** Returns the attributes that the scheduler sees. */
  Map<String, String> attributes(String node) {
    return read().cib().nodes().get(node).attributes();
  }

  private int version(DocumentKey key) {
    return documents.containsKey(key) ? documents.get(key).version() : -1;
  }

  @Override
  public String incarnation() {
    return incarnation;
  }

  @Override
  public ClusterView read() {
    Runnable once = beforeRead;
    beforeRead = () -> {};
    once.run();
    if (away || failingReads.getAndDecrement() > 0) {
      throw new HaException("the store is away");
    }
    return ClusterView.of(documents.values(), Instant.EPOCH);
  }

  @Override
  public boolean commit(Transaction transaction) {
    Runnable once = beforeCommit;
    beforeCommit = () -> {};
    once.run();
    Map<DocumentKey, Document> written = new HashMap<>();
    for (Transaction.Step step : transaction.steps()) {
      int expected = -1;
      if (step instanceof Transaction.Check check) {
        expected = check.version();
      } else if (step instanceof Transaction.Set set) {
        expected = set.version();
        written.put(set.key(), set.document());
      } else {
        written.put(step.key(), ((Transaction.Create) step).document());
      }
      if (expected != version(step.key())) {
        return false;
      }
    }
    written.forEach(this::put);
    commits.incrementAndGet();
    return true;
  }
}
