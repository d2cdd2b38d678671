package io.pacekeeper.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobTest {
  static class NoUnit {
    @HaJob(value = "job", fixedRate = "5000")
    void run() {}
  }

  static class Two {
    @HaJob(value = "job", cron = "@daily", fixedRate = "5s")
    void run() {}
  }

  static class Zone {
    @HaJob(value = "job", cron = "@daily", zone = "Berlin")
    void run() {}
  }

  static class Fast {
    @HaJob(value = "job", fixedRate = "10ms")
    void run() {}
  }

  static class Missed {
    @HaJob(value = "job", fixedDelay = "5s", catchUp = 3)
    void run() {}
  }

  static class Later {
    @HaJob(value = "job", cron = "@daily")
    Future<?> run() {
      return new CompletableFuture<>();
    }
  }

  static class OnceLater {
    @HaJob(value = "job", cron = "@daily", exactlyOnce = true)
    CompletableFuture<?> run(JobRun run) {
      return new CompletableFuture<>();
    }
  }

  static class Takes {
    @HaJob(value = "job", cron = "@daily")
    void run(String text) {}
  }

  interface Reporting {
    @HaJob(value = "report", cron = "@daily")
    default void report() {}

    @HaJob(value = "mail", cron = "@daily")
    void mail();
  }

  static class Quiet implements Reporting {
    @HaJob(value = "mail", cron = "-")
    @Override
    public void mail() {}
  }

  private static void refused(Object object, String problem) {
    assertThatThrownBy(() -> Job.annotated(object))
        .hasMessageContainingAll(object.getClass().getName(), problem);
  }

  @Test
  void aWrongAnnotationIsNamed() {
    refused(new NoUnit(), "fixedRate has no unit: write 5000ms or 5000s");
    refused(new Two(), "exactly one");
    refused(new Zone(), "no zone 'Berlin'");
    refused(new Fast(), "250ms or longer");
    refused(new Missed(), "leave catchUp out");
    refused(new Later(), "returns a Future, and must return void or a CompletionStage");
    refused(new OnceLater(), "exactlyOnce does not cover the threads of a CompletionStage");
    refused(new Takes(), "take nothing, or a JobRun");
    refused("text", "no method with @HaJob");
  }

  @Test
  void jobsAreInheritedAndCanBeTurnedOff() {
    assertThat(Job.annotated(new Quiet()))
        .extracting(Resource::id, Resource::isTurnedOff)
        .containsExactly(tuple("mail", true), tuple("report", false));
  }

  @Test
  void settingsThatWouldLetRunsOverlapAreRefused() {
    assertThatThrownBy(
            Job.cron("job", "@daily", run -> {}).resource(it -> it.cloned(clone -> {}))::build)
        .hasMessageContaining("cannot be cloned");
    assertThatThrownBy(
            Job.cron("job", "@daily", run -> {})
                    .resource(it -> it.stop(Duration.ofSeconds(1), OnFail.BLOCK))
                ::build)
        .hasMessageContaining("set stopTimeout");
  }

  static class InAZone {
    @HaJob(value = "report", cron = "@daily", zone = "ZONE")
    void write() {}
  }

  @ParameterizedTest
  @CsvSource({"IST, Asia/Kolkata", "EST, America/New_York", "PST, America/Los_Angeles"})
  void theRefusalOfAnAbbreviationNamesAZone(String abbreviation, String zone) {
    JobMethod method = JobMethod.in(InAZone.class).get(0);

    assertThatThrownBy(
            () -> method.resource(text -> text.replace("ZONE", abbreviation), arguments -> null))
        .hasMessageContaining("write " + zone);
  }

  static class WithoutTime {
    @HaJob(value = "report", cron = "@daily", timeout = "0s")
    void write() {}
  }

  @Test
  void aTimeoutOfZeroIsRefused() {
    assertThatThrownBy(() -> Job.annotated(new WithoutTime()))
        .hasMessageContainingAll("timeout is 0", "leave it out");
  }
}
