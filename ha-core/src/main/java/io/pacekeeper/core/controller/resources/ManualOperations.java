package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What administrators can do with the resources of a node, besides the orders of the DC: clean up
 * failures, monitor, trigger and stop. None of it starts a resource, so it can never make one
 * active twice. A resource counts as possibly active until a stop has succeeded.
 */
final class ManualOperations {
  /** The timeout of a monitor for resources that define none. */
  static final Duration MONITOR_TIMEOUT = Duration.ofSeconds(20);

  /** How many resources an answer names. */
  private static final int MAX_NAMED = 10;

  /** The result of a request. */
  record Result(boolean done, String text) {}

  private final LocalResources services;
  private final SortedMap<String, Result> results = new TreeMap<>();

  /** The requests for which some instances have no result yet. */
  private final Map<String, Gathering> gatherings = new HashMap<>();

  private record Gathering(int expected, List<Result> results) {}

  ManualOperations(LocalResources services) {
    this.services = services;
  }

  boolean hasResults() {
    return !results.isEmpty();
  }

  /** Returns the results of finished operations, by request, and forgets them. */
  SortedMap<String, Result> takeResults() {
    SortedMap<String, Result> taken = new TreeMap<>(results);
    results.clear();
    return taken;
  }

  /**
   * Forgets the failures and the release of one resource, or of all. Resources that could not be
   * stopped may be stopped again, and count as possibly active until that succeeds.
   *
   * @param named whether it is a cleanup of this very resource, which alone drops open due times
   */
  Result cleanup(@Nullable String resource, boolean named) {
    if (services.isHalting()) {
      return new Result(
          false, "a stop has failed, and the JVM is about to be halted: wait for that");
    }
    List<String> forgotten = new ArrayList<>();
    List<String> again = new ArrayList<>();
    List<String> released = new ArrayList<>();
    List<String> hanging = new ArrayList<>();
    List<String> unlocked = new ArrayList<>();
    List<String> open = new ArrayList<>();
    for (LocalResource service : selected(resource)) {
      boolean blocked = service.phase() == Phase.BLOCKED;
      if (blocked && service.call() != null) {
        hanging.add(service.id);
        continue;
      }
      if (blocked) {
        again.add(service.id);
        service.unblock();
        String stopReason = service.orders.stopReason();
        String wanted = stopReason != null ? stopReason : service.orders.demoteReason();
        if (wanted != null) {
          // The report will show this as under way, so no order would start it.
          services.stopByHand(service, wanted);
        }
      }
      if (!service.failures.isClean()) {
        forgotten.add(service.id + " " + count(service.failures.count()));
      }
      service.failures.cleanUp();
      long times = services.jobs().openTimes(service);
      if (times > 0) {
        open.add("%s open due time%s of %s".formatted(times, times == 1 ? "" : "s", service.id));
      }
      if (services.jobs().cleanUp(service, named)) {
        forgotten.add("the runs of " + service.id);
      }
      if (!service.isPossiblyActive()) {
        service.probes.requestProbe();
      }
      if (service.unlock()) {
        unlocked.add(service.id);
        services.changed();
      }
      if (services.forgetRelease(service)) {
        released.add(service.id);
      }
    }
    if (!forgotten.isEmpty() || !again.isEmpty() || !released.isEmpty()) {
      services.changed();
    }
    StringBuilder text = new StringBuilder();
    if (forgotten.isEmpty()) {
      text.append("there was no failure to forget");
    } else {
      text.append("forgot the failures of ").append(list(forgotten));
    }
    if (!open.isEmpty()) {
      text.append(named ? "; dropped " : "; kept ").append(list(open));
    }
    if (!released.isEmpty()) {
      text.append("; the node may run again what it had released: ").append(list(released));
    }
    if (!again.isEmpty()) {
      text.append("; the cluster may try again to stop ").append(list(again));
    }
    if (!unlocked.isEmpty()) {
      text.append("; ended the shutdown lock of ").append(list(unlocked));
    }
    if (!hanging.isEmpty()) {
      text.append("; an operation has not returned yet of ")
          .append(list(hanging))
          .append(", which stays blocked until it has");
    }
    return new Result(hanging.isEmpty(), text.toString());
  }

  /** Cleans up a resource by name, unless it has more open due times than its caller has seen. */
  Result cleanupDroppingAtMost(String resource, long seen) {
    long open = selected(resource).stream().mapToLong(services.jobs()::openTimes).sum();
    return open <= seen
        ? cleanup(resource, /* named= */ true)
        : new Result(
            false,
            "nothing was dropped, because the open due times of %s have grown from %s to %s"
                .formatted(resource, seen, open));
  }

  private static String count(int failcount) {
    return failcount >= Score.INFINITY ? "(banned)" : "(" + failcount + ")";
  }

  /** Forgets the failures, and monitors active resources now. */
  Result refresh(@Nullable String resource, Moment now) {
    Result forgotten = cleanup(resource, false);
    TreeSet<String> active = new TreeSet<>();
    for (LocalResource service : selected(resource)) {
      if (service.phase() == Phase.STARTED) {
        active.add(service.id);
      }
    }
    services.runNow(active, now);
    String monitored =
        active.isEmpty()
            ? "; there is no active resource to monitor"
            : "; monitors now " + list(List.copyOf(active));
    return new Result(forgotten.done(), forgotten.text() + monitored);
  }

  /**
   * Monitors or stops a resource that is active on this node, with all its instances here.
   *
   * @return what came of it, or null if that will be a result later
   */
  @Nullable Result run(
      String request,
      String operation,
      String resource,
      String by,
      Moment now,
      LocalResources.Conditions given) {
    List<LocalResource> active =
        selected(resource).stream()
            .filter(one -> one.phase() != Phase.STOPPED || one.call() != null)
            .toList();
    if (active.isEmpty()) {
      return new Result(operation.equals("monitor"), resource + " is not active here");
    }
    gatherings.put(request, new Gathering(active.size(), new ArrayList<>()));
    for (LocalResource service : active) {
      Result result = runOne(request, operation, service, by, now, given);
      if (result != null) {
        gather(request, result);
      }
    }
    return results.remove(request);
  }

  private @Nullable Result runOne(
      String request,
      String operation,
      LocalResource service,
      String by,
      Moment now,
      LocalResources.Conditions given) {
    String resource = service.id;
    if (service.orders.asked() != null || service.isChanging()) {
      return new Result(
          false, "an operation of " + resource + " is running; try again when it is done");
    }
    if (service.phase() == Phase.BLOCKED) {
      return new Result(
          false,
          "a stop of " + resource + " has failed, and nothing more is done before a cleanup");
    }
    Callback open = Callback.RunOpen.of(operation);
    if (open != null) {
      return monitor(request, service, open, now, given);
    }
    return switch (operation) {
      case "monitor" -> monitor(request, service, null, now, given);
      case "trigger" -> monitor(request, service, new Callback.Trigger(), now, given);
      case "stop" -> {
        service.orders.ask(request, Operation.STOP);
        services.stopByHand(service, "asked for by " + by);
        yield null;
      }
      default ->
          new Result(false, "only monitor and stop can be run by hand, not '" + operation + "'");
    };
  }

  private @Nullable Result monitor(
      String request,
      LocalResource service,
      @Nullable Callback instead,
      Moment now,
      LocalResources.Conditions given) {
    if (service.call() != null || service.isToEnd()) {
      return new Result(
          false, "an operation of " + service.id + " is running; try again when it is done");
    }
    if (!given.mayBegin()) {
      return new Result(
          false,
          "the node cannot start an operation now: it is cut off, or its lease is about to end");
    }
    List<MonitorDefinition> defined = given.definition(service).monitors();
    service.orders.ask(request, Operation.MONITOR);
    services.monitorByHand(
        service,
        instead,
        instead != null || defined.isEmpty() ? MONITOR_TIMEOUT : defined.get(0).timeout(),
        now,
        given);
    return null;
  }

  /** An operation has ended; if an administrator asked for it, this is its result. */
  void ended(LocalResource service, Operation operation, @Nullable String failure, long nanos) {
    ended(service, operation, null, failure, nanos);
  }

  void ended(
      LocalResource service,
      Operation operation,
      @Nullable Callback callback,
      @Nullable String failure,
      long nanos) {
    ResourceOrders.Asked asked = service.orders.answer(operation, failure != null);
    if (asked == null) {
      return;
    }
    gather(
        asked.request(),
        new Result(
            failure == null,
            callback == null
                ? resultOf(operation, service.id, failure, nanos)
                : resultOf(callback, service.id, failure)));
  }

  private static String resultOf(
      Operation operation, String id, @Nullable String failure, long nanos) {
    String what = operation.name().toLowerCase(Locale.ROOT) + " of " + id;
    String after = " after " + Duration.ofNanos(nanos).toMillis() + " ms";
    return failure == null
        ? what + " succeeded" + after
        : what + " failed" + after + ": " + failure;
  }

  /** Such a call only asks for runs, so its success says nothing of theirs. */
  private static String resultOf(Callback call, String id, @Nullable String failure) {
    if (failure != null) {
      return "the request to run " + id + " failed: " + failure;
    }
    return call instanceof Callback.RunOpen open
        ? "the " + open.runsOf(id) + " will follow: see pk job history " + id
        : "a run of " + id + " has begun";
  }

  private void gather(String request, Result result) {
    Gathering gathering = gatherings.get(request);
    if (gathering == null) {
      return;
    }
    List<Result> all = gathering.results();
    all.add(result);
    if (all.size() == gathering.expected()) {
      gatherings.remove(request);
      all.sort(Comparator.comparing(Result::done));
      results.put(
          request, new Result(all.get(0).done(), list(all.stream().map(Result::text).toList())));
    }
  }

  /** Forgets the requests for which nobody waits any more. */
  void retain(Set<String> requests) {
    gatherings.keySet().retainAll(requests);
  }

  private Collection<LocalResource> selected(@Nullable String resource) {
    return services.all().stream()
        .filter(one -> resource == null || one.resource.equals(resource) || one.id.equals(resource))
        .toList();
  }

  /** Returns the first names, and how many more there are. */
  static String list(List<String> names) {
    int more = names.size() - MAX_NAMED;
    String named = String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)));
    return more > 0 ? named + " and " + more + " more" : named;
  }
}
