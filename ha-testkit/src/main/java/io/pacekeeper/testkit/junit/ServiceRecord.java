package io.pacekeeper.testkit.junit;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.runtime.Clock;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes down which service was active where and when, and what went wrong. Thread-safe. */
final class ServiceRecord {
  private static final int LAST_LINES = 40;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Clock clock;
  private final long beginning;
  private final Deque<String> lines = new ArrayDeque<>();

  /** The active runs by the name of their subject. */
  private final SetMultimap<String, RecordedActivation> byName = LinkedHashMultimap.create();

  /** The same by the id that stands for their subject. */
  private final SetMultimap<String, RecordedActivation> byId = LinkedHashMultimap.create();

  private final Map<String, String> doubles = new TreeMap<>();
  private final Deque<String> failures = new ArrayDeque<>();
  private @Nullable String note;

  /**
   * What may be active only once.
   *
   * @param name the id of a service, or the name of one of its numbered instances
   * @param replica whether this is a numbered instance that may be active beside its primary
   */
  record Subject(String name, boolean replica) {
    /** Returns the id of its service. For a replica, only its own name stands for it. */
    String id() {
      return replica ? name : InstanceName.resource(name);
    }
  }

  /** One activation of a service on a node, from its beginning until it has surely ended. */
  static final class RecordedActivation {
    private final Subject subject;
    private final String node;
    private final String since;

    private RecordedActivation(Subject subject, String node, String since) {
      this.subject = subject;
      this.node = node;
      this.since = since;
    }
  }

  ServiceRecord(Clock clock) {
    this.clock = clock;
    this.beginning = clock.now().nanos();
  }

  /** Adds a line to the history that failures show. */
  synchronized void say(String line) {
    lines.add(time() + " " + line);
    if (lines.size() > LAST_LINES) {
      lines.removeFirst();
    }
  }

  /**
   * A service begins to be active.
   *
   * @param design why it may be active on several nodes; null if it may not
   */
  synchronized RecordedActivation begin(Subject subject, String node, @Nullable String design) {
    RecordedActivation begun = new RecordedActivation(subject, node, time());
    // A deployment can give numbers to a service, which then excludes each of the numbers.
    for (RecordedActivation other :
        Iterables.concat(namedBy(subject.name()), byName.get(subject.id()))) {
      String text = describe(other, begun);
      doubles.putIfAbsent(subject.name(), design == null ? text : text + ". " + design);
    }
    byName.put(subject.name(), begun);
    byId.put(subject.id(), begun);
    return begun;
  }

  /**
   * Returns the active instances that match a name. The name of an instance matches that instance.
   * The id of a service matches the service and its numbered instances, except replicas.
   */
  private Set<RecordedActivation> namedBy(String name) {
    return Sets.union(byId.get(name), byName.get(name));
  }

  private static String describe(RecordedActivation first, RecordedActivation second) {
    return "%s was active on %s (since %s) and on %s (since %s) at the same time"
        .formatted(second.subject.name(), first.node, first.since, second.node, second.since);
  }

  /**
   * A service does on a node what only the active instance may do. That is a second activity if it
   * is not active there.
   */
  synchronized void works(String resource, String node, String hint) {
    if (!isActive(resource, node)) {
      String elsewhere =
          namedBy(resource).stream()
              .map(recorded -> ", while it was active on " + recorded.node)
              .findFirst()
              .orElse("");
      doubles.putIfAbsent(
          resource,
          "%s worked on %s at %s, but it was not started there, or its stop had returned%s. %s"
              .formatted(resource, node, time(), elsewhere, hint));
    }
  }

  synchronized boolean isActive(String resource, String node) {
    return namedBy(resource).stream().anyMatch(recorded -> recorded.node.equals(node));
  }

  /**
   * Sets a line that is added to the message of any later test failure. Replaces the previous line.
   */
  synchronized void note(String line) {
    note = line;
  }

  /**
   * Records a test failure, unless any failure is already recorded. Use it for a problem that can
   * recur many times.
   */
  synchronized void failOnce(String failure) {
    if (failures.isEmpty()) {
      fail(failure);
    }
  }

  /** It is not active any more. */
  synchronized void end(RecordedActivation recorded) {
    byName.remove(recorded.subject.name(), recorded);
    byId.remove(recorded.subject.id(), recorded);
  }

  /** Something happened that must fail the test. */
  synchronized void fail(String failure) {
    say(failure);
    failures.add(failure);
  }

  /** Returns whether something happened that must fail the test, and was not thrown yet. */
  synchronized boolean hasFailed() {
    return !failures.isEmpty();
  }

  /**
   * Fails the test if something happened that must.
   *
   * @throws AssertionError for the first failure that was not thrown yet
   */
  synchronized void throwFailure() {
    String failure = failures.poll();
    if (failure != null) {
      throw new AssertionError(withHistory(failure));
    }
  }

  /**
   * Fails the test if a service was active twice.
   *
   * @param resources the services to look at; empty for all
   */
  synchronized void throwDoubles(Collection<String> resources) {
    for (Map.Entry<String, String> found : doubles.entrySet()) {
      String name = found.getKey();
      if (resources.isEmpty()
          || resources.contains(name)
          || resources.contains(InstanceName.resource(name))) {
        throw new AssertionError(withHistory(found.getValue()));
      }
    }
  }

  /** Adds the last events to a message. */
  synchronized String withHistory(String message) {
    return message
        + (note == null ? "" : "\n" + note)
        + "\nWhat happened last:\n  "
        + String.join("\n  ", lines);
  }

  private String time() {
    long millis = (clock.now().nanos() - beginning) / NANOS_PER_MILLI;
    return String.format(Locale.ROOT, "%d.%03d s", millis / 1_000, millis % 1_000);
  }
}
