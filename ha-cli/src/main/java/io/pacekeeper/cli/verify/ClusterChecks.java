package io.pacekeeper.cli.verify;

import static io.pacekeeper.api.Durations.format;
import static io.pacekeeper.cli.verify.Finding.manual;
import static io.pacekeeper.cli.verify.Finding.ok;
import static io.pacekeeper.cli.verify.Finding.problem;
import static io.pacekeeper.cli.verify.Finding.unchecked;
import static io.pacekeeper.core.controller.LeaseOptions.STOPS_AT_ONCE;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.internal.UnreliableAgents;
import io.pacekeeper.core.cib.NodeReferences;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.fencing.DeviceCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The checks that need only the cluster's documents, and so hold for any store. */
final class ClusterChecks {
  /** The items of the checklist that no document shows. */
  private static final List<Finding> NOT_STORED =
      List.of(
          manual(
              "supervisor",
              "pk cannot see what starts the JVMs",
              "have each JVM restarted, and wait longer than close() may take after SIGTERM: 240s"
                  + " is enough by default"),
          manual(
              "jvm",
              "pk cannot see the pauses and files of a JVM",
              "keep pauses for garbage collection well below half the lease, and replace jars by"
                  + " renaming"),
          manual(
              "code",
              "pk cannot see the code of services",
              "let each stop wait for its threads, compare the fencing token where a late write"
                  + " does harm, and test a failover"),
          manual(
              "clocks",
              "pk cannot see how fast the clocks of the hosts run",
              "keep their speeds within 10% of each other"),
          manual(
              "operation",
              "pk cannot see alerts, backups, drills, and who uses which credentials",
              "give people roles, monitor the cluster, run pk cluster backup, and try the loss of a JVM, a host and"
                  + " a server of the store"));

  private static final Finding OF_A_JOB =
      manual(
          "jobs",
          "pk cannot see whether a job sets its timeout and zone",
          "give each job a timeout, or a run that hangs blocks all later ones, and give each cron expression a zone");

  /** A definition does not show whether its interval was written with a unit. */
  private static final int RARE_MONITOR_SECONDS = 500;

  private final ClusterView view;
  private final List<Member> members;
  private final Map<String, Long> stopsByNode = new HashMap<>();
  private final @Nullable FencingSetup fencing;

  ClusterChecks(ClusterView view) {
    this.view = view;
    this.members = Member.of(view);
    this.fencing =
        view.stored().stream()
            .filter(stored -> stored.key().equals(DocumentKey.CONFIG))
            .findAny()
            .map(stored -> stored.as(ConfigDocument.class))
            .map(FencingSetup::of)
            .orElse(null);
  }

  List<Member> members() {
    return members;
  }

  /**
   * Runs all checks.
   *
   * @param credentials the findings about who may use the cluster
   */
  List<Finding> findings(List<Finding> credentials) {
    List<Finding> findings = new ArrayList<>(credentials);
    findings.addAll(absentNodes());
    members.forEach(member -> findings.addAll(CoverageChecks.of(view, member)));
    findings.addAll(PeerChecks.of(members, view.cib().resources().values()));
    if (fencing == null) {
      // The view then has no resources, which must not pass for resources without a fault.
      for (String check : List.of("stop-timeouts", "monitors", "fencing-devices", "suspension")) {
        findings.add(
            unchecked(
                check,
                "the configuration is missing or cannot be read",
                "start a node, or see the warnings of pk status"));
      }
    } else {
      for (ResourceDefinition resource : view.cib().resources().values()) {
        // An agent's resource does not end with the JVM, so the lease does not limit its stop.
        if (resource.agent() == null) {
          findings.add(stopTimeout(resource).about(resource.id()));
        }
        findings.add(monitor(resource).about(resource.id()));
        if (resource.handling().job()) {
          findings.add(OF_A_JOB.about(resource.id()));
        }
      }
      findings.addAll(missingNodes(fencing));
      findings.addAll(devices(fencing));
      members.stream()
          .filter(member -> fencing.canFence(member.name()))
          .forEach(member -> findings.add(session(member).about(member.name())));
      findings.add(suspension(fencing));
    }
    findings.addAll(NOT_STORED);
    return findings;
  }

  /** Returns the finding for a cluster that everybody may change, or not. */
  static Finding credentials(boolean open) {
    return open
        ? problem(
            "credentials",
            "everybody who can reach the store may change the cluster",
            "restart each JVM with credentials, then run pk access protect")
        : ok("credentials", "the cluster is protected");
  }

  private List<Finding> absentNodes() {
    Set<String> absent = new TreeSet<>(view.cib().nodes().keySet());
    members.forEach(member -> absent.remove(member.name()));
    if (absent.isEmpty()) {
      return members.isEmpty()
          ? List.of(unchecked("nodes", "the cluster has no nodes", "start them"))
          : List.of();
    }
    return List.of(
        unchecked(
                "nodes",
                "not online, or its documents cannot be read; the other checks leave out its"
                    + " lease, companion and host",
                "start the node or, if it is gone for good, remove it with pk cluster node delete")
            .about(absent));
  }

  /** Only the user knows whether a name is misspelt, or is that of a spare node. */
  private List<Finding> missingNodes(FencingSetup setup) {
    return NodeReferences.of(view.cib().resources().values(), setup).entrySet().stream()
        .filter(named -> !view.cib().nodes().containsKey(named.getKey()))
        .map(named ->
            manual(
                    "node-names",
                    named.getValue() + " names a node that the cluster does not have",
                    "correct the name, or start that node")
                .about(named.getKey()))
        .toList();
  }

  private Finding stopTimeout(ResourceDefinition resource) {
    Duration lease = Member.shortestLease(membersWith(resource)).orElse(null);
    if (lease == null) {
      return unchecked(
          "stop-timeouts",
          "no online node has its code, so the lease is unknown",
          "start a node that has it");
    }
    long stops = resource.handling().longStop() ? 1 : mostStops(resource);
    long rounds = Math.max(1, (stops + STOPS_AT_ONCE - 1) / STOPS_AT_ONCE);
    Duration together = LeaseOptions.ofLength(lease).stopBudget();
    Duration budget = together.dividedBy(rounds);
    // A promoted instance is demoted first, within the same time.
    ClonePolicy cloning = resource.cloning();
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    Duration demote = promotion == null ? Duration.ZERO : promotion.demote().timeout();
    Duration timeout = resource.stop().timeout().plus(demote);
    String stop = promotion == null ? "the stop" : "the demotion with the stop";
    String limit =
        "when a lease of %s runs out, all stops of the node together get %s"
            .formatted(format(lease), format(together));
    if (rounds > 1) {
      limit +=
          ", and a node that has all %s instances stops %s at once, in %s rounds"
              .formatted(stops, STOPS_AT_ONCE, rounds);
    }
    if (timeout.compareTo(budget) <= 0) {
      return ok("stop-timeouts", "the timeout fits: " + limit);
    } else if (resource.handling().longStop() && promotion == null) {
      // No setting tells how soon the work ends. The node interrupts only the runs of jobs.
      String signal =
          resource.handling().job()
              ? "of an interrupt"
              : "after activation.untilForcedStop() has become zero";
      return manual(
          "stop-timeouts",
          "the stop waits for work only while the lease lasts; " + limit,
          "make sure that the work ends within %s %s".formatted(format(budget), signal));
    } else if (declared(resource.stop().timeout()).plus(declared(demote)).compareTo(budget) <= 0) {
      return unchecked(
          "stop-timeouts",
          "the default timeout does not tell how long " + stop + " takes; " + limit,
          "measure the stop, and declare a timeout of %s or less, or a longer lease"
              .formatted(format(budget)));
    }
    return problem(
        "stop-timeouts",
        "%s may take %s, but %s; then the JVM is halted".formatted(stop, format(timeout), limit),
        "make the stop and its timeout shorter, or the lease %s or longer"
            .formatted(format(timeout.multipliedBy(4 * rounds))));
  }

  /** Returns how many stops need a place on a node with this resource, if no other node is left. */
  private long mostStops(ResourceDefinition resource) {
    return membersWith(resource).stream()
        .mapToLong(member -> stopsByNode.computeIfAbsent(member.name(), name -> stopsOn(member)))
        .max()
        .orElse(1);
  }

  private long stopsOn(Member member) {
    return view.cib().resources().values().stream()
        .filter(one -> member.document().agents().contains(one.id()) && !one.handling().longStop())
        .mapToLong(this::instancesOnOneNode)
        .sum();
  }

  private int instancesOnOneNode(ResourceDefinition resource) {
    ClonePolicy cloning = resource.cloning();
    return cloning == null
        ? 1
        : Math.min(cloning.nodeMax(), cloning.max() > 0 ? cloning.max() : members.size());
  }

  /** The default timeout says nothing about how long an operation takes. */
  private static Duration declared(Duration timeout) {
    return timeout.equals(OperationDefinition.DEFAULT_TIMEOUT) ? Duration.ZERO : timeout;
  }

  private List<Member> membersWith(ResourceDefinition resource) {
    return members.stream()
        .filter(member -> member.document().agents().contains(resource.id()))
        .toList();
  }

  private static Finding monitor(ResourceDefinition resource) {
    if (resource.monitors().isEmpty() && resource.handling().job()) {
      return ok("monitors", "not needed for a job, which has alerts of its own");
    } else if (resource.monitorsFor(false).isEmpty()) {
      return problem(
          "monitors",
          "no monitor notices if it hangs or breaks",
          resource.agent() == null
              ? "add a @Monitor method, give whileOpen or whileRunning a check, or implement ResourceAgent.monitor and call monitor(...) on its builder; for a Guava service, monitor(...) notices no hang, so also let the service call activation.failed"
              : "add op monitor");
    } else if (resource.isPromotable() && resource.monitorsFor(true).isEmpty()) {
      return problem(
          "monitors",
          "no monitor checks the promoted instance",
          "add a monitor with the role PROMOTED");
    }
    long seconds =
        resource.monitors().stream().mapToLong(one -> one.interval().toSeconds()).min().orElse(0);
    if (seconds >= RARE_MONITOR_SECONDS && resource.agent() == null) {
      return manual(
          "monitors",
          "its monitor runs only every %s seconds".formatted(seconds),
          "if you have meant milliseconds, write %sms: a number without a unit means seconds"
              .formatted(seconds));
    }
    return ok("monitors", "has a monitor; pk cannot see what the monitor checks");
  }

  private List<Finding> devices(FencingSetup setup) {
    List<String> outliving =
        view.cib().resources().values().stream()
            .filter(resource -> resource.agent() != null && resource.requires() == Requires.FENCING)
            .map(ResourceDefinition::id)
            .toList();
    boolean leaseIsEnough = setup.options().isLeaseEnough();
    List<Finding> findings = new ArrayList<>();
    for (NodeState node : view.cib().nodes().values()) {
      // Only an online node says which agents its host has.
      boolean mayRunAgents =
          node.membership() == NodeState.Membership.ONLINE
              ? outliving.stream().anyMatch(id -> node.agents().contains(id))
              : !outliving.isEmpty();
      findings.add(device(setup, node.name(), mayRunAgents, leaseIsEnough).about(node.name()));
    }
    for (String device : setup.devices().keySet()) {
      members.forEach(member -> findings.add(registration(device, member).about(member.name())));
    }
    setup.devices().values().forEach(device -> unreliable(device).ifPresent(findings::add));
    return findings;
  }

  private Optional<Finding> unreliable(FencingDeviceDefinition device) {
    // Only the nodes know the agent of a device that a program registers.
    Stream<String> reported =
        members.stream()
            .map(member -> member.document().unreliableDevices().get(device.id()))
            .filter(Objects::nonNull);
    return Optional.ofNullable(device.agent())
        .flatMap(agent -> UnreliableAgents.reason(agent.name()))
        .or(reported::findFirst)
        .map(reason ->
            problem(
                "fencing-devices",
                DeviceCheck.unreliable(device.id(), reason),
                DeviceCheck.REPLACE));
  }

  private static Finding device(
      FencingSetup setup, String node, boolean mayRunAgents, boolean leaseIsEnough) {
    if (setup.canFence(node)) {
      return ok("fencing-devices", "a device is declared for its host");
    } else if (leaseIsEnough && !mayRunAgents) {
      return ok("fencing-devices", "needs none, because its services end with the lease");
    }
    return problem(
        "fencing-devices",
        "no device can switch its host off; if the host is lost, %s wait for pk fence confirm"
            .formatted(leaseIsEnough ? "the resources of its agents" : "its resources"),
        "add a device for it with pk fence device create, or fencingDevice(...) on every node");
  }

  private Finding session(Member member) {
    Duration granted = member.document().sessionTimeout();
    LeaseDocument lease = view.document(DocumentKey.lease(member.name()), LeaseDocument.class);
    if (granted != null
        && lease != null
        && granted.compareTo(lease.hints().session()) < 0
        && granted.compareTo(lease.silenceBeforeFencing()) < 0) {
      Duration asked = lease.hints().session();
      return problem(
          "session-timeout",
          "its ZooKeeper server grants a session of %s in place of %s, so a short pause of its JVM ends the session; a device still waits %s"
              .formatted(format(granted), format(asked), format(lease.silenceBeforeFencing())),
          "set maxSessionTimeout to %s on every server".formatted(asked.toMillis()));
    }
    return granted == null
        ? unchecked(
            "session-timeout",
            "its version does not store the timeout of its session",
            "upgrade it")
        : ok(
            "session-timeout",
            "its session lasts %s, and its lease %s; if the node is lost, a device waits for the end of the session"
                .formatted(format(granted), format(member.lease())));
  }

  private static Finding registration(String device, Member member) {
    String failure = member.document().devices().get(device);
    if (failure == null) {
      return problem(
          "fencing-devices",
          "lacks the device " + device + ", and so cannot call it",
          "register the device, or install its agent, on every node");
    }
    return failure.isEmpty()
        ? ok("fencing-devices", "has the device " + device)
        : problem(
            "fencing-devices",
            "cannot use the device %s: %s".formatted(device, failure),
            "repair the device or its settings");
  }

  private static Finding suspension(FencingSetup setup) {
    return setup.options().isLeaseEnough()
        ? manual(
            "suspension",
            "pk cannot see whether a host or virtual machine can be suspended",
            "if one can, add a fencing device, and run pk property set fencing=companion")
        : ok("suspension", "the end of a lease does not allow a failover");
  }
}
