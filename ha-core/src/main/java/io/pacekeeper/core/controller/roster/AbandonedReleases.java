package io.pacekeeper.core.controller.roster;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Takes the precedence from a version whose nodes are all down, if it keeps a service of the other
 * nodes stopped. Only the number of the version is lowered: the running nodes then add their
 * services themselves, and the higher version wins again when one of its nodes returns.
 */
public final class AbandonedReleases {
  /** Long enough for a restart, during which the older services are to stay stopped. */
  private static final long PATIENCE = Duration.ofSeconds(30).toNanos();

  /** Until when the cluster waits for the version in force, by application. */
  private final Map<String, Long> deadlines = new HashMap<>();

  private long wakeAtNanos = Long.MAX_VALUE;

  /** Returns the applications whose version is to be lowered now, as they are to be. */
  public SortedMap<String, Application> advance(
      Documents documents, ConfigDocument config, Moment now) {
    SortedMap<String, Application> lowered = new TreeMap<>();
    config
        .applications()
        .forEach(
            (name, inForce) -> {
              List<Application> running = running(documents, name);
              long highest = running.stream().mapToLong(Application::version).max().orElse(0);
              if (highest < inForce.version()
                  && running.stream()
                      .filter(one -> one.version() == highest)
                      .anyMatch(one -> hasMoreThan(one, inForce))) {
                lowered.put(
                    name,
                    new Application(
                        highest, inForce.resources(), inForce.fencing(), inForce.properties()));
                deadlines.putIfAbsent(name, now.nanos() + PATIENCE);
              }
            });
    deadlines.keySet().retainAll(lowered.keySet());
    wakeAtNanos = Long.MAX_VALUE;
    deadlines.forEach(
        (name, deadline) -> {
          if (now.nanos() - deadline < 0) {
            lowered.remove(name);
            wakeAtNanos = WakeTimes.earlier(wakeAtNanos, deadline);
          }
        });
    return lowered;
  }

  private static List<Application> running(Documents documents, String application) {
    List<Application> running = new ArrayList<>();
    for (Stored stored : documents.all(Kind.DECLARED)) {
      if (stored.document() instanceof DeclaredDocument declared
          && declared.application().equals(application)
          && !documents.isGone(stored.key().node())) {
        running.add(declared.declarations());
      }
    }
    return running;
  }

  private static boolean hasMoreThan(Application one, Application other) {
    return !other.resources().keySet().containsAll(one.resources().keySet());
  }

  public long wakeAtNanos() {
    return wakeAtNanos;
  }
}
