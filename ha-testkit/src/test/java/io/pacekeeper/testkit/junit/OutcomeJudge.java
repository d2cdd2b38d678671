package io.pacekeeper.testkit.junit;

import com.google.common.base.Splitter;
import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.HaException;
import io.pacekeeper.testkit.junit.Diary.Kind;
import io.pacekeeper.testkit.junit.Diary.Line;
import io.pacekeeper.testkit.junit.Diary.Verb;
import io.pacekeeper.testkit.junit.Diary.Wish;
import io.pacekeeper.testkit.junit.RandomChanges.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares what a change has returned or thrown with the {@link Diary}: whether it has succeeded,
 * where it says that services run, and what it says has failed.
 */
final class OutcomeJudge {
  /** For so long the cluster may not know that a node is lost. */
  private static final Duration LOSS_UNNOTICED = Duration.ofSeconds(30);

  /** For so long the caller may not know that a service has started or stopped. */
  private static final Duration REPORT_UNREAD = Duration.ofMillis(50);

  private static final Splitter NAMES = Splitter.on(", ");

  private final Diary diary;
  private final Result result;
  private final Wish wish;
  private final List<String> faults = new ArrayList<>();

  private OutcomeJudge(Diary diary, Result result) {
    this.diary = diary;
    this.result = result;
    this.wish = result.wish();
  }

  static List<String> faults(RandomChanges played) {
    return played.results.stream()
        .flatMap(result -> new OutcomeJudge(played.diary, result).judge().stream())
        .toList();
  }

  private List<String> judge() {
    Throwable thrown = result.thrown();
    if (thrown instanceof ChangeRefusedException) {
      return faults;
    }
    if (thrown == null) {
      judgeSuccess();
    } else if (thrown instanceof HaException) {
      judgeFailure();
    } else {
      fault("it has thrown something else than an HaException");
    }
    judgePlaces();
    judgeCosts();
    return faults;
  }

  /** Returns the services that the change names. */
  private List<String> members(String subject) {
    return subject.equals("shop") ? List.of("database", "web") : List.of(subject);
  }

  private void judgeSuccess() {
    if (wish.verb == Verb.MOVE) {
      // A member of a group that is disabled, or cannot run there, does not arrive.
      requireOn(members(wish.subject).getFirst(), wish.node);
      for (String service : RandomChanges.family(wish.subject)) {
        boolean ran = result.ranBefore().containsKey(service);
        if (ran && happened(line -> line.is(Kind.START_FAILED, service, wish.node))) {
          fault("it has succeeded, although the start of " + service + " has failed there");
        }
        if (result.running().containsKey(service)) {
          requireOn(service, wish.node);
        }
      }
    } else if (wish.verb == Verb.DISABLE && result.ends()) {
      for (String service : members(wish.subject)) {
        if (!result.running().containsKey(service) && !isInDoubt(service)) {
          fault("it has succeeded, but " + service + " does not run");
        }
      }
    } else if (wish.verb == Verb.DISABLE) {
      members(wish.subject).forEach(service -> requireOn(service, null));
    } else if (!result.ends() && result.running().containsValue(wish.node)) {
      fault("it has succeeded, but services run on " + wish.node);
    }
  }

  private void judgeFailure() {
    if (wish.verb == Verb.MOVE) {
      List<String> family = RandomChanges.family(wish.subject);
      boolean failed =
          happened(line -> line.kind() == Kind.START_FAILED && family.contains(line.service()));
      if (!failed && losses().isEmpty() && !anotherWishHasExpired()) {
        fault("it has failed, although nothing went wrong");
      }
    } else if (wish.verb == Verb.DISABLE && result.ends()) {
      List<String> members = members(wish.subject);
      if (result.running().keySet().containsAll(members)
          && members.stream().noneMatch(this::isInDoubt)) {
        fault("it has failed, although the services run");
      }
    } else if (!result.ends() && wish.until.isAfter(result.at().plusSeconds(1))) {
      // Nothing here can block a stop: a failed stop halts the node.
      fault("it has failed, although it only had to stop services");
    }
  }

  private boolean anotherWishHasExpired() {
    return diary.wishes.stream()
        .filter(other -> other.endedBy.isEmpty())
        .anyMatch(other ->
            other.until.isAfter(result.begun())
                && other.until.isBefore(result.at().plusSeconds(1)));
  }

  private void judgePlaces() {
    said(
        "now (?:on (node\\d)|stopped): ([a-z, ]+)",
        match -> NAMES.split(match.group(2)).forEach(name -> requireOn(name, match.group(1))));
    said(
        "(?m)^(\\w+) is (?:already )?on (node\\d)",
        match -> requireOn(members(match.group(1)).getFirst(), match.group(2)));
    said("(?m)^(\\w+) is stopped", match -> requireOn(match.group(1), null));
    said("is blocked", match -> fault("nothing is blocked"));
  }

  private void judgeCosts() {
    said(
        "(\\w+) could not be started on (node\\d)",
        match ->
            require(match, line -> line.is(Kind.START_FAILED, match.group(1), match.group(2))));
    said(
        "the JVM of (node\\d) was halted, because the stop of (\\w+) failed",
        match -> require(match, line -> line.is(Kind.STOP_FAILED, match.group(2), match.group(1))));
    said(
        "(node\\d) was lost meanwhile",
        match -> require(match, line -> line.is(Kind.LOST, "", match.group(1))));
    for (Line stop : diary.between(result.begun(), result.at(), this::isFailedStopOfTheChange)) {
      if (!result.words().contains(stop.node() + " was halted")
          && !result.words().contains(stop.node() + " was lost")) {
        fault("it omits that " + stop.node() + " was halted");
      }
    }
  }

  private boolean isFailedStopOfTheChange(Line line) {
    return line.kind() == Kind.STOP_FAILED
        && !result.ends()
        && line.at().isBefore(result.at().minus(REPORT_UNREAD))
        && (wish.verb == Verb.STANDBY
            ? line.node().equals(wish.node)
            : RandomChanges.family(wish.subject).contains(line.service()));
  }

  private void said(String pattern, Consumer<MatchResult> check) {
    Pattern.compile(pattern).matcher(result.words()).results().forEach(check);
  }

  private void require(MatchResult claim, Predicate<Line> test) {
    if (diary.between(result.begun().minus(LOSS_UNNOTICED), result.at(), test).isEmpty()) {
      fault("this has not happened: " + claim.group());
    }
  }

  /** Requires that a service runs on a node, or nowhere if that is null. */
  private void requireOn(String service, @Nullable String node) {
    String actual = result.running().get(service);
    if (!Objects.equals(actual, node) && !isInDoubt(service)) {
      fault("%s is on %s, not on %s".formatted(service, actual, node));
    }
  }

  /** Returns whether the caller cannot know yet what has become of a service. */
  private boolean isInDoubt(String service) {
    Instant now = result.at();
    return diary
        .last(
            now,
            line ->
                line.service().equals(service)
                    && (line.kind() == Kind.STARTED || line.kind() == Kind.STOPPED))
        .filter(last ->
            last.at().isAfter(now.minus(REPORT_UNREAD))
                || (last.kind() == Kind.STARTED
                    && losses().stream()
                        .filter(loss -> loss.at().isAfter(now.minus(LOSS_UNNOTICED)))
                        .anyMatch(loss ->
                            loss.node().equals(last.node()) && !loss.at().isBefore(last.at()))))
        .isPresent();
  }

  private List<Line> losses() {
    return diary.between(
        result.begun().minus(LOSS_UNNOTICED), result.at(), line -> line.kind() == Kind.LOST);
  }

  private boolean happened(Predicate<Line> test) {
    return !diary.between(result.begun(), result.at(), test).isEmpty();
  }

  private void fault(String what) {
    faults.add("%s %s: %s".formatted(result.at(), result.words().replace("\n", " | "), what));
  }
}
