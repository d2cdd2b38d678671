package io.pacekeeper.lab.faults;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.audit.History.Exit;
import io.pacekeeper.lab.evidence.EvidenceCheck.Death;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What happened in a run, as it is said while it happens and as the report needs it. */
final class Journal {
  private final long began = System.nanoTime();
  private final List<Happened> steps = new ArrayList<>();
  private final List<Death> silences = new ArrayList<>();
  private final List<Thaw> thaws = new ArrayList<>();
  private final Map<FaultKind, List<Double>> killedAfter = new TreeMap<>();
  private final Map<Integer, Long> onPromises = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private final Map<FaultKind, List<String>> proofs = new TreeMap<>();

  /**
   * A step that is over.
   *
   * @param injected when its first fault began
   * @param healed when its last fault was healed
   * @param over when everything was in order again, and the next could begin
   * @param activeAfterSeconds after healing, until each resource was active once
   * @param stallSeconds for how long at most the lab's own thread, which wants to run every 5 ms,
   *     did not: what a machine does to it that has too much to do, it does to everybody
   * @param notShown faults that were not seen to be in effect
   */
  record Happened(
      Schedule.Step step,
      long injected,
      long healed,
      long over,
      double activeAfterSeconds,
      double stallSeconds,
      List<String> notShown) {}

  /**
   * A node whose JVM and companion were frozen together.
   *
   * @param active whether anything was active on it
   * @param goneSeconds after thawing, until its JVM was gone; NaN if it lived on
   */
  record Thaw(String node, long frozen, long thawed, boolean active, double goneSeconds) {
    private static final Duration DYING = Duration.ofSeconds(10);

    /** Returns whether this is a run that the JVM began between its thaw and its prompt end. */
    boolean excuses(Fact fact, List<Exit> exits) {
      return fact.kind() == Fact.Kind.BEGAN
          && fact.node().equals(node)
          && frozen < fact.nanos()
          && exits.stream()
              .filter(exit -> exit.node().equals(node))
              .anyMatch(
                  exit -> fact.nanos() <= exit.nanos() && exit.nanos() < thawed + DYING.toNanos());
    }
  }

  long began() {
    return began;
  }

  @SuppressWarnings("AnnotateFormatMethod") // This module does not have that annotation.
  void say(String format, Object... arguments) {
    String text = String.format(Locale.ROOT, format, arguments);
    double seconds = (System.nanoTime() - began) / 1e9;
    System.out.println(String.format(Locale.ROOT, "%9.3f  %s", seconds, text));
  }

  void add(Happened happened) {
    steps.add(happened);
  }

  List<Happened> steps() {
    return steps;
  }

  /** Notes that from this moment to its end a process served nobody, though it lived. */
  void silent(String node, long nanos) {
    silences.add(new Death(node, nanos));
  }

  List<Death> silences() {
    return silences;
  }

  void thawed(Thaw thaw, String words) {
    thaws.add(thaw);
    say("  %s thawed, %s: %s", thaw.node(), thaw.active() ? "with services" : "idle", words);
  }

  List<Thaw> thaws() {
    return thaws;
  }

  /** Notes how long after SIGSTOP a JVM was gone. */
  void killedAfter(FaultKind kind, double seconds) {
    killedAfter.computeIfAbsent(kind, k -> new ArrayList<>()).add(seconds);
  }

  Map<FaultKind, List<Double>> killedAfter() {
    return killedAfter;
  }

  /** Adds a line to the report. */
  void note(String words) {
    notes.add(words);
  }

  List<String> notes() {
    return notes;
  }

  void violated(String words) {
    violations.add(words);
    say("  VIOLATED: %s", words);
  }

  List<String> violations() {
    return violations;
  }

  /** Notes that a fault was seen in effect, and by what. */
  void shown(FaultKind kind, String proof) {
    proofs.computeIfAbsent(kind, k -> new ArrayList<>()).add(proof);
  }

  List<String> proofs(FaultKind kind) {
    return proofs.getOrDefault(kind, List.of());
  }

  /** Notes how often a node began to run on promises during a step. */
  void ranOnPromises(Schedule.Step step, long times) {
    onPromises.put(step.number(), times);
    say("  nodes ran on promises %d times", times);
  }

  long timesOnPromises(Happened happened) {
    return onPromises.getOrDefault(happened.step().number(), 0L);
  }

  double minutes() {
    return (System.nanoTime() - began) / 60e9;
  }
}
