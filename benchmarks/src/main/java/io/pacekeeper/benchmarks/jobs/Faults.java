package io.pacekeeper.benchmarks.jobs;

import io.pacekeeper.benchmarks.failover.Summary;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.benchmarks.jobs.Journal.Run;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Takes a job that is due every second through faults, each in the middle of a run. */
record Faults(Fleet fleet) {
  static final String HEADER =
      "| | runs | doubled | overlapping | lost | kill | pause of 3 s | pause of 20 s | deployment | all down |";

  /** Is given the node that runs the job. */
  @FunctionalInterface
  private interface Fault {
    void hit(String node) throws Exception;
  }

  /** Returns the cells of a row. The times are the milliseconds until the next run began. */
  String measure() throws Exception {
    Iterator<String> next = Fleet.NAMES.iterator();
    String times =
        String.format(
            Locale.ROOT,
            "%s | %s | %s | %s | %,d",
            kills(),
            repeat(1, node -> pause(node, 3)),
            repeat(1, node -> pause(node, 20)),
            repeat(Fleet.NAMES.size(), node -> fleet.leave(next.next())),
            allDown());
    awaitPunctualRun();
    Tally tally = Tally.of(fleet.journal.runs());
    return "%s | %s | %s | %s | %s"
        .formatted(tally.runs(), tally.doubled(), tally.overlapping(), tally.lost(), times);
  }

  Summary kills() throws Exception {
    return repeat(3, node -> fleet.jvm(node).close());
  }

  private Summary repeat(int times, Fault fault) throws Exception {
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      fleet.complete();
      String node = awaitPunctualRun().node();
      long from = System.currentTimeMillis();
      fault.hit(node);
      millis.add((double) untilNextRun(from));
    }
    return Summary.of(millis);
  }

  private void pause(String node, int seconds) throws Exception {
    fleet.jvm(node).signal("STOP");
    TimeUnit.SECONDS.sleep(seconds);
    fleet.jvm(node).signal("CONT");
  }

  /** Counts from the start of the new JVMs. */
  private long allDown() throws Exception {
    fleet.complete();
    awaitPunctualRun();
    fleet.close();
    TimeUnit.SECONDS.sleep(10);
    long from = System.currentTimeMillis();
    fleet.complete();
    return untilNextRun(from);
  }

  private long untilNextRun(long from) throws Exception {
    return await(run -> run.begun() > from).begun() - from;
  }

  private Run awaitPunctualRun() throws Exception {
    return await(run -> run.lateness() < 300 && System.currentTimeMillis() - run.begun() < 100);
  }

  private Run await(Predicate<Run> wanted) throws Exception {
    List<Run> found = new ArrayList<>();
    Waits.await("a run", () -> found.addAll(fleet.journal.runs().stream().filter(wanted).toList()));
    return found.get(0);
  }
}
