package io.pacekeeper.api;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Change;
import io.pacekeeper.api.ClusterStatus.Claim;
import io.pacekeeper.api.ClusterStatus.Color;
import io.pacekeeper.api.ClusterStatus.Coverage;
import io.pacekeeper.api.ClusterStatus.Dc;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.ClusterStatus.FencingEvent;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.ClusterStatus.NodeHealth;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.internal.FailureBan;
import io.pacekeeper.api.internal.StoredText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Formats the status of a cluster as text. */
final class StatusText {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss zzz", Locale.ROOT);

  private static final int INCARNATION_LENGTH = 8;

  /** The most fencings in the text; the status itself has all of them. */
  private static final int MAX_FENCED = 5;

  /** With more numbered instances, a resource is summed up, and shows only so many details. */
  private static final int MAX_INSTANCES = 12;

  /** The most nodes that such a sum names. */
  private static final int MAX_OWNERS = 5;

  private final ClusterStatus status;
  private final DateTimeFormatter time;
  private final StringBuilder text = new StringBuilder();
  private final int nameWidth;
  private final int stateWidth;
  private final int idWidth;
  private final boolean versionsDiffer;

  StatusText(ClusterStatus status, ZoneId zone) {
    this.status = status;
    this.time = TIME.withZone(zone);
    this.nameWidth = width(status.nodes(), NodeStatus::name);
    this.stateWidth = width(status.nodes(), StatusText::state);
    this.idWidth = width(status.resources(), ResourceStatus::id);
    this.versionsDiffer =
        status.nodes().stream().map(NodeStatus::version).filter(Objects::nonNull).distinct().count()
            > 1;
  }

  String text() {
    addSummary();
    section("Node List", status.nodes(), this::node);
    section(
        "Node Capacity",
        status.nodes().stream().filter(node -> !node.details().capacity().isEmpty()).toList(),
        this::capacity);
    section("Full List of Resources", resources(), line -> line);
    section(
        "Dropped Resources",
        List.copyOf(status.droppedClaims().entrySet()),
        one -> one.getKey() + claims(": disabled by", one.getValue()));
    section("Failed Resource Actions", failures(), line -> line);
    section("Fencing History", newest(status.fencing()), fenced -> fenced);
    section("Warnings", status.warnings(), warning -> warning);
    return text.toString();
  }

  private void addSummary() {
    text.append("Cluster Summary:\n");
    item("Stack: " + status.stack());
    Dc dc = status.dc();
    boolean quorum = dc != null && dc.member() && hasQuorum(status);
    item("Current DC: " + dc(dc) + (quorum ? " - partition with quorum" : ""));
    item("Last updated: " + time(status.lastUpdated()));
    Change change = status.lastChange();
    if (change != null) {
      item(
          "Last change:  "
              + time(change.at())
              + " by "
              + change.by()
              + " via "
              + change.via()
              + (change.node() == null ? "" : " on " + change.node()));
    }
    item(count(status.nodes().size(), "node") + " configured");
    item(count(status.resourcesConfigured(), "resource") + " configured");
    text.append(HealthText.of(StatusHealth.of(status)));
    if (status.maintenanceMode()) {
      text.append("\n  *** The cluster is in maintenance: no resource is started or stopped")
          .append(claims("; wanted by", status.maintenanceClaims()))
          .append(" ***\n");
    }
    if (status.stopAllResources()) {
      text.append("\n  *** Every resource is stopped: stop-all-resources is on ***\n");
    }
  }

  /** Returns whether the store is one whose servers vote. */
  static boolean hasQuorum(ClusterStatus status) {
    return status.stack().equals("ZooKeeper");
  }

  private static String dc(@Nullable Dc dc) {
    if (dc == null) {
      return "NONE";
    }
    String version = dc.version() == null ? "" : "version " + dc.version() + ", ";
    return dc.node()
        + " ("
        + version
        + "term "
        + dc.term()
        + (dc.member() ? ")" : "), which is not a member any more");
  }

  String time(Instant instant) {
    return time.format(instant);
  }

  static String count(int number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  private <T> void section(String title, List<T> items, Function<T, String> line) {
    if (items.isEmpty()) {
      return;
    }
    text.append('\n').append(title).append(":\n");
    for (T item : items) {
      item(line.apply(item));
    }
  }

  private void item(String line) {
    text.append("  * ").append(line).append('\n');
  }

  private String node(NodeStatus node) {
    String line = padded(node.name(), nameWidth) + "  ";
    NodeDetails details = node.details();
    NodeHealth health = details.health();
    String notes =
        (health == null || health.causes().isEmpty()
                ? ""
                : ", " + String.join(", ", health.causes()))
            + (details.enabled() || StoredText.DISABLED.equals(details.waitsFor())
                ? ""
                : node.membership() == Membership.OFFLINE
                    ? ", disabled"
                    : ", does not join by itself");
    String state =
        state(
            node,
            claims(" by", details.standbyClaims()),
            claims(" by", details.maintenanceClaims()));
    if (node.host() == null) {
      Instant since = details.awaySince();
      return line + state + notes + (since == null ? "" : ", away since " + time(since));
    }
    line += padded(state, stateWidth) + "  " + node.host() + " pid " + node.pid();
    if (versionsDiffer && node.version() != null) {
      line += ", version " + node.version();
    }
    if (details.waitsFor() != null) {
      return line + ", " + details.waitsFor() + notes;
    }
    return line
        + guard(details)
        + witnesses(details)
        + ", incarnation "
        + shortened(node.incarnation())
        + notes;
  }

  private String capacity(NodeStatus node) {
    List<String> words = new ArrayList<>();
    node.details()
        .capacity()
        .forEach((name, amount) ->
            words.add("%s %s of %s taken".formatted(name, amount.taken(), amount.total())));
    return padded(node.name(), nameWidth) + "  " + String.join(", ", words);
  }

  private static String guard(NodeDetails details) {
    Boolean guarded = details.guarded();
    if (guarded == null) {
      return "";
    }
    if (NodeDetails.COMPANION_STARTING.equals(details.unguarded())) {
      return ", companion starting";
    }
    Coverage coverage = details.coverage();
    // A slower failover that the team has chosen needs no capitals.
    boolean harmless =
        coverage != null
            && StoredText.isUnguardedByChoice(details.unguarded())
            && coverage.pauseCovered()
            && coverage.crashFailoverMillis() != null;
    String not = harmless ? ", not guarded (" : ", NOT guarded (";
    return (guarded ? ", guarded" : not + details.unguarded() + ")")
        + (coverage == null ? "" : pause(coverage) + crash(coverage));
  }

  private static String pause(Coverage coverage) {
    return coverage.pauseCovered()
        ? ", pause covered"
        : ", pause NOT covered (" + coverage.uncovered() + ")";
  }

  private static String crash(Coverage coverage) {
    Long millis = coverage.crashFailoverMillis();
    if (millis == null) {
      return ", crash fails over when confirmed";
    }
    return millis == 0
        ? ", crash fails over at once"
        : ", crash fails over within " + Durations.format(Duration.ofMillis(millis));
  }

  private static String witnesses(NodeDetails details) {
    List<String> witnesses = details.witnesses();
    if (witnesses == null) {
      return "";
    }
    return witnesses.isEmpty() ? ", NO witnesses" : ", witnessed by " + String.join(" ", witnesses);
  }

  /** Returns the claims as text; empty if there are none. */
  private String claims(String what, List<Claim> claims) {
    List<String> words = new ArrayList<>();
    for (Claim claim : claims) {
      Instant until = claim.until();
      words.add(
          claim.owner()
              + (claim.reason().isEmpty() ? "" : " (" + claim.reason() + ")")
              + (until == null ? "" : " until " + time(until)));
    }
    return words.isEmpty() ? "" : what + " " + String.join(" and ", words);
  }

  private static String padded(String word, int width) {
    return word + " ".repeat(Math.max(0, width - word.length()));
  }

  private static <T> int width(List<T> all, Function<T, String> words) {
    return all.stream().mapToInt(one -> words.apply(one).length()).max().orElse(0);
  }

  static String state(NodeStatus node) {
    return state(node, "", "");
  }

  /** Returns the state of a node, with these words after its standby and its maintenance. */
  private static String state(NodeStatus node, String standby, String maintenance) {
    List<String> words = new ArrayList<>();
    words.add(word(node.membership()));
    if (node.leaving() && node.membership() != Membership.OFFLINE) {
      words.add("leaving");
    }
    if (node.standby()) {
      words.add("standby" + standby);
    }
    if (node.standbyBy() != null) {
      words.add("standby (on-fail of " + node.standbyBy() + ")");
    }
    if (node.maintenance()) {
      words.add("maintenance" + maintenance);
    }
    NodeHealth health = node.details().health();
    if (health != null && health.color() != Color.GREEN) {
      words.add("health is " + health.color());
    }
    return String.join(", ", words);
  }

  static String word(Membership membership) {
    return switch (membership) {
      case ONLINE -> "online";
      case PENDING -> "pending";
      case UNCLEAN -> "UNCLEAN";
      case OFFLINE -> "OFFLINE";
    };
  }

  private List<String> resources() {
    List<String> lines = new ArrayList<>();
    byResource(status.resources(), ResourceStatus::id)
        .forEach((id, all) -> {
          List<ResourceStatus> listed = all;
          if (all.size() > MAX_INSTANCES) {
            lines.add(padded(id, idWidth) + "  " + sum(all));
            listed = all.stream().filter(one -> !isStarted(one)).toList();
          }
          addSome(lines, listed, this::resource, "pk resource status " + id);
        });
    return lines;
  }

  private List<String> failures() {
    List<String> lines = new ArrayList<>();
    byResource(status.failures(), FailedOperation::resource)
        .forEach((id, all) -> {
          if (all.get(0).resource().equals(id)) {
            all.forEach(one -> lines.add(failure(one)));
          } else {
            addSome(lines, all, this::failure, "pk status --json");
          }
        });
    return lines;
  }

  private static <T> Map<String, List<T>> byResource(List<T> items, Function<T, String> name) {
    Map<String, List<T>> all = new LinkedHashMap<>();
    for (T item : items) {
      all.computeIfAbsent(name.apply(item).split(":", 2)[0], id -> new ArrayList<>()).add(item);
    }
    return all;
  }

  private static <T> void addSome(
      List<String> lines, List<T> items, Function<T, String> line, String command) {
    items.stream().limit(MAX_INSTANCES).map(line).forEach(lines::add);
    if (items.size() > MAX_INSTANCES) {
      lines.add((items.size() - MAX_INSTANCES) + " more: see " + command);
    }
  }

  private static boolean isStarted(ResourceStatus instance) {
    List<Activity> shown = shown(instance);
    return shown.size() == 1 && shown.get(0).confirmed() && shown.get(0).phase() == Phase.STARTED;
  }

  /** Sums up numbered instances: {@code 64 of 64 started: 32 on node1, 32 on node2}. */
  private String sum(List<ResourceStatus> all) {
    List<Activity> started =
        all.stream().filter(StatusText::isStarted).map(one -> shown(one).get(0)).toList();
    Map<String, Integer> shares = new TreeMap<>();
    started.forEach(place -> shares.merge(place.node(), 1, Integer::sum));
    List<String> words = new ArrayList<>();
    if (shares.size() > MAX_OWNERS) {
      int least = Collections.min(shares.values());
      int most = Collections.max(shares.values());
      words.add(
          (least == most ? "" : least + " to ") + most + " on each of " + shares.size() + " nodes");
    } else {
      shares.forEach((node, share) -> words.add(share + " on " + node));
    }
    long promoted = started.stream().filter(place -> place.role() == Role.PROMOTED).count();
    if (promoted > 0) {
      words.add(promoted + " promoted");
    }
    // While a node has not reported, the resource itself is listed, too.
    long instances = all.stream().filter(one -> one.id().contains(":")).count();
    String sum =
        started.size()
            + " of "
            + instances
            + " started"
            + (words.isEmpty() ? "" : ": " + String.join(", ", words));
    return withNotes(sum, all.get(0)) + claims(all.get(0));
  }

  private String resource(ResourceStatus resource) {
    String line = padded(resource.id(), idWidth) + "  " + state(resource);
    List<Activity> shown = shown(resource);
    if (shown.size() == 1) {
      Activity only = shown.get(0);
      Instant since = only.since();
      // The time is that of the start, not that of a stop or a failure.
      boolean started = only.phase() == Phase.STARTED;
      line += since == null ? "" : (started ? " since " : ", active since ") + time(since);
      line += only.fencingToken() == 0 ? "" : ", token " + only.fencingToken();
    }
    return line + claims(resource);
  }

  private String claims(ResourceStatus resource) {
    return claims(", stopped by", resource.stoppedClaims())
        + claims(", maintenance by", resource.maintenanceClaims());
  }

  /**
   * Returns the nodes to show. Uncertain ones are left out if the resource is confirmed on another,
   * unless it has roles or no token: an instance of a clone says nothing of the others.
   */
  private static List<Activity> shown(ResourceStatus resource) {
    boolean known =
        resource.active().stream()
            .anyMatch(
                one -> one.confirmed() && one.role() == Role.STARTED && one.fencingToken() != 0);
    return known
        ? resource.active().stream()
            .filter(activity -> activity.confirmed() || activity.phase() != Phase.UNKNOWN)
            .toList()
        : resource.active();
  }

  static String state(ResourceStatus resource) {
    List<String> places = new ArrayList<>();
    for (Activity activity : shown(resource)) {
      places.add(place(activity));
    }
    return withNotes(places.isEmpty() ? "Stopped" : String.join(", ", places), resource);
  }

  private static String withNotes(String state, ResourceStatus resource) {
    List<String> notes = new ArrayList<>();
    if (resource.application() == null) {
      notes.add("orphaned");
    }
    if (resource.targetRole() == TargetRole.STOPPED) {
      notes.add("disabled");
    }
    if (!resource.managed()) {
      notes.add("unmanaged");
    }
    if (resource.idleBecause() != null) {
      notes.add(resource.idleBecause());
    }
    return notes.isEmpty() ? state : state + " (" + String.join(", ", notes) + ")";
  }

  private static String place(Activity activity) {
    String word =
        switch (activity.phase()) {
          case STARTING -> "Starting";
          case STARTED ->
              switch (activity.role()) {
                case STARTED -> "Started";
                case UNPROMOTED -> "Unpromoted";
                case PROMOTED -> "Promoted";
              };
          case STOPPING -> "Stopping";
          case FAILED, BLOCKED -> "FAILED";
          case UNKNOWN -> "UNKNOWN";
        };
    String place = word + " " + activity.node();
    if (activity.phase() == Phase.BLOCKED) {
      place += " (blocked)";
    } else if (activity.unmonitoredPrimary()) {
      place += " (not monitored)";
    }
    return activity.confirmed() || activity.phase() == Phase.UNKNOWN ? place : place + " (UNCLEAN)";
  }

  private String failure(FailedOperation failure) {
    boolean banned = FailureBan.follows(failure.reason(), failure.failcount());
    return failure.resource()
        + " "
        + failure.operation().name().toLowerCase(Locale.ROOT)
        + " on "
        + failure.node()
        + ": "
        + failure.reason()
        + (banned ? "" : ", failcount " + Score.format(failure.failcount()))
        + ", at "
        + time(failure.at())
        + (banned ? "; banned there until " + time(failure.at().plus(FailureBan.LENGTH)) : "");
  }

  /** Returns the beginning of an incarnation, which is enough to recognise it. */
  private static String shortened(@Nullable String incarnation) {
    String whole = String.valueOf(incarnation);
    return whole.substring(0, Math.min(INCARNATION_LENGTH, whole.length()));
  }

  /** Returns the newest fencings as text, and the number of the others. */
  private List<String> newest(List<FencingEvent> events) {
    List<String> lines = new ArrayList<>();
    events.stream().limit(MAX_FENCED).forEach(event -> lines.add(fencing(event)));
    int more = events.size() - MAX_FENCED;
    if (more > 0) {
      lines.add(more + " more: see pk fence history");
    }
    return lines;
  }

  private String fencing(FencingEvent event) {
    boolean lease = event.means().equals("lease");
    return event.node()
        + (lease ? " lost its lease at " : " was confirmed dead at ")
        + time(event.at())
        + (lease ? ": revoked by " : ": " + event.means() + ", by ")
        + event.by()
        + ", incarnation "
        + shortened(event.incarnation());
  }
}
