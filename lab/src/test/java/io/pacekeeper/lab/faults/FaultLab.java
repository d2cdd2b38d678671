package io.pacekeeper.lab.faults;

import com.google.common.base.Throwables;
import io.pacekeeper.lab.application.LabJob;
import io.pacekeeper.lab.audit.Cause;
import io.pacekeeper.lab.audit.Cause.Effect;
import io.pacekeeper.lab.evidence.EvidenceCheck.Death;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The fault lab: breaks a cluster of real JVMs and real servers of its store, heals it, and looks
 * at what the application wrote meanwhile. {@code lab/run} makes the network for it, and clears up.
 *
 * <p>The application records its starts, stops, saves and runs on one monotonic clock, and what
 * {@code status()} and {@code recentStatus()} answer. After each step it records the history of
 * each job. The report counts what each check had to judge.
 *
 * <p>A run fails if a service, shard or primary is active twice, if its token does not grow, or if
 * two runs of a job overlap. A node that was frozen with its companion is exempt, because it ends
 * when it wakes up, and its late writes are refused by their token.
 *
 * <p>A run also fails if a service is still down 1.1 leases and 20 s after the healing, unless the
 * machine stood still for 0.5 s. After three minutes, the status must miss no instance and no node,
 * and {@code poll} must have run. No job may go nine minutes without beginning a run, and in a
 * longer run of the lab each must have succeeded. The package {@code audit} has the further checks.
 */
public final class FaultLab {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final Duration POLL = Duration.ofMillis(250);

  private final LabOptions options;
  private final Journal journal = new Journal();
  private final Shell shell;
  private final Store store;
  private final Nodes nodes;
  private final Faults faults;
  private final Inspection inspection;

  private FaultLab(LabOptions options) {
    this.options = options;
    this.shell = new Shell(options);
    this.store = options.store().create(options, shell);
    this.nodes = new Nodes(options, shell, store.address());
    this.faults = new Faults(options, shell, nodes, store, journal);
    this.inspection = new Inspection(options, nodes, store, journal);
  }

  /** Takes {@link LabOptions}; ends with 0 if nothing was violated. */
  public static void main(String[] args) throws IOException {
    LabOptions options;
    try {
      options = LabOptions.parse(args);
    } catch (IllegalArgumentException e) {
      System.err.println("lab: " + e.getMessage());
      System.exit(2);
      return;
    }
    System.exit(new FaultLab(options).run() ? 0 : 1);
  }

  private boolean run() throws IOException {
    Schedule schedule =
        Schedule.of(
            options.seed(),
            // More than fits, because a short lease recovers sooner than the schedule assumes.
            Duration.ofMinutes(2L * options.minutes()),
            options.nodes(),
            options.lease(),
            options.kinds(),
            options.steps());
    System.out.printf(
        "seed %s, %s minutes, %s nodes, lease %s s, commit %s%n%s",
        options.seed(),
        options.minutes(),
        options.nodes(),
        options.lease().toSeconds(),
        options.commit(),
        schedule);
    try {
      begin();
      long until = System.nanoTime() + Duration.ofMinutes(options.minutes()).toNanos();
      for (Schedule.Step step : schedule.steps()) {
        if (System.nanoTime() - until > 0) {
          journal.say("time is up before step %d", step.number());
          break;
        }
        new StepExecution(step).run();
      }
      // What could still go wrong has the time of a lease to do so.
      long calm = System.nanoTime();
      Shell.pass(options.lease());
      await("at the end", () -> isWhole(calm) && inspection.hasRun(LabJob.BILLING, calm));
      inspection.atEnd();
      store.violationsAfter(List.of()).forEach(words -> journal.violated("at the end: " + words));
    } catch (RuntimeException e) {
      // The audit may tell why.
      journal.violated("the run was given up: " + Throwables.getStackTraceAsString(e));
    }
    inspection.audit();
    nodes.close();
    store.end();
    return report();
  }

  private void begin() {
    journal.say("the evidence has this moment as %d", System.nanoTime());
    store.start();
    await("the store", store::isWhole);
    journal.say("the store: %s", store.modes());
    nodes.names().forEach(nodes::start);
    await("the nodes", () -> isWhole(journal.began()));
    await(
        "the jobs",
        () -> Stream.of(LabJob.values()).allMatch(job -> inspection.hasRun(job, journal.began())));
    store.configureCluster();
    // Services may move while the nodes join.
    inspection.add(new Cause(Effect.STOP, "", journal.began(), System.nanoTime()));
    journal.say("active: %s", nodes.active());
    nodes.stallSeconds();
  }

  private boolean isWhole(long since) {
    return nodes.names().stream().allMatch(name -> nodes.life(name).isWhole())
        && nodes.isEverythingActiveOnce()
        && inspection.missesNothing(since)
        && inspection.hasRun(LabJob.POLL, since)
        && store.isWhole();
  }

  private void await(String what, BooleanSupplier condition) {
    Duration timeout = TIMEOUT.plus(options.outageLimit());
    long until = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - until > 0) {
        throw new IllegalStateException(
            "not in order after %s: %s; %s, active %s, %s"
                .formatted(
                    timeout,
                    what,
                    store.modes(),
                    nodes.active(),
                    inspection.statuses(journal.began())));
      }
      Shell.pass(POLL);
    }
  }

  private boolean report() throws IOException {
    List<Death> deaths = new ArrayList<>();
    nodes.lives().stream()
        .filter(NodeLife::isGone)
        .forEach(life -> deaths.add(new Death(life.name(), life.goneNanos())));
    LabReport report =
        LabReport.of(options, journal, nodes.proven(), nodes.possible(), deaths, nodes.evidence());
    System.out.println();
    System.out.println(report.text());
    Files.writeString(options.report(), report.text());
    return report.violations().isEmpty();
  }

  /** One step: its faults come and go, each at its own time. */
  private final class StepExecution {
    private final Schedule.Step step;
    private final List<Event> events = new ArrayList<>();
    private final List<Injected> injected = new ArrayList<>();
    private final List<String> notShown = new ArrayList<>();
    private final Map<Injected, Duration> lasted = new HashMap<>();
    private final List<Long> outages = new ArrayList<>();
    private long began;

    /** Something to do, at a time from the step's beginning. */
    private record Event(Duration at, Runnable todo) {}

    StepExecution(Schedule.Step step) {
      this.step = step;
      for (Schedule.Fault fault : step.faults()) {
        events.add(new Event(fault.after(), () -> inject(fault)));
      }
      events.sort(Comparator.comparing(Event::at));
    }

    private void inject(Schedule.Fault fault) {
      long from = System.nanoTime();
      Injected done = faults.inject(fault);
      journal.say("  %s: %s", fault.kind().label(), done.words());
      injected.add(done);
      if (fault.kind().breaksStore()) {
        outages.add(from);
      }
      if (fault.kind() == FaultKind.PROMOTION_LOSSY) {
        inspection.add(new Cause(Effect.LOST_COMMITS, "", from, System.nanoTime()));
      }
      // From when it was in effect, as looking for the leader may have taken a while.
      after(fault.hold(), () -> advance(done, from));
    }

    private void after(Duration time, Runnable todo) {
      events.add(new Event(time.plusNanos(System.nanoTime() - began), todo));
      events.sort(Comparator.comparing(Event::at));
    }

    private void advance(Injected done, long from) {
      if (done.advance().getAsBoolean()) {
        heal(done);
        lasted.put(done, Duration.ofNanos(System.nanoTime() - from));
      } else if (System.nanoTime() - from > TIMEOUT.plusMinutes(options.nodes()).toNanos()) {
        throw new IllegalStateException("it does not end: " + done.words());
      } else {
        after(POLL, () -> advance(done, from));
      }
    }

    private void heal(Injected done) {
      Injected.Proof proof = done.proof().get();
      journal.say(
          "  %s, %s: %s",
          done.kind().label(), proof.shown() ? "in effect" : "NOT SHOWN", proof.words());
      if (proof.shown()) {
        journal.shown(done.kind(), proof.words());
      } else {
        notShown.add(done.kind().label() + ": " + proof.words());
      }
      done.heal().run();
      journal.say("  %s healed", done.kind().label());
    }

    void run() {
      // A device that always works would leave nothing to the lease and the companion.
      nodes.breakSwitch(step.number() % 2 == 0 || step.has(FaultKind.FROZEN_TOGETHER));
      began = System.nanoTime();
      try {
        breakAndRecover();
      } finally {
        boolean alone = step.faults().size() == 1;
        for (Injected done : injected) {
          Causes.of(done.kind(), lasted.getOrDefault(done, TIMEOUT), alone, options)
              .forEach(effect -> explains(effect, Causes.concerned(done, effect)));
        }
        if (!alone) {
          outages.forEach(
              from -> inspection.add(new Cause(Effect.EARLY_START, "", from, System.nanoTime())));
        }
      }
      inspection.atRest();
    }

    private void explains(Effect effect, String node) {
      inspection.add(new Cause(effect, node, began, System.nanoTime()));
    }

    private void breakAndRecover() {
      long onPromises = nodes.timesOnPromises();
      journal.say("step %s; active %s", step.toString().strip(), nodes.active());
      while (!events.isEmpty()) {
        Event next = events.remove(0);
        Shell.pass(next.at().minusNanos(System.nanoTime() - began));
        next.todo().run();
      }
      long healed = System.nanoTime();
      double activeAfter = recover(healed);
      Shell.pass(step.rest());
      // A fault can have its effect after it is healed, as when TCP is slow to send again.
      await("after the rest of step " + step.number(), () -> restartAndCheck(healed));
      store
          .violationsAfter(injected.stream().map(Injected::kind).toList())
          .forEach(words -> journal.violated("step " + step.number() + ": " + words));
      if (options.hasPeers()) {
        journal.ranOnPromises(step, nodes.timesOnPromises() - onPromises);
      }
      double stall = nodes.stallSeconds();
      journal.say("  the machine kept the lab waiting for %.2f s at most", stall);
      if (stall > Schedule.seconds(options.lease()) / 8) {
        journal.note(
            "In step %s the machine stood still for an eighth of the lease, which excuses stops, halts and fencings"
                .formatted(step.number()));
        Stream.of(Effect.DEATH, Effect.FENCING, Effect.DEVICE, Effect.SILENCE, Effect.STOP)
            .forEach(effect -> explains(effect, ""));
      }
      journal.add(
          new Journal.Happened(
              step, began, healed, System.nanoTime(), activeAfter, stall, List.copyOf(notShown)));
    }

    /** Returns how long it took until each resource was active once, in seconds. */
    private double recover(long healed) {
      long[] lastMissing = {healed};
      await(
          "after step " + step.number(),
          () -> {
            if (!nodes.isEverythingActiveOnce()) {
              lastMissing[0] = System.nanoTime();
            }
            return restartAndCheck(healed);
          });
      double seconds = (lastMissing[0] - healed) / 1e9;
      journal.say("  each active once %.1f s after healing: %s", seconds, nodes.active());
      return seconds;
    }

    /** Starts the JVMs that have ended, and returns whether everything is in order. */
    private boolean restartAndCheck(long healed) {
      for (String name : nodes.names()) {
        if (!nodes.life(name).isAlive()) {
          nodes.start(name);
          journal.say("  %s started again, process %d", name, nodes.life(name).pid());
        }
      }
      return isWhole(healed);
    }
  }
}
