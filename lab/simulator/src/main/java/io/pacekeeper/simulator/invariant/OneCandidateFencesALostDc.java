package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A candidate asks to fence only a DC whose lease was ended, or that has lost its session and has
 * been silent for a quarter of its lease. It takes a request from another candidate only when that
 * one's lease is over. A node calls no device for the DC before the store has named it.
 */
public final class OneCandidateFencesALostDc implements Invariant {
  /** A quarter, less what the clock of a candidate may gain. */
  private static final double SILENCE = 0.9 / 4;

  private final Map<String, Long> leaseWrittenNanos = new HashMap<>();
  private final Set<String> withoutSession = new HashSet<>();
  private final Set<Caller> named = new HashSet<>();

  private record Caller(String node, String victim) {}

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.DeviceCalled called
        && !named.contains(
            new Caller(world.nodeOf(called.process()), called.call().incarnation()))) {
      throw violation("no request has named the caller: " + called.describe());
    }
    if (happening instanceof Happening.Written written) {
      written.changes().forEach(change -> check(written.process(), change, world));
    }
  }

  private void check(@Nullable String writer, DocumentChange change, World world) {
    Request after = request(change.after());
    if (change.key().kind() == Kind.LEASE) {
      leaseWrittenNanos.put(change.key().node(), world.nanos());
    } else if (document(change.before()) instanceof MemberDocument member
        && change.after() == null) {
      withoutSession.add(member.incarnation());
    } else if (writer != null && after != null) {
      String node = world.nodeOf(writer);
      boolean asCandidate = node.equals(after.candidate());
      if (asCandidate) {
        requireCause(node, change.key().node(), request(change.before()), after, world);
      }
      if (asCandidate || after.term() > 0) {
        named.add(new Caller(node, after.incarnation()));
      }
    }
  }

  private void requireCause(
      String candidate, String dc, @Nullable Request before, Request after, World world) {
    if (before != null && before.incarnation().equals(after.incarnation())) {
      String other = before.candidate();
      if (other != null && !other.equals(candidate) && !isOver(other, world)) {
        throw violation(candidate + " takes the request from " + other + ", which may still act");
      }
    } else if (document(world.stored(DocumentKey.lease(dc))) instanceof LeaseDocument lease
        && lease.state() == State.HELD) {
      long silent = world.nanos() - leaseWrittenNanos.getOrDefault(dc, 0L);
      boolean member = world.stored(DocumentKey.member(dc)) != null;
      if (silent < lease.length().toNanos() * SILENCE
          || (member && !withoutSession.contains(lease.incarnation()))) {
        throw violation(candidate + " asks to fence the healthy DC " + dc);
      }
    }
  }

  private static boolean isOver(String node, World world) {
    return document(world.stored(DocumentKey.lease(node))) instanceof LeaseDocument lease
        && lease.state().isOver();
  }

  private static @Nullable Request request(@Nullable Stored stored) {
    return document(stored) instanceof FencingDocument fencing ? fencing.request() : null;
  }

  private static InvariantViolation violation(String what) {
    return new InvariantViolation(OneCandidateFencesALostDc.class, what);
  }

  private static @Nullable Document document(@Nullable Stored stored) {
    return stored == null ? null : stored.document();
  }
}
