package io.pacekeeper.testkit.junit;

import com.google.common.base.Splitter;
import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.ClusterEvent.ResourcesMoved;
import io.pacekeeper.core.document.MoveEntry;
import io.pacekeeper.testkit.junit.Diary.Kind;
import io.pacekeeper.testkit.junit.Diary.Line;
import io.pacekeeper.testkit.junit.Diary.Verb;
import io.pacekeeper.testkit.junit.Diary.Wish;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the reason of each move as a person would, and compares it with the {@link Diary}. Each
 * clause must have happened, and a loss, a failed start or a request that has moved the service
 * must not be left out.
 */
final class ReasonJudge {
  private static final Splitter CLAUSES = Splitter.onPattern(", (and|but) ");

  private static final Pattern FAILURE = Pattern.compile("(.* failed on )(.*)");

  /** A clause that claims something. Any other clause is the scheduler's, such as a score. */
  private static final Pattern CLAIM =
      Pattern.compile("^(ann|bob|somebody)\\b|^the .* (expired|failed on)|was lost|left|leaving");

  private final RandomChanges played;
  private final Diary diary;
  private final List<String> faults = new ArrayList<>();

  private record Move(String name, String from, String to, String reason, Instant at) {}

  private ReasonJudge(RandomChanges played) {
    this.played = played;
    this.diary = played.diary;
  }

  static List<String> faults(RandomChanges played) {
    ReasonJudge judge = new ReasonJudge(played);
    played.events.forEach(told -> judge.judgeEvent(told.event(), told.at()));
    played.entries.forEach(judge::judgeEntry);
    return judge.faults;
  }

  /** Splits a reason. A failure on several nodes becomes one clause for each node. */
  private static List<String> clauses(String reason) {
    List<String> clauses = new ArrayList<>();
    for (String clause : CLAUSES.split(reason)) {
      Matcher failure = FAILURE.matcher(clause);
      if (failure.matches()) {
        Splitter.on(", ").split(failure.group(2)).forEach(on -> clauses.add(failure.group(1) + on));
      } else {
        clauses.add(clause);
      }
    }
    return clauses;
  }

  private void judgeEvent(ResourcesMoved event, Instant at) {
    for (String name : event.resources()) {
      Move move = new Move(name, event.from(), event.to(), event.reason(), at);
      judge(move);
      MoveCause cause = MoveCause.PLACEMENT;
      for (String clause : clauses(event.reason())) {
        if (clause.contains(" failed on ")) {
          cause = MoveCause.FAILURE;
        } else if (clause.endsWith(" was lost") && !mayBeOnlyTheTarget(clause, event)) {
          cause = MoveCause.NODE_LOST;
        }
      }
      if (event.cause() != cause) {
        fault(move, "its cause is " + event.cause());
      }
      boolean stored =
          played.entries.keySet().stream().anyMatch(entry -> agree(entry, name, event));
      if (!stored && !nodeIsLostAround(at)) {
        fault(move, "the history lacks it");
      }
    }
  }

  /** The loss of a node is no failover if the service was only on its way there. */
  private static boolean mayBeOnlyTheTarget(String clause, ResourcesMoved event) {
    return !clause.equals(event.from() + " was lost") && event.cause() != MoveCause.NODE_LOST;
  }

  private void judgeEntry(MoveEntry entry, Instant at) {
    Move move = new Move(entry.resource(), entry.from(), entry.to(), entry.reason(), at);
    if (played.events.stream().noneMatch(told -> agree(entry, entry.resource(), told.event()))) {
      judge(move);
      if (!nodeIsLostAround(at)) {
        fault(move, "no event has told of it");
      }
    }
  }

  private static boolean agree(MoveEntry entry, String name, ResourcesMoved event) {
    return entry.resource().equals(name)
        && event.resources().contains(name)
        && entry.from().equals(event.from())
        && entry.to().equals(event.to())
        && entry.reason().equals(event.reason());
  }

  /** A DC that dies may have stored a move without publishing it, or the other way round. */
  private boolean nodeIsLostAround(Instant at) {
    return !diary.between(at.minusSeconds(1), at.plusSeconds(60), this::isLoss).isEmpty();
  }

  private boolean isLoss(Line line) {
    return line.kind() == Kind.LOST;
  }

  private void judge(Move move) {
    Optional<Line> start =
        diary.last(move.at(), line -> line.is(Kind.STARTED, move.name(), move.from()));
    if (start.isEmpty()) {
      fault(move, "it never ran there");
      return;
    }
    Instant since = start.get().at();
    List<Line> ends =
        diary.between(
            since,
            move.at(),
            line ->
                line.is(Kind.STOPPED, move.name(), move.from())
                    || line.is(Kind.LOST, "", move.from()));
    if (ends.isEmpty()) {
      fault(move, "it still runs there");
      return;
    }
    Line end = ends.getFirst();
    List<String> clauses = clauses(move.reason());
    Set<String> truths = truths(move, since);
    for (String clause : clauses) {
      if (CLAIM.matcher(clause).find() && !truths.contains(clause)) {
        fault(move, "this has not happened: " + clause);
      }
    }
    if (isLoss(end) && !clauses.contains(move.from() + " was lost") && !lossWasTold(move, end)) {
      fault(move, "it omits the loss of its node");
    }
    requireFailedStart(move, end.at());
    if (clauses.stream().noneMatch(truths::contains)) {
      whyStopped(move, end.at()).ifPresent(why -> fault(move, "it omits that " + why));
    }
  }

  /** A failover counts once, even if a disable has cancelled its start. */
  private boolean lossWasTold(Move move, Line loss) {
    return played.events.stream()
        .filter(told -> told.at().isAfter(loss.at()) && told.at().isBefore(move.at()))
        .map(RandomChanges.Told::event)
        .anyMatch(event ->
            event.cause() == MoveCause.NODE_LOST && event.resources().contains(move.name()));
  }

  /** Returns the clauses that are true of a service that has run since a time. */
  private Set<String> truths(Move move, Instant since) {
    Set<String> truths = new HashSet<>();
    List<String> family = RandomChanges.family(move.name());
    // A node counts as lost only when its lease has ended.
    for (Line loss : diary.between(since.minusSeconds(30), move.at(), this::isLoss)) {
      truths.add(loss.node() + " was lost");
    }
    for (Line line : diary.between(Instant.MIN, move.at(), any -> true)) {
      boolean recent = !line.at().isBefore(since);
      // An earlier failure of a dependent keeps drawing the group away from that node.
      boolean bans = line.node().equals(move.from()) && !line.service().equals(move.name());
      if (line.kind() == Kind.START_FAILED && family.contains(line.service()) && (recent || bans)) {
        truths.add("the start of %s failed on %s".formatted(line.service(), line.node()));
      } else if (line.kind() == Kind.STOP_FAILED && recent) {
        truths.add("the stop of %s failed on %s".formatted(line.service(), line.node()));
      }
    }
    // A request may end while a start is under way, or while a failover waits for a lease.
    List<Line> awaited = diary.between(since.minusSeconds(30), since, this::isLoss);
    Instant begun = awaited.isEmpty() ? since : awaited.getFirst().at();
    for (Wish wish : diary.wishes) {
      if (wish.overlaps(begun.minusSeconds(2), move.at()) && concerns(wish, move.name())) {
        boolean ended = !wish.until.isAfter(move.at().plusSeconds(1));
        truths.addAll(wordings(wish, ended));
      }
    }
    return truths;
  }

  private static boolean concerns(Wish wish, String name) {
    return switch (wish.verb) {
      case STANDBY -> true;
      case MOVE -> RandomChanges.family(wish.subject).contains(name);
      case DISABLE -> RandomChanges.needing(wish.subject).contains(name);
    };
  }

  private static List<String> wordings(Wish wish, boolean ended) {
    String asked =
        switch (wish.verb) {
          case MOVE -> "asked to move " + wish.subject + " to " + wish.node;
          case STANDBY -> "put " + wish.node + " in standby";
          case DISABLE -> "disabled " + wish.subject;
        };
    String noun =
        switch (wish.verb) {
          case MOVE -> "move of " + wish.subject + " to " + wish.node;
          case STANDBY -> "standby of " + wish.node;
          case DISABLE -> "disable of " + wish.subject;
        };
    String undone = wish.verb == Verb.DISABLE ? "enabled " + wish.subject : "ended the " + noun;
    String end =
        wish.endedBy.isEmpty() ? wish.by + "'s " + noun + " expired" : wish.endedBy + " " + undone;
    if (!ended) {
      // A disable that is still in force cannot be why the service starts.
      return wish.verb == Verb.DISABLE ? List.of() : List.of(wish.by + " " + asked);
    }
    return wish.verb == Verb.DISABLE ? List.of(end) : List.of(wish.by + " " + asked, end);
  }

  /** Requires the service's last failed start, unless a disable has come after that. */
  private void requireFailedStart(Move move, Instant stopped) {
    List<Line> failures =
        diary.between(
            stopped,
            move.at(),
            line -> line.kind() == Kind.START_FAILED && line.service().equals(move.name()));
    if (failures.isEmpty()) {
      return;
    }
    Line last = failures.getLast();
    boolean disabled =
        diary.wishes.stream()
            .filter(wish -> wish.verb == Verb.DISABLE && concerns(wish, move.name()))
            .anyMatch(wish -> wish.overlaps(last.at(), move.at()));
    boolean unreported = !diary.between(last.at(), move.at(), this::isLoss).isEmpty();
    if (!disabled
        && !unreported
        && !last.node().equals(move.to())
        && !clauses(move.reason())
            .contains("the start of " + move.name() + " failed on " + last.node())) {
      fault(move, "it omits the failed start on " + last.node());
    }
  }

  /** Returns what has made a service stop, if that was more than a score. */
  private Optional<String> whyStopped(Move move, Instant stopped) {
    for (Wish wish : diary.wishes) {
      // The diary's times allow for the delay until a request or its end is stored.
      boolean stored = !wish.from.plusMillis(100).isAfter(stopped);
      boolean inForce = stored && wish.until.isAfter(stopped.plusSeconds(1));
      boolean justEnded =
          wish.overlaps(stopped, stopped) && !wish.until.isAfter(stopped.plusMillis(900));
      boolean drives =
          switch (wish.verb) {
            case MOVE -> stored && wish.overlaps(stopped, stopped) && wish.node.equals(move.to());
            case STANDBY ->
                (inForce && wish.node.equals(move.from()))
                    || (justEnded && wish.node.equals(move.to()));
            case DISABLE -> inForce;
          };
      if (drives && concerns(wish, move.name())) {
        return Optional.of("%s asked for %s".formatted(wish.by, wish.verb));
      }
    }
    List<String> family = RandomChanges.family(move.name());
    // If a service could only move when a node returned, an earlier failure is not the reason.
    Instant justBefore =
        diary
            .last(stopped, line -> line.kind() == Kind.RESTARTED)
            .map(Line::at)
            .filter(stopped.minusSeconds(1)::isBefore)
            .orElse(stopped.minusSeconds(1));
    return diary
        .between(
            justBefore,
            stopped,
            line -> line.kind() == Kind.START_FAILED && family.contains(line.service()))
        .stream()
        .map(line -> "the start of " + line.service() + " failed")
        .findFirst();
  }

  private void fault(Move move, String what) {
    faults.add(
        "%s %s from %s to %s (%s): %s"
            .formatted(move.at(), move.name(), move.from(), move.to(), move.reason(), what));
  }
}
