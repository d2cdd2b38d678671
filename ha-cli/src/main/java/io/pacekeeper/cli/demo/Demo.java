package io.pacekeeper.cli.demo;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.cli.demo.ActivityLog.Stay;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The steps of the demonstration. After each one it shows how long every service was down, which it
 * reads from the times that the services themselves recorded.
 */
public final class Demo {
  private static final String KILLED = "node2";
  private static final String LEAVING = "node3";
  private static final String STANDBY = "node1";
  private static final String FROZEN = ProcessSwitch.NODE;

  private final DemoOptions options;
  private final DemoCluster cluster;
  private final PrintWriter out;
  private final ProgressWait progress;
  private final List<String> running = new ArrayList<>();

  private Demo(DemoOptions options, DemoCluster cluster, PrintWriter out) {
    this.options = options;
    this.cluster = cluster;
    this.out = out;
    this.progress =
        new ProgressWait(
            out, options.lease().multipliedBy(2).plusSeconds(40), this::requireRunning);
  }

  /**
   * Runs the demonstration, and always cleans up its processes and files.
   *
   * @param out receives the progress
   * @param err receives the end of every log after a failure
   * @throws DemoFailure if a step timed out
   */
  public static void run(DemoOptions options, PrintWriter out, PrintWriter err)
      throws DemoFailure, InterruptedException {
    DemoCluster cluster = new DemoCluster(options);
    Thread hook = new Thread(cluster::close, "demo-close");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      new Demo(options, cluster, out).run();
    } catch (DemoFailure | RuntimeException e) {
      if (cluster.isClosing()) {
        return; // A signal ends this JVM, and the hook has killed the nodes.
      }
      cluster.lastLines().forEach(err::println);
      throw e;
    } finally {
      cluster.close();
    }
    Runtime.getRuntime().removeShutdownHook(hook);
  }

  private void run() throws DemoFailure, InterruptedException {
    cluster.open();
    introduce();
    form();
    kill();
    leave();
    standby();
    unstandby();
    sick();
    fence();
    if (options.keep()) {
      keep();
    }
    title("End: the nodes leave, and their folder is deleted.");
    running.clear();
    cluster.leave();
  }

  private void introduce() {
    say(
        "Four JVMs run six services, with a ZooKeeper server in this process.",
        "  lease  " + Durations.format(options.lease()) + " (an application's default is 20s)",
        "  logs   " + options.folder() + " (deleted at the end)",
        "  watch  " + command("status --watch"));
    if (options.data() != null) {
      say("  data   " + options.data() + " (kept for the next demo)");
    }
  }

  private void form() throws DemoFailure, InterruptedException {
    title("The nodes start and form the cluster " + DemoOptions.CLUSTER + ". This is its status:");
    for (String node : DemoService.NODES) {
      start(node);
    }
    progress.await("the cluster to form", cluster::isThere);
    endStandbyOfEarlierDemos();
    awaitAllAtWork();
    cluster
        .client()
        .status()
        .toText(ZoneId.systemDefault())
        .lines()
        .filter(line -> !line.isBlank())
        .forEach(line -> say("  " + line));
  }

  private void awaitAllAtWork() throws DemoFailure, InterruptedException {
    progress.await("every service to run on its preferred node", this::areAllServicesHome);
    progress.await(
        "the companions to start",
        () ->
            cluster.client().status().nodes().stream()
                .noneMatch(
                    node -> NodeDetails.COMPANION_STARTING.equals(node.details().unguarded())));
    StartupLoad.awaitEnd();
  }

  private void endStandbyOfEarlierDemos() {
    for (ClusterStatus.NodeStatus node : cluster.client().status().nodes()) {
      if (node.standby()) {
        setStandby(node.name(), false);
      }
    }
  }

  private void kill() throws DemoFailure, InterruptedException {
    Map<String, Stay> before = servicesOn(KILLED);
    String unguarded = unguarded(KILLED);
    if (unguarded == null) {
      title(
          "kill9: "
              + KILLED
              + " gets kill -9. Its companion, a process beside it, reports that at once.");
    } else {
      title("kill9: " + KILLED + " gets kill -9. Nobody reports that, because " + unguarded + ".");
      say(
          "   A silent node might still be working, so its services wait until its lease has ended.");
    }
    running.remove(KILLED);
    cluster.kill(KILLED);
    conclude("kill9", "the services of " + KILLED + " to move", before);
    comeBack(KILLED);
  }

  private void leave() throws DemoFailure, InterruptedException {
    Map<String, Stay> before = servicesOn(LEAVING);
    title("leave: " + LEAVING + " gets SIGTERM, and hands its services over before it ends.");
    running.remove(LEAVING);
    NodeProcess process = cluster.process(LEAVING);
    process.terminate();
    conclude("leave", "the services of " + LEAVING + " to move", before);
    progress.await("the JVM of " + LEAVING + " to end", () -> !process.isAlive());
    if (process.exitStatus() != 0) {
      throw new DemoFailure(LEAVING + " exited with status " + process.exitStatus());
    }
    comeBack(LEAVING);
  }

  private void standby() throws DemoFailure, InterruptedException {
    Map<String, Stay> before = servicesOn(STANDBY);
    title(
        "standby: 'pk node standby " + STANDBY + "' empties the node, and its JVM keeps running.");
    setStandby(STANDBY, true);
    conclude("standby", "the services of " + STANDBY + " to move", before);
  }

  private void unstandby() throws DemoFailure, InterruptedException {
    Map<String, Stay> before = new LinkedHashMap<>();
    for (DemoService service : DemoService.ALL) {
      Stay stay = cluster.stay(service.id());
      if (service.home().equals(STANDBY) && stay != null) {
        before.put(service.id(), stay);
      }
    }
    title(
        "unstandby: 'pk node unstandby " + STANDBY + "' lets the services that prefer it return.");
    setStandby(STANDBY, false);
    conclude("unstandby", "the services of " + STANDBY + " to come back", before);
    progress.await("every service to run on its preferred node", this::areAllServicesHome);
  }

  private void sick() throws DemoFailure, InterruptedException {
    String service = DemoService.SICK.id();
    String node = DemoService.SICK.home();
    Map<String, Stay> before = servicesOn(node);
    title(
        "sick: the monitor of %s keeps failing on %s. The third failure moves the service."
            .formatted(service, node));
    cluster.setBroken(node, true);
    conclude("sick", service + " to move", before);
    say(
        "%s is repaired, and 'pk resource cleanup %s' lets the service return at once."
            .formatted(node, service));
    cluster.setBroken(node, false);
    cluster.client().admin().cleanup(service).apply();
    progress.await("every service to run on its preferred node", this::areAllServicesHome);
  }

  private void fence() throws DemoFailure, InterruptedException {
    Map<String, Stay> before = servicesOn(FROZEN);
    String with = unguarded(FROZEN) == null ? " with its companion" : "";
    NodeProcess process = cluster.process(FROZEN);
    try (Freeze freeze = cluster.freeze(FROZEN)) {
      if (freeze == null) {
        title("fence: skipped, because this system cannot freeze a process.");
        return;
      }
      title(
          "fence: "
              + FROZEN
              + " freezes"
              + with
              + ", like a hung host. When its session has ended,");
      say("   the cluster calls a fencing device: a Java class that kills what is frozen.");
      running.remove(FROZEN);
      conclude("fence", "the device to switch " + FROZEN + " off", before);
      if (process.isAlive()) {
        say("The lease ended before the device was called: try a longer --lease.");
        process.killWithCompanion();
      }
    }
    if (options.keep()) {
      comeBack(FROZEN);
    }
  }

  private void setStandby(String node, boolean standby) {
    ClusterAdmin admin = cluster.client().admin();
    (standby ? admin.standby(node) : admin.endStandby(node).ofEverybody()).apply();
  }

  private void comeBack(String node) throws DemoFailure, InterruptedException {
    say(node + " starts again, and its services return.");
    start(node);
    awaitAllAtWork();
  }

  private void keep() throws InterruptedException {
    title("The cluster keeps running");
    say(
        "Inspect and change it from another terminal:",
        "  " + command("status"),
        "  " + command("node standby node2"),
        "  " + command("resource explain ledger"),
        "Press Enter or Ctrl-C to stop it.");
    EnterKey.await();
  }

  private void start(String node) throws DemoFailure {
    cluster.start(node);
    running.add(node);
  }

  private Map<String, Stay> servicesOn(String node) throws DemoFailure {
    Map<String, Stay> services = new LinkedHashMap<>();
    for (DemoService service : DemoService.ALL) {
      Stay stay = cluster.stay(service.id());
      if (stay != null && stay.node().equals(node)) {
        services.put(service.id(), stay);
      }
    }
    if (services.isEmpty()) {
      throw new DemoFailure("no service runs on " + node);
    }
    return services;
  }

  /** Waits until every service has started elsewhere, and prints how long that took. */
  private void conclude(String step, String what, Map<String, Stay> before)
      throws DemoFailure, InterruptedException {
    progress.await(what, () -> moves(before).size() == before.size());
    List<ServiceMove> moves = moves(before);
    progress.await("the status to show that", this::isStatusUpToDate);
    NodeTable.lines(cluster.client().status(), moves).forEach(this::say);
    // The result of the step is its longest gap.
    moves.stream()
        .max(Comparator.comparingLong(ServiceMove::gapNanos))
        .ifPresent(slowest -> say(slowest.result(step)));
  }

  private List<ServiceMove> moves(Map<String, Stay> before) {
    List<ServiceMove> moves = new ArrayList<>();
    before.forEach((service, stay) -> {
      @Nullable ServiceMove move = ServiceMove.after(service, stay, cluster.stays(service));
      if (move != null) {
        moves.add(move);
      }
    });
    return moves;
  }

  /** Returns why no companion guards a node, or null if one does. */
  private @Nullable String unguarded(String name) {
    return cluster.client().status().nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow()
        .details()
        .unguarded();
  }

  private boolean areAllServicesHome() {
    for (DemoService service : DemoService.ALL) {
      Stay stay = cluster.stay(service.id());
      if (stay == null || !stay.node().equals(service.home())) {
        return false;
      }
    }
    return isStatusUpToDate();
  }

  /**
   * Returns whether the status also shows every service where it runs, and every node as expected.
   */
  private boolean isStatusUpToDate() {
    ClusterStatus status = cluster.client().status();
    for (ClusterStatus.NodeStatus node : status.nodes()) {
      boolean expected = running.contains(node.name());
      if ((node.membership() == Membership.ONLINE) != expected) {
        return false;
      }
    }
    return status.resources().size() == DemoService.ALL.size()
        && status.resources().stream().allMatch(this::isStartedWhereItIs);
  }

  private boolean isStartedWhereItIs(ClusterStatus.ResourceStatus resource) {
    Stay stay = cluster.stay(resource.id());
    if (stay == null || resource.active().size() != 1) {
      return false;
    }
    ClusterStatus.Activity activity = resource.active().get(0);
    return activity.phase() == ClusterStatus.Phase.STARTED
        && activity.confirmed()
        && activity.node().equals(stay.node());
  }

  private void requireRunning() throws DemoFailure {
    NodeProcess dead = cluster.deadUnasked(running);
    if (dead != null) {
      throw new DemoFailure(
          "the JVM of %s ended unexpectedly with exit status %s"
              .formatted(dead.node(), dead.exitStatus()));
    }
  }

  private void title(String text) {
    out.println();
    say("== " + text);
  }

  private String command(String verb) {
    // The launcher script passes the name by which it was called.
    String pk = System.getProperty("pk.command", "pk");
    return "%s --zookeeper %s %s".formatted(pk, cluster.connectString(), verb);
  }

  private void say(String... lines) {
    for (String line : lines) {
      out.println(line);
    }
    out.flush();
  }
}
