package io.pacekeeper.cli.fence;

import static io.pacekeeper.store.ClusterClient.MAX_ATTEMPTS;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Attempt;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An administrator's request to fence a node, dead or alive. It is stored in {@code fencing/<node>}
 * like the requests of the DC, which carries it out. If the node has a fencing device, its host is
 * fenced. Otherwise only its process is, through its lease and its companion.
 */
final class ManualFencing {

  private final ClusterClient client;
  private final String node;
  private final PrintWriter out;

  ManualFencing(ClusterClient client, String node, PrintWriter out) {
    this.client = client;
    this.node = node;
    this.out = out;
  }

  /**
   * Stores the request, or joins a pending one, and prints how the node will be fenced.
   *
   * @param wanted the action for the host, or null for the cluster's setting
   * @return the request that will be carried out
   * @throws HaException if the node is unknown, or cannot be fenced
   */
  Request put(@Nullable FencingAction wanted, String by) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      List<Stored> documents = client.documents();
      LeaseDocument lease = lease(documents);
      requireOthers(documents);
      FencingSetup setup = setup(documents);
      boolean device = setup.canFence(node);
      requireMeans(device, wanted, lease);
      DocumentKey key = DocumentKey.fencing(node);
      Stored stored = find(documents, key);
      FencingDocument read = stored == null ? null : stored.as(FencingDocument.class);
      FencingDocument known = read == null ? FencingDocument.EMPTY : read;
      Request request = request(known.request(), lease, device, setup, wanted, by);
      Transaction.Step step = Transaction.write(key, stored, known.requesting(request));
      if (request.equals(known.request())
          || client.write(Transaction.of(step)) == WriteResult.WRITTEN) {
        out.println(
            "%s will be fenced, incarnation %s: %s"
                .formatted(node, request.incarnation(), means(setup, request, lease)));
        return request;
      }
    }
    throw new HaException(
        "nothing was requested because others keep changing fencing/" + node + "; try again");
  }

  /** Withdraws the pending request, or throws if there is none. */
  void withdraw() {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      List<Stored> documents = client.documents();
      ClusterLookup.requireNode(documents, node);
      Stored stored = find(documents, DocumentKey.fencing(node));
      FencingDocument known = stored == null ? null : stored.as(FencingDocument.class);
      if (stored == null || known == null || known.request() == null) {
        throw new HaException("there is no request to fence " + node);
      }
      Stored lease = find(documents, DocumentKey.lease(node));
      boolean needed = isNeeded(documents);
      Transaction.Step step =
          Transaction.write(
              stored.key(), stored, lease == null ? known.withdrawn() : known.sparing(lease));
      if (client.write(Transaction.of(step)) == WriteResult.WRITTEN) {
        out.println(
            needed
                ? "the request is withdrawn, but the cluster will ask again, because services wait for the death of %s: if you are sure that it is dead, run pk fence confirm %1$s"
                    .formatted(node)
                : node + " will not be fenced; if its lease was already ended, it stays so");
        if (known.switching() != null) {
          out.println("a device is being called already, and that call may still switch the host");
        }
        return;
      }
    }
    throw new HaException(
        "nothing was withdrawn because others keep changing fencing/" + node + "; try again");
  }

  /**
   * Returns whether the node is lost, has a device, and ran something that its lease cannot free.
   */
  private boolean isNeeded(List<Stored> documents) {
    FencingSetup setup = setup(documents);
    Cib cib = ClusterView.of(documents, Instant.now()).cib();
    NodeState state = cib.nodes().get(node);
    return state != null
        && state.membership() == NodeState.Membership.UNCLEAN
        && setup.canFence(node)
        && (!setup.options().isLeaseEnough()
            || cib.resources().values().stream()
                .filter(resource -> resource.agent() != null)
                .flatMap(resource -> state.instances(resource.id()))
                .anyMatch(instance -> instance.phase().isPossiblyActive()));
  }

  /**
   * Prints the progress of the request until it ends.
   *
   * @throws HaException if the node was not fenced, or not in time
   */
  void await(Request request, Duration limit) throws InterruptedException {
    Semaphore changes = new Semaphore(0);
    client.watch(changes::release);
    Set<Attempt> printed = new HashSet<>(ledger(client.documents()).attempts());
    long until = System.nanoTime() + limit.toNanos();
    for (long left = limit.toNanos(); left > 0; left = until - System.nanoTime()) {
      List<Stored> documents = client.documents();
      FencingDocument ledger = ledger(documents);
      ledger.attempts().stream().filter(printed::add).forEach(this::print);
      Confirmation confirmed = ledger.confirmation(request.incarnation(), request.scope());
      if (confirmed != null && confirmed.means() == FencingDocument.Means.LEASE) {
        out.println(node + " has lost its lease, incarnation " + confirmed.incarnation());
        return;
      } else if (confirmed != null) {
        out.println(
            "%s is confirmed dead by %s%s, incarnation %s"
                .formatted(
                    node,
                    DisplayText.word(confirmed.means()),
                    confirmed.detail().isEmpty() ? "" : " (" + confirmed.detail() + ")",
                    confirmed.incarnation()));
        return;
      }
      Request open = ledger.request();
      if (open == null || !open.incarnation().equals(request.incarnation())) {
        requireOver(request, lease(documents));
        return;
      }
      changes.tryAcquire(left, TimeUnit.NANOSECONDS);
      changes.drainPermits();
    }
    throw new HaException(
        "%s is not fenced after %s; the request stays in force: see pk fence history %s, or cancel it with pk fence withdraw %s"
            .formatted(node, Durations.format(limit), node, node));
  }

  /**
   * Handles a request that ended without a sufficient confirmation: throws unless the node has no
   * lease any more, and that was all that was requested.
   */
  private void requireOver(Request request, LeaseDocument lease) {
    if (request.scope() == Scope.HOST) {
      throw new HaException(
          node
              + " was not fenced: the request was withdrawn or the node was restarted; its host was"
              + " not switched off");
    }
    boolean lives = lease.incarnation().equals(request.incarnation()) && !lease.state().isOver();
    if (lives) {
      throw new HaException(node + " was not fenced: the request was withdrawn");
    }
    out.println(node + " no longer holds its lease, incarnation " + request.incarnation());
  }

  private void print(Attempt attempt) {
    out.println(
        "%s by %s %s: %s"
            .formatted(
                DisplayText.word(attempt.action()),
                attempt.source(),
                DisplayText.word(attempt.outcome()),
                attempt.detail()));
  }

  private Request request(
      @Nullable Request open,
      LeaseDocument lease,
      boolean device,
      FencingSetup setup,
      @Nullable FencingAction wanted,
      String by) {
    Scope scope = device ? Scope.HOST : Scope.PROCESS;
    if (open == null || !open.incarnation().equals(lease.incarnation())) {
      FencingAction action = wanted == null ? setup.options().action() : wanted;
      return new Request(
          lease.incarnation(), scope, action, "requested by hand", by, Instant.now(), 0);
    }
    if (wanted != null && open.action() != wanted) {
      throw new HaException(
          "%s has already requested %s of %s (%s); wait for that, or cancel it with pk fence withdraw %s"
              .formatted(open.by(), DisplayText.word(open.action()), node, open.reason(), node));
    }
    out.println(
        "joined the request of " + open.by() + ", made at " + open.at() + ": " + open.reason());
    return device ? open.of(scope, open.term()) : open;
  }

  private String means(FencingSetup setup, Request request, LeaseDocument lease) {
    return request.scope() == Scope.HOST
        ? DisplayText.word(request.action()) + " by " + setup.means(node)
        : "it has no fencing device, so its lease is ended: the node stops its services, or its companion kills it, within %s"
                .formatted(Durations.format(lease.length().plus(lease.margin())))
            + (lease.witnesses().isEmpty() ? "" : " of the last promise of its witnesses");
  }

  private void requireMeans(boolean device, @Nullable FencingAction wanted, LeaseDocument lease) {
    if (!device && wanted != null) {
      throw new HaException(
          "%s has no fencing device, so %s of its host is not possible; without that option its lease is ended"
              .formatted(node, DisplayText.word(wanted)));
    }
    if (!device && lease.state().isOver()) {
      throw new HaException(
          "nothing to fence: %s has no fencing device, and its lease is %s"
              .formatted(node, DisplayText.word(lease.state())));
    }
  }

  private void requireOthers(List<Stored> documents) {
    boolean alone =
        documents.stream()
            .noneMatch(stored ->
                stored.key().kind() == DocumentKey.Kind.MEMBER
                    && !stored.key().node().equals(node)
                    && holdsLease(documents, stored.key().node()));
    if (alone) {
      throw new HaException("no other node takes part in the cluster that could fence " + node);
    }
  }

  /** The session of a node that was switched off lasts for a while. */
  private static boolean holdsLease(List<Stored> documents, String other) {
    LeaseDocument lease = read(documents, DocumentKey.lease(other), LeaseDocument.class);
    return lease != null && lease.state() == LeaseDocument.State.HELD;
  }

  private LeaseDocument lease(List<Stored> documents) {
    ClusterLookup.requireNode(documents, node);
    LeaseDocument lease = read(documents, DocumentKey.lease(node), LeaseDocument.class);
    if (lease == null) {
      throw new HaException(
          "the lease of "
              + node
              + " cannot be read, so there is no incarnation to fence; the cluster waits max-lease"
              + " plus 10% for it to end");
    }
    return lease;
  }

  private FencingDocument ledger(List<Stored> documents) {
    FencingDocument known = read(documents, DocumentKey.fencing(node), FencingDocument.class);
    return known == null ? FencingDocument.EMPTY : known;
  }

  private static FencingSetup setup(List<Stored> documents) {
    ConfigDocument config = read(documents, DocumentKey.CONFIG, ConfigDocument.class);
    return FencingSetup.of(config == null ? ConfigDocument.EMPTY : config);
  }

  private static <D extends Document> @Nullable D read(
      List<Stored> documents, DocumentKey key, Class<D> type) {
    Stored stored = find(documents, key);
    return stored == null ? null : stored.as(type);
  }

  private static @Nullable Stored find(List<Stored> documents, DocumentKey key) {
    return documents.stream().filter(stored -> stored.key().equals(key)).findFirst().orElse(null);
  }
}
