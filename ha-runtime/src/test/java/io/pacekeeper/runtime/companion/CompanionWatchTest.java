package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The reactions of a companion to messages and ticks of the clock. */
class CompanionWatchTest {
  private static final long TIMEOUT = 1_000_000_000L;

  private final List<String> deeds = new ArrayList<>();
  private final List<String> answers = new ArrayList<>();
  private final List<String> reasons = new ArrayList<>();
  private long nanos = 1_000;
  private long goneAt = Long.MAX_VALUE;
  private final List<String> announced = new ArrayList<>();
  private boolean diesWhenKilled = true;

  /** The time between the kill and the end of the process. */
  private long dyingNanos = 3_000_000;

  private String throttling = "";

  private final CompanionWatch.Target target =
      new CompanionWatch.Target() {
        @Override
        public boolean isGone() {
          return nanos >= goneAt;
        }

        @Override
        public void kill() {
          deeds.add("killed");
          goneAt = diesWhenKilled ? nanos + dyingNanos : Long.MAX_VALUE;
        }

        @Override
        public String toString() {
          return "process 7";
        }
      };

  private final DeathReporter record =
      new DeathReporter() {
        @Override
        public void open(Log log) {}

        @Override
        public void explain(String how) {
          assertThat(deeds).as("before the report").isSubsetOf("killed");
          reasons.add(how);
        }

        @Override
        public String confirm(String incarnation, long giveUpAtNanos) {
          assertThat(target.isGone()).as("the process is gone when that is confirmed").isTrue();
          deeds.add("confirmed " + incarnation);
          return "done";
        }

        @Override
        public void close() {}
      };

  /** Runs the companion with these messages. The pipe ends after the last one. */
  private void watch(String... lines) throws Exception {
    CompanionWatch.Time time =
        new CompanionWatch.Time() {
          @Override
          public long nanos() {
            return nanos;
          }

          @Override
          public void pause(long pause) {
            nanos += pause;
          }
        };
    DeathReporter.Log log =
        new DeathReporter.Log() {
          @Override
          public void say(String sentence) {}

          @Override
          public void warn(String sentence) {}

          @Override
          public void announceKill(String reason) {
            assertThat(target.isGone()).as("the process is gone when it is called killed").isTrue();
            announced.add(reason);
          }

          @Override
          public void announceEnd(String reason) {
            announced.add(reason);
          }

          @Override
          public void announceHalt(String reason) {
            announced.add(reason);
          }
        };
    ArrayDeque<String> feed = new ArrayDeque<>(List.of(lines));
    CompanionWatch.Feed polling =
        new CompanionWatch.Feed() {
          @Override
          public @Nullable String next(long tickAtNanos) {
            return feed.poll();
          }
        };
    new CompanionWatch(target, record, time, answers::add, log, TIMEOUT, () -> throttling)
        .watch(polling);
  }

  private static String armed(int number, long killAt) {
    return "watch " + number + " " + killAt + " armed +i1 -";
  }

  private static String idle(int number, long killAt) {
    return "watch " + number + " " + killAt + " idle +i1 -";
  }

  @Test
  void aKillForTheLeaseNamesACpuLimit() throws Exception {
    throttling = "its CPU limit has throttled it";
    watch(armed(1, 5), CompanionWatch.tick(5));
    assertThat(List.of(announced.get(0), reasons.get(0)))
        .allMatch(line -> line.endsWith("about to expire; its CPU limit has throttled it"));
  }

  @Test
  void whenThePipeEndsItConfirmsAsSoonAsTheProcessIsGone() throws Exception {
    goneAt = nanos + 20_000_000;
    watch(armed(1, 50_000_000_000L));
    assertThat(deeds).containsExactly("confirmed i1");
    assertThat(nanos - goneAt).isLessThanOrEqualTo(1_000_000);
    assertThat(answers).containsExactly("ack 1");
  }

  @Test
  void theReportOfAKillSaysWhy() throws Exception {
    watch(armed(1, 100), "tick 200");

    assertThat(reasons).singleElement().asString().contains("paused", "breakpoint");
    assertThat(announced).singleElement().asString().contains("paused");
  }

  @Test
  void theReportOfAHaltHasTheLastWordsOfTheJvm() throws Exception {
    goneAt = nanos;

    watch(
        "halts a stop failed",
        "printed",
        "halts a stop failed; at A.b",
        "watch 1 100 armed +i1 +a+stop");

    assertThat(reasons).containsExactly("the JVM has halted itself: a stop failed; at A.b");
    assertThat(announced).isEmpty();
  }

  @Test
  void itSpeaksForAJvmThatHasHaltedWithoutAWord() throws Exception {
    goneAt = nanos;

    watch("watch 1 100 armed +i1 +a+stop+failed");

    assertThat(reasons).containsExactly("the JVM has halted itself: a stop failed");
    assertThat(announced).containsExactly("a stop failed");
  }

  @Test
  void theCompanionPrintsAReasonThatTheJvmHasSentButNotPrinted() throws Exception {
    goneAt = nanos;

    watch(armed(1, 100), "halts no memory");

    assertThat(announced).containsExactly("no memory");
  }

  @Test
  void aJvmWhoseHaltHangsIsNotCalledPaused() throws Exception {
    watch(armed(1, 100), "halts no memory", "tick 200");

    assertThat(reasons)
        .containsExactly(
            "its companion has killed the JVM: it failed to halt itself after this: no memory");
  }

  @Test
  void noReasonMakesALineTooLongForOneWriteToThePipe() {
    String line =
        CompanionWatch.line(1, new OuterWatchdog.Watched("i1", 100, true), "\u20ac".repeat(10_000));

    // A tick could land inside a line that is longer than Linux's PIPE_BUF.
    assertThat(line).hasSizeLessThan(4096);
  }

  @Test
  void aJvmThatHadEndedByItselfIsNotCalledKilled() throws Exception {
    goneAt = nanos;

    watch(armed(1, 100), "tick 200");

    assertThat(reasons).singleElement().asString().doesNotContain("killed");
  }

  @Test
  void aJvmThatIsGoneAfterItsDeadlineWithoutAWordWasProbablyPaused() throws Exception {
    goneAt = nanos;

    watch(armed(1, nanos));

    assertThat(reasons)
        .singleElement()
        .asString()
        .startsWith("the JVM has ended: probably it was paused or hung");
    assertThat(announced).singleElement().asString().startsWith("probably it was paused or hung");
  }

  @Test
  void aJvmThatIsGoneBeforeItsDeadlineIsNotCalledPaused() throws Exception {
    goneAt = nanos;

    watch(armed(1, nanos + 1));

    assertThat(reasons).isEmpty();
  }

  @Test
  void aJvmWithoutADeadlineIsNotCalledPaused() throws Exception {
    goneAt = nanos;

    watch(idle(1, nanos));

    assertThat(reasons).isEmpty();
  }

  @Test
  void itConfirmsTheIncarnationThatItWasToldOfLast() throws Exception {
    goneAt = nanos;
    watch(armed(1, 100), "watch 2 100 idle - -", "watch 3 50000 armed +i2 -");
    assertThat(deeds).containsExactly("confirmed i2");
  }

  @Test
  void whereNoLeaseIsHeldNothingIsConfirmed() throws Exception {
    goneAt = nanos;
    watch(armed(1, 50_000), "watch 2 50000 idle - -");
    assertThat(deeds).isEmpty();
  }

  @Test
  void aLineThatWasOvertakenCountsNothing() throws Exception {
    goneAt = nanos;
    watch("watch 2 90000 armed +i2 -", armed(1, 100));
    assertThat(deeds).containsExactly("confirmed i2");
  }

  @Test
  void itKillsWhatIsArmedPastItsTimeMakesSureAndConfirms() throws Exception {
    watch(armed(1, 5_000), "tick 5000");
    assertThat(deeds).containsExactly("killed", "confirmed i1");
    assertThat(nanos).isGreaterThanOrEqualTo(goneAt);
  }

  @Test
  void aTickBeforeTheTimeKillsNothing() throws Exception {
    watch(armed(1, 5_000), "tick 4999", "quit");
    assertThat(deeds).isEmpty();
  }

  @Test
  void itKillsNothingThatIsNotArmed() throws Exception {
    watch(armed(1, 5_000), idle(2, 5_000), "tick 900000", "quit");
    assertThat(deeds).isEmpty();
  }

  /** The companion was paused itself, and finds all missed messages in its pipe. */
  @Test
  void whatItFindsInItsPipeAfterAPauseIsJudgedByTheLastOfIt() throws Exception {
    nanos = 90_000;
    watch(armed(1, 5_000), armed(2, 25_000), armed(3, 110_000), "tick 90000", "quit");
    assertThat(deeds).isEmpty();
  }

  @Test
  void aTickThatWaitedInThePipeIsJudgedByWhenItWasWritten() throws Exception {
    nanos = 90_000;
    watch(armed(1, 80_000), "tick 70000", armed(2, 200_000), "quit");
    assertThat(deeds).isEmpty();
  }

  @Test
  void aProcessThatLivesOnWithoutItsPipeIsJudgedByItsLease() throws Exception {
    watch(armed(1, 40_000_000));
    assertThat(deeds).containsExactly("killed", "confirmed i1");
    assertThat(nanos).isGreaterThanOrEqualTo(40_000_000);
  }

  @Test
  void aProcessThatLivesOnWithoutItsPipeAndIsNotArmedIsLeftAlone() throws Exception {
    goneAt = nanos + 60_000_000_000L;
    watch(idle(1, 40_000_000));
    assertThat(deeds).containsExactly("confirmed i1");
    assertThat(nanos).isGreaterThanOrEqualTo(goneAt);
  }

  @Test
  void whatWasKilledAndIsNotGoneIsNotConfirmed() throws Exception {
    diesWhenKilled = false;
    watch(armed(1, 5_000), "tick 5000");
    assertThat(deeds).containsExactly("killed");
    assertThat(announced).isEmpty();
  }

  @Test
  void aPoliteEndConfirmsNothing() throws Exception {
    goneAt = nanos;
    watch(armed(1, 50_000), idle(2, 50_000), "quit");
    assertThat(deeds).isEmpty();
  }

  @Test
  void whatALaterVersionSaysIsPassedOver() throws Exception {
    watch("whisper 3", armed(1, 5_000), "quit");
    assertThat(answers).containsExactly("ack 1");
  }
}
