package io.pacekeeper.spring;

import io.pacekeeper.api.Durations;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobTiming;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/** Reads the schedule of a job as Spring spells it, from {@link HaJob} or {@link Scheduled}. */
final class JobSchedules {
  private static final Logger LOG = LoggerFactory.getLogger(JobSchedules.class);

  private final UnaryOperator<String> texts;
  private final boolean scheduling;

  /**
   * Creates a reader.
   *
   * @param texts resolves placeholders and expressions
   * @param scheduling whether Spring's scheduling is on
   */
  JobSchedules(UnaryOperator<String> texts, boolean scheduling) {
    this.texts = text -> texts.apply(text).strip();
    this.scheduling = scheduling;
  }

  JobTiming of(HaJob job, Set<Scheduled> scheduled) {
    boolean hasOwn = !(job.cron() + job.fixedRate() + job.fixedDelay()).isEmpty();
    if (scheduled.isEmpty()) {
      Assert.isTrue(
          hasOwn,
          "it has no schedule: add @Scheduled, or set one of cron, fixedRate and fixedDelay");
      JobTiming own = JobTiming.of(job, texts);
      return new JobTiming(
          own.cron(),
          own.zone(),
          withUnit(own.fixedRate(), TimeUnit.MILLISECONDS),
          withUnit(own.fixedDelay(), TimeUnit.MILLISECONDS),
          Duration.ZERO);
    }
    Assert.isTrue(!hasOwn, "it has two schedules: remove @Scheduled, or the one in @HaJob");
    Assert.isTrue(job.zone().isEmpty(), "its schedule is that of @Scheduled: set the zone there");
    Assert.isTrue(
        scheduled.size() == 1,
        "it has several @Scheduled, but a job has one schedule: give each its own method and job");
    if (!scheduling) {
      // Its placeholders need not be set then.
      LOG.info(
          "job={} has @Scheduled, but Spring's scheduling is off: it runs only on instances with @EnableScheduling",
          texts.apply(job.value()));
      return JobTiming.OFF;
    }
    return read(scheduled.iterator().next());
  }

  private JobTiming read(Scheduled set) {
    String cron = texts.apply(set.cron());
    String rate = time("fixedRate", set.fixedRate(), set.fixedRateString(), set.timeUnit());
    String delay = time("fixedDelay", set.fixedDelay(), set.fixedDelayString(), set.timeUnit());
    String initial =
        time("initialDelay", set.initialDelay(), set.initialDelayString(), set.timeUnit());
    // Before Spring had one-time tasks, an endless period stood for one.
    Assert.isTrue(
        !(cron + rate + delay).isEmpty()
            && set.fixedRate() != Long.MAX_VALUE
            && set.fixedDelay() != Long.MAX_VALUE,
        "its @Scheduled is a one-time task, but a job repeats: give it a period, or remove @HaJob");
    boolean delayed = !initial.isEmpty() && !initial.startsWith("-");
    Assert.isTrue(cron.isEmpty() || !delayed, "cron has no initialDelay: leave it out");
    String zone = cron.isEmpty() || cron.equals("-") ? "" : texts.apply(set.zone());
    return new JobTiming(
        cron,
        zone.isEmpty() ? "" : StringUtils.parseTimeZoneString(zone).toZoneId().getId(),
        rate,
        delay,
        delayed ? Durations.parse(initial) : Duration.ZERO);
  }

  private String time(String name, long number, String text, TimeUnit unit) {
    String resolved = texts.apply(text);
    Assert.isTrue(
        number < 0 || resolved.isEmpty(),
        () -> "its @Scheduled has %s and %1$sString: remove one of them".formatted(name));
    return withUnit(number < 0 ? resolved : Long.toString(number), unit);
  }

  private static String withUnit(String text, TimeUnit unit) {
    return text.matches("\\+?\\d+")
        ? Durations.atMostTenYears(Duration.ofMillis(unit.toMillis(Long.parseLong(text))))
            .toString()
        : text;
  }
}
