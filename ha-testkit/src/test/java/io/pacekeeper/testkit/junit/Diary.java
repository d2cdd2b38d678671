package io.pacekeeper.testkit.junit;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What has really happened during {@link RandomChanges}. The services and the test write it, and
 * nothing in it comes from the cluster.
 */
final class Diary {
  enum Kind {
    STARTED,
    START_FAILED,
    STOPPED,
    STOP_FAILED,
    /** A node was killed or has halted. The service is empty. */
    LOST,
    /** A lost node was started again. The service is empty. */
    RESTARTED,
    /** For people who read the diary. The service holds the text. */
    REMARK
  }

  record Line(Instant at, Kind kind, String service, String node) {
    boolean is(Kind wanted, String ofService, String onNode) {
      return kind == wanted && service.equals(ofService) && node.equals(onNode);
    }
  }

  enum Verb {
    MOVE,
    STANDBY,
    DISABLE
  }

  /** What a person has asked for. A standby has no subject, and a disable has no node. */
  static final class Wish {
    final Verb verb;
    final String subject;
    final String node;
    final String by;
    final Instant from;

    /** From when it is certainly not in force any more. */
    volatile Instant until;

    /** Who has ended it; empty if nobody has. */
    volatile String endedBy = "";

    Wish(Verb verb, String subject, String node, String by, Instant from, Instant until) {
      this.verb = verb;
      this.subject = subject;
      this.node = node;
      this.by = by;
      this.from = from;
      this.until = until;
    }

    boolean overlaps(Instant begin, Instant end) {
      return !from.isAfter(end) && !until.isBefore(begin);
    }
  }

  final List<Wish> wishes = new CopyOnWriteArrayList<>();
  private final List<Line> lines = new CopyOnWriteArrayList<>();
  private final Map<String, String> running = new ConcurrentHashMap<>();
  private final Supplier<Instant> clock;

  Diary(Supplier<Instant> clock) {
    this.clock = clock;
  }

  Instant now() {
    return clock.get();
  }

  void add(Kind kind, String service, String node) {
    lines.add(new Line(now(), kind, service, node));
    switch (kind) {
      case STARTED -> running.put(service, node);
      case STOPPED -> running.remove(service, node);
      case LOST -> running.values().removeIf(node::equals);
      case START_FAILED, STOP_FAILED, RESTARTED, REMARK -> {}
    }
  }

  void remark(String text) {
    add(Kind.REMARK, text, "");
  }

  /** Returns the node of each service that runs now. */
  Map<String, String> running() {
    return Map.copyOf(running);
  }

  /** Returns the lines that pass a test, between two times that are both included. */
  List<Line> between(Instant begin, Instant end, Predicate<Line> test) {
    return lines.stream()
        .filter(line -> !line.at().isBefore(begin) && !line.at().isAfter(end) && test.test(line))
        .toList();
  }

  Optional<Line> last(Instant end, Predicate<Line> test) {
    return between(Instant.MIN, end, test).reversed().stream().findFirst();
  }

  @Override
  public String toString() {
    return lines.stream()
        .map(line ->
            line.kind() == Kind.REMARK
                ? line.at() + " " + line.service()
                : "%s     %s %s %s".formatted(line.at(), line.kind(), line.service(), line.node()))
        .collect(Collectors.joining("\n"));
  }
}
