package io.pacekeeper.core.document;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What people did, oldest first. It is kept in the history.
 *
 * <p>Operators may not write the history. So a command puts its action into the {@link Inbox} of
 * the directives, in the transaction of its change, and the DC copies it from there. Readers see
 * both, so an action shows at once, and also while there is no DC.
 *
 * <p>See {@code docs/design/commands.md#who-did-what}.
 *
 * @param copied the {@link Inbox#count} of the inbox that was copied last
 * @param goneUntil until when actions are missing; null if none is
 * @param runsGoneUntil until when requests for runs are missing; null if none is
 */
public record ActionLog(
    List<OperatorAction> actions,
    long copied,
    @Nullable Instant goneUntil,
    @Nullable Instant runsGoneUntil) {
  public static final ActionLog EMPTY = new ActionLog(List.of(), 0, null, null);

  /** How many actions are kept, apart from requests for runs. */
  public static final int LIMIT = 500;

  /** How many requests for runs are kept. A script may request many, so they count apart. */
  public static final int RUN_LIMIT = 100;

  static final int MAX_BYTES = 512 * 1024;

  /**
   * The actions that the DC may not have copied yet. An action comes again with its outcome.
   *
   * @param count how many entries were ever added
   */
  public record Inbox(List<OperatorAction> actions, long count) {
    public static final Inbox EMPTY = new Inbox(List.of(), 0);

    /** Small, because every node reads the directives at each change. */
    static final int MAX_BYTES = 64 * 1024;

    public Inbox {
      actions = List.copyOf(actions);
    }

    /** Returns the inbox with one more entry, and without those that {@code log} has. */
    public Inbox with(OperatorAction action, ActionLog log) {
      List<OperatorAction> all = new ArrayList<>(after(log.copied));
      all.add(action);
      int bytes = all.stream().mapToInt(OperatorAction::bytes).sum();
      while (bytes > MAX_BYTES && all.size() > 1) {
        bytes -= all.removeFirst().bytes();
      }
      // Directives that were lost and written anew must not count what the log has counted.
      return new Inbox(all, Math.max(count, log.copied) + 1);
    }

    /** Returns whether the DC must copy at once, because a script could soon fill the inbox. */
    public boolean isCrowded(ActionLog log) {
      return after(log.copied).stream().mapToInt(OperatorAction::bytes).sum() > MAX_BYTES / 32;
    }

    private List<OperatorAction> after(long copied) {
      return actions.subList(
          actions.size() - Math.clamp(count - copied, 0, actions.size()), actions.size());
    }
  }

  public ActionLog {
    actions = List.copyOf(actions);
  }

  /** Returns whether the inbox has entries that were not copied yet. */
  public boolean lacks(Inbox inbox) {
    return inbox.count > copied;
  }

  /** Returns the log with the new entries of the inbox, and without what has no room. */
  public ActionLog with(Inbox inbox) {
    if (!lacks(inbox)) {
      return this;
    }
    List<OperatorAction> fresh = inbox.after(copied);
    Map<String, OperatorAction> all = new LinkedHashMap<>();
    actions.forEach(action -> all.put(action.id(), action));
    fresh.forEach(action -> all.put(action.id(), action));
    boolean overflowed = !fresh.isEmpty() && inbox.count - copied > fresh.size();
    Instant gone = overflowed ? fresh.getFirst().lastStep() : goneUntil;
    return new ActionLog(List.copyOf(all.values()), inbox.count, gone, runsGoneUntil).trimmed();
  }

  private ActionLog trimmed() {
    List<OperatorAction> kept = new ArrayList<>(actions);
    int runs = (int) kept.stream().filter(OperatorAction::run).count();
    int bytes = kept.stream().mapToInt(OperatorAction::bytes).sum();
    Instant gone = goneUntil;
    Instant runsGone = runsGoneUntil;
    while (runs > RUN_LIMIT || kept.size() - runs > LIMIT || bytes > MAX_BYTES) {
      boolean run = runs > RUN_LIMIT || (runs > 0 && kept.size() - runs <= LIMIT);
      OperatorAction oldest =
          kept.stream().filter(one -> one.run() == run).findFirst().orElseThrow();
      kept.remove(oldest);
      bytes -= oldest.bytes();
      if (run) {
        runs--;
        runsGone = later(runsGone, oldest.at());
      } else {
        gone = later(gone, oldest.at());
      }
    }
    return new ActionLog(kept, copied, gone, runsGone);
  }

  private static Instant later(@Nullable Instant one, Instant other) {
    return one == null || other.isAfter(one) ? other : one;
  }
}
