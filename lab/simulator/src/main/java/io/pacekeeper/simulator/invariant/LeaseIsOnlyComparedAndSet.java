package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A lease has one life cycle: an incarnation takes it, renews it only over its own last write, and
 * ends it for good. It is deleted only when it is over, and its length never changes. Another node
 * may revoke it, or drop its witnesses, only after it has run out with all promises.
 */
public final class LeaseIsOnlyComparedAndSet implements Invariant {
  private final Set<String> begun = new HashSet<>();
  private final Set<String> over = new HashSet<>();
  private final Map<DocumentKey, String> holders = new HashMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written && written.process() != null) {
      for (DocumentChange change : written.changes()) {
        if (change.key().kind() == Kind.LEASE
            && !OneWriterPerTerm.isEndedByRollback(change, written)) {
          check(change, written.process(), world);
        }
      }
    }
  }

  private void check(DocumentChange change, String process, World world) {
    LeaseDocument before = lease(change.before());
    LeaseDocument after = lease(change.after());
    if (after == null) {
      require(
          change.after() == null && before != null && before.state().isOver(),
          process + " deletes " + change.key() + ", which is " + before);
      return;
    }
    Stored former = change.before();
    Stored now = change.after();
    require(
        former == null || now == null || former.created() == now.created(),
        process + " deletes " + change.key() + " and makes it anew");
    String who = process + " writes " + change.key() + " as " + after + " over " + before;
    String incarnation = after.incarnation();
    if (after.state() == State.HELD && !begun.contains(incarnation)) {
      begin(change, after, process, who, world);
    } else if (after.state() == State.HELD) {
      require(world.processOf(incarnation).equals(process), who + ": not its own");
      require(
          before != null && after.equals(before.with(after.witnesses()).with(after.hints())),
          who + ": renewed over what it did not write itself");
    } else if (after.state() == State.ENDING && after.isOfNobody()) {
      require(change.before() == null, who + ": it was not absent");
    } else if (before != null && !before.witnesses().isEmpty() && after.equals(before.lapsed())) {
      require(!world.mayBeActive(incarnation), who + ": it may run on promises");
    } else if (after.state() == State.ENDING) {
      require(before != null && before.state() == State.HELD, who + ": it was not held");
      require(before != null && before.incarnation().equals(incarnation), who + ": not its holder");
    } else {
      end(change, after, process, who, world);
    }
  }

  private void begin(
      DocumentChange change, LeaseDocument after, String process, String who, World world) {
    require(world.processOf(after.incarnation()).equals(process), who + ": not its own");
    String former = holders.put(change.key(), after.incarnation());
    if (former != null && !over.contains(former)) {
      require(
          world.wasLiedAbout(former) || !world.mayBeActive(former),
          who + ": " + former + " may be active");
      over.add(former);
    }
    begun.add(after.incarnation());
  }

  private void end(
      DocumentChange change, LeaseDocument after, String process, String who, World world) {
    String former = holders.getOrDefault(change.key(), after.incarnation());
    boolean own = world.processOf(former).equals(process) && after.state() == State.RELEASED;
    // The DC writes an ended lease again when it forgets the node, which may not yet have heard
    // that its release was committed.
    boolean excused = over.contains(former) || world.wasLiedAbout(former);
    require(own || excused || !world.mayBeActive(former), who + ": " + former + " may be active");
    over.add(former);
    over.add(after.incarnation());
    begun.add(after.incarnation());
  }

  private static @Nullable LeaseDocument lease(@Nullable Stored stored) {
    return stored == null ? null : stored.as(LeaseDocument.class);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new InvariantViolation(LeaseIsOnlyComparedAndSet.class, otherwise);
    }
  }
}
