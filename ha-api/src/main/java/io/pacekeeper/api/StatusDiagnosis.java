package io.pacekeeper.api;

import io.pacekeeper.api.ClusterStatus.Dc;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.internal.FailureBan;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.api.status.Warning.Kind;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Picks the most important cause of an unhealthy status, with its remedy. Causes that keep work
 * from running come before those that only reduce redundancy or need a cleanup. {@link #find} lists
 * the causes in that order.
 */
record StatusDiagnosis(ClusterStatus status) {
  private static final String LOOK = "See pk history, and the logs of the nodes";

  Diagnosis find() {
    Set<String> idle = StatusHealth.idle(status);
    Set<String> down =
        status.instances().stream()
            .filter(count -> isDown(count, idle))
            .map(InstanceCount::resource)
            .collect(Collectors.toSet());
    Predicate<Warning> holdsBack = StatusDiagnosis::holdsBack;
    return withoutDc()
        .or(() -> nodes(Membership.UNCLEAN).findFirst().map(this::lost))
        .or(() -> warning(one -> one.kind() == Kind.LEASE || one.kind() == Kind.BLOCKED))
        .or(() -> warning(holdsBack.and(one -> one.heldBack().stream().anyMatch(down::contains))))
        .or(() -> missing(count -> isDown(count, idle)))
        .or(() -> warning(holdsBack))
        .or(() -> missing(count -> !idle.contains(count.resource())))
        .or(() -> LeavingNode.of(status).stream().findFirst().map(LeavingNode::diagnosis))
        .or(() -> missing(count -> true))
        .or(() -> warning(one -> one.kind() == Kind.NO_STANDBY))
        .or(() -> warning(one -> one.kind() == Kind.FENCING || one.kind() == Kind.RESOURCE))
        .or(() -> nodes(Membership.OFFLINE).findFirst().map(this::offline))
        .or(() ->
            status.failures().stream()
                .max(Comparator.comparing(FailedOperation::at))
                .map(this::failed))
        .or(() -> warning(one -> one.kind() != Kind.ROLLOUT))
        .orElseGet(() ->
            sentences(
                status.problems().get(0),
                "If that lasts, see pk history, and the logs of the nodes"));
  }

  /** Returns whether a warning explains missing instances better than their count does. */
  static boolean holdsBack(Warning warning) {
    // The cause of a count also has the nodes whose capacity would be enough.
    return !warning.heldBack().isEmpty() && warning.kind() != Kind.CAPACITY;
  }

  /** Returns whether no instance is active, and a missing instance is not on its way. */
  private static boolean isDown(InstanceCount count, Set<String> idle) {
    return count.active() == 0
        && count.missing() > count.changing()
        && !idle.contains(count.resource());
  }

  /** Returns what keeps a cluster from having a DC, such as a restore, without the remedy. */
  static Optional<String> obstacle(ClusterStatus status) {
    return status.warningDetails().stream()
        .filter(one -> one.kind() == Kind.STORE)
        .findFirst()
        .map(Warning::cause);
  }

  private Optional<Diagnosis> withoutDc() {
    Dc dc = status.dc();
    if (dc != null && dc.member()) {
      return Optional.empty();
    }
    return warning(one -> one.kind() == Kind.ELECTION)
        .or(() -> warning(one -> one.kind() == Kind.STORE))
        .or(this::withoutNodes)
        .or(() -> nodes(Membership.UNCLEAN).findFirst().map(this::lost))
        .or(() ->
            Optional.of(
                new Diagnosis(
                    "No node decides yet where services run",
                    null,
                    "If that lasts longer than a lease, see the logs of the nodes")));
  }

  private Optional<Diagnosis> withoutNodes() {
    if (Stream.concat(nodes(Membership.ONLINE), nodes(Membership.PENDING)).findAny().isPresent()) {
      return Optional.empty();
    }
    List<NodeStatus> unclean = nodes(Membership.UNCLEAN).toList();
    Instant since =
        status.nodes().stream()
            .map(node -> node.details().awaySince())
            .filter(Objects::nonNull)
            .max(Comparator.naturalOrder())
            .orElse(null);
    Optional<NodeStatus> waiting =
        status.nodes().stream().filter(node -> node.details().waitsFor() != null).findFirst();
    if (waiting.isPresent()) {
      return waiting.map(node -> offline(node, "--all"));
    } else if (status.warnings().stream().anyMatch(StoredText::awaitsSetup)) {
      return Optional.of(
          new Diagnosis(
              "The nodes wait for the cluster to be set up", null, "Run pk cluster setup"));
    }
    return Optional.of(
        unclean.isEmpty()
            ? new Diagnosis(
                since == null ? "No node is running" : "No node has been running",
                since,
                "Start the JVMs of the nodes")
            : new Diagnosis(
                "No node has reached the store",
                since,
                "Check that the JVMs of the nodes run, and that they can reach " + status.stack()));
  }

  private Diagnosis lost(NodeStatus node) {
    Predicate<Warning> ofNode = one -> one.kind() == Kind.FENCING && node.name().equals(one.node());
    return warning(ofNode.and(one -> !one.heldBack().isEmpty()))
        .or(() -> warning(ofNode))
        .orElseGet(() ->
            new Diagnosis(
                node.name() + " has not reached the store",
                node.details().awaySince(),
                "Check its JVM and its connection to %s; its services move when its lease has ended"
                    .formatted(status.stack())));
  }

  private Diagnosis offline(NodeStatus node) {
    return warning(one -> one.kind() == Kind.MEMBERSHIP && node.name().equals(one.node()))
        .filter(any -> node.details().waitsFor() == null)
        .orElseGet(() -> offline(node, node.name()));
  }

  private Diagnosis offline(NodeStatus node, String toStart) {
    String name = node.name();
    String waitsFor = node.details().waitsFor();
    if (waitsFor != null) {
      return new Diagnosis(
          "The JVM of %s runs, but %s".formatted(name, waitsFor),
          null,
          StoredText.isKeptOut(waitsFor)
              ? "Run pk cluster start " + toStart
              : "See the log of " + name);
    }
    Instant since = node.details().awaySince();
    return new Diagnosis(
        name + (since == null ? " is offline" : " has been offline"),
        since,
        "Check that its JVM runs and reaches %s or, if it is gone for good, run pk cluster node delete %s"
            .formatted(status.stack(), name));
  }

  private Optional<Diagnosis> missing(Predicate<InstanceCount> wanted) {
    // With on-fail=standby, a failure also keeps other resources from a node.
    Set<String> failed =
        status.failures().stream().map(StatusDiagnosis::resource).collect(Collectors.toSet());
    return status.instances().stream()
        .filter(count -> count.missing() > count.changing())
        .filter(wanted)
        .min(
            Comparator.<InstanceCount, Boolean>comparing(count -> count.cause() == null)
                .thenComparing(count -> !failed.contains(count.resource())))
        .map(this::missing);
  }

  private Diagnosis missing(InstanceCount count) {
    String id = count.resource();
    String state = count.promoted() ? "promoted" : "active";
    String cause =
        count.active() == 0
            ? id + " is not " + state
            : "%s has %s of %s instances %s".formatted(id, count.active(), count.wanted(), state);
    String remedy = Objects.requireNonNullElse(count.remedy(), LOOK);
    return new Diagnosis(
        Objects.requireNonNullElse(count.cause(), cause), null, capitalized(remedy));
  }

  private Diagnosis failed(FailedOperation one) {
    boolean over =
        !status.maintenanceMode()
            && status.instances().stream().allMatch(count -> count.missing() == 0)
            && status.resources().stream()
                .filter(resource -> resource.id().equals(one.resource()))
                .flatMap(resource -> resource.active().stream())
                .anyMatch(active -> active.since() != null && !active.since().isBefore(one.at()));
    return new Diagnosis(
        (over ? "Everything runs again; earlier, %s failed on %s: %s" : "%s has failed on %s: %s")
            .formatted(
                StoredText.namesOperation(one.operation(), one.reason())
                    ? one.resource() + "'s " + one.operation().name().toLowerCase(Locale.ROOT)
                    : one.resource(),
                one.node(),
                UserText.clause(one.reason())),
        null,
        FailureBan.follows(one.reason(), one.failcount())
            ? "Correct the cause; the ban from %s ends five minutes after the failure, or when you run %s"
                .formatted(one.node(), one.clearedBy())
            : "Correct the cause, and run " + one.clearedBy());
  }

  private static String resource(FailedOperation failure) {
    return failure.resource().split(":", 2)[0];
  }

  private Optional<Diagnosis> warning(Predicate<Warning> wanted) {
    return status.warningDetails().stream()
        .filter(wanted)
        .findFirst()
        .map(one -> sentences(one.cause(), Objects.requireNonNullElse(one.remedy(), LOOK)));
  }

  private static Diagnosis sentences(String cause, String remedy) {
    // Names keep their case.
    return new Diagnosis(
        StoredText.beginsPlainly(cause) ? capitalized(cause) : cause, null, capitalized(remedy));
  }

  private static String capitalized(String text) {
    return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }

  private Stream<NodeStatus> nodes(Membership membership) {
    return status.nodes().stream().filter(node -> node.membership() == membership);
  }
}
