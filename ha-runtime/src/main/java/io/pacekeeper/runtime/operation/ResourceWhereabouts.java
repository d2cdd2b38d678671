package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Operation;
import io.pacekeeper.runtime.lease.Whereabouts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the resources and threads that a halt is for. It has milliseconds and runs once, so it
 * avoids what Java links at the first use: lambdas, and the + of strings.
 */
final class ResourceWhereabouts implements Whereabouts {
  private static final int MAX_NAMES = 5;
  private static final int MAX_PLACES = 3;

  private final Set<String> active;
  private final Collection<OperationCall> calls;

  /** Where the stop of a resource has failed, until its next operation. The thread has moved on. */
  private final Map<String, String> failedStops = new ConcurrentHashMap<>();

  /** Creates it from live views of what may be active, and of the calls that have not returned. */
  ResourceWhereabouts(Set<String> active, Collection<OperationCall> calls) {
    this.active = active;
    this.calls = calls;
  }

  void begins(OperationCall call) {
    failedStops.remove(call.operation().resource());
  }

  /** A stop is interrupted at its timeout, which may end its wait before the halt looks at it. */
  void beforeInterrupt(OperationCall call) {
    if (isStop(call)) {
      stopFailed(call, " timed out at ", call.place());
    }
  }

  void threw(OperationCall call, Throwable thrown) {
    if (isStop(call)) {
      stopFailed(call, " threw at ", Frames.describe(thrown));
    }
  }

  private void stopFailed(OperationCall call, String how, String frame) {
    String resource = call.operation().resource();
    failedStops.putIfAbsent(resource, place("stop", resource, how, frame));
  }

  private static boolean isStop(OperationCall call) {
    return call.operation().operation() == Operation.STOP;
  }

  @Override
  public String active() {
    List<String> all = suspects();
    String first = String.join(", ", all.subList(0, Math.min(all.size(), MAX_NAMES)));
    return all.size() <= MAX_NAMES
        ? first
        : first.concat(" and ").concat(Integer.toString(all.size() - MAX_NAMES)).concat(" more");
  }

  @Override
  public String places(@Nullable String resource) {
    List<String> all = resource == null ? suspects() : List.of(resource);
    StringJoiner places = new StringJoiner("; ");
    for (String one : all.subList(0, Math.min(all.size(), MAX_PLACES))) {
      String place = place(one);
      if (!place.isEmpty()) {
        places.add(place);
      }
    }
    return places.toString();
  }

  /** Returns what may be active: first what does not stop, then what is in another operation. */
  private List<String> suspects() {
    Set<String> stopping = new TreeSet<>(failedStops.keySet());
    Set<String> busy = new TreeSet<>();
    for (OperationCall call : calls) {
      (isStop(call) ? stopping : busy).add(call.operation().resource());
    }
    Set<String> all = new LinkedHashSet<>(stopping);
    all.addAll(busy);
    all.addAll(new TreeSet<>(active));
    return new ArrayList<>(all);
  }

  private String place(String resource) {
    // The stop of a body only waits for it.
    List<Thread> bodies = BodyThreads.of(resource);
    if (!bodies.isEmpty()) {
      return place("run", resource, " is at ", Frames.describe(bodies.getLast()));
    }
    String failed = failedStops.get(resource);
    if (failed != null) {
      return failed;
    }
    for (OperationCall call : calls) {
      if (call.operation().resource().equals(resource)) {
        return place(call.name(), resource, " is at ", call.place());
      }
    }
    return "";
  }

  private static String place(String what, String resource, String how, String frame) {
    return frame.isEmpty() ? "" : String.join("", "the ", what, " of ", resource, how, frame);
  }
}
