package io.pacekeeper.core.status;

import com.google.common.collect.Sets;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.MemberDocument.LeftAlone;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.node.Documents;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The documents of a cluster, all read at the same time. */
public final class DocumentSet implements Documents {
  private static final String REPAIR =
      "if that lasts, follow \"Damaged documents\" on the manual's page \"Troubleshooting\"";

  private final SortedMap<DocumentKey, Stored> documents = new TreeMap<>();

  public DocumentSet(Collection<Stored> documents) {
    documents.forEach(stored -> this.documents.put(stored.key(), stored));
  }

  Collection<Stored> all() {
    return documents.values();
  }

  @Override
  public @Nullable Stored get(DocumentKey key) {
    return documents.get(key);
  }

  @Override
  public List<Stored> all(Kind kind) {
    return documents.values().stream().filter(stored -> stored.key().kind() == kind).toList();
  }

  /** Returns the session that holds a document; 0 if none does. */
  long owner(DocumentKey key) {
    Stored stored = documents.get(key);
    return stored == null ? 0 : stored.owner();
  }

  /** Returns why a document cannot be read, or null. */
  @Nullable String problem(DocumentKey key) {
    Stored stored = documents.get(key);
    return stored == null ? null : stored.problem();
  }

  /** Returns whether a node has ended its lease itself, as it does when it leaves. */
  boolean isReleased(String node) {
    LeaseDocument lease = get(DocumentKey.lease(node), LeaseDocument.class);
    return lease != null && lease.state() == LeaseDocument.State.RELEASED;
  }

  /** Returns the names of all nodes. */
  SortedSet<String> nodes() {
    return nodes(get(DocumentKey.CONFIG, ConfigDocument.class));
  }

  /** Returns the names of the documents of one kind. */
  List<DocumentKey> keys(Kind kind) {
    return documents.keySet().stream().filter(key -> key.kind() == kind).toList();
  }

  /** Returns what the nodes have declared. Nodes of one release share one document. */
  Collection<DeclaredDocument> declarations() {
    Set<DeclaredDocument> distinct = Sets.newIdentityHashSet();
    return keys(Kind.DECLARED).stream()
        .map(key -> get(key, DeclaredDocument.class))
        .filter(Objects::nonNull)
        .filter(distinct::add)
        .toList();
  }

  /** Describes every document that is unreadable, or is missing and should exist. */
  List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    for (Stored stored : documents.values()) {
      if (stored.problem() != null) {
        problems.add(
            Problem.brief(stored.key().path() + " cannot be read: " + stored.problem(), REPAIR));
      }
    }
    boolean anybody = documents.keySet().stream().anyMatch(key -> key.kind() == Kind.MEMBER);
    if (anybody) {
      expect(DocumentKey.CONFIG, "though nodes take part", problems);
      expect(DocumentKey.TERM, "though nodes take part", problems);
    }
    for (String node : nodes()) {
      addMissing(node, problems);
    }
    return problems;
  }

  private void addMissing(String node, List<Problem> problems) {
    ReportDocument report = get(DocumentKey.report(node), ReportDocument.class);
    LeaseDocument lease = get(DocumentKey.lease(node), LeaseDocument.class);
    if (lease != null && lease.isOfNobody() && !lease.state().isOver()) {
      problems.add(
          Problem.brief(
              DocumentKey.lease(node).path()
                  + " was deleted: the cluster waits for "
                  + node
                  + " for "
                  + lease.length().plus(lease.margin()).toMillis()
                  + " ms",
              REPAIR));
    }
    if (has(DocumentKey.member(node))) {
      expect(DocumentKey.lease(node), "though " + node + " takes part", problems);
      expect(DocumentKey.report(node), "though " + node + " takes part", problems);
    } else if (report != null || has(DocumentKey.orders(node))) {
      expect(DocumentKey.lease(node), "though " + node + " took part", problems);
    }
    if (report != null && report.consumed().compareTo(OrderNumber.NONE) > 0) {
      expect(DocumentKey.orders(node), "though " + node + " has reported orders", problems);
    }
  }

  private void expect(DocumentKey key, String though, List<Problem> problems) {
    if (!has(key)) {
      problems.add(Problem.brief(key.path() + " is missing, " + though, REPAIR));
    }
  }

  /** Returns what the DC leaves as it is. */
  LeftAlone leftAlone() {
    TermDocument term = get(DocumentKey.TERM, TermDocument.class);
    MemberDocument dc =
        term == null ? null : get(DocumentKey.member(term.node()), MemberDocument.class);
    return dc != null && term != null && dc.incarnation().equals(term.incarnation())
        ? dc.leftAlone()
        : LeftAlone.NOTHING;
  }
}
