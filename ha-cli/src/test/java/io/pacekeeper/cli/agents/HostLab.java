package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Lists;
import com.google.common.io.Resources;
import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/**
 * Hosts on one machine, each with its own network, mounts and processes, and a ZooKeeper for them.
 *
 * <p>The hosts have real agents and daemons, and need root. A host sees neither {@code
 * /proc/sysrq-trigger} nor a watchdog, so it cannot reboot the machine. The comparison with the
 * real Pacemaker runs only on request.
 */
final class HostLab implements AutoCloseable {
  static final List<String> HOSTS = List.of("host1", "host2", "host3");
  static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final AtomicInteger NETWORKS =
      new AtomicInteger((int) ProcessHandle.current().pid());

  private final Path folder;
  private final String bridge;
  private final String network;
  private final Map<String, Process> hosts = new TreeMap<>();
  private final int port;
  private ServerCnxnFactory zooKeeper;

  /** Skips the test unless this machine can make hosts, and has these files. */
  HostLab(Path folder, String... needs) throws Exception {
    assumeTrue(
        succeeds("unshare --net --mount --pid --fork ip link add lab type bridge"),
        "skipped: hosts in namespaces need root and iproute2");
    for (String file : Lists.asList("/usr/lib/ocf/resource.d/heartbeat/IPaddr2", needs)) {
      assumeTrue(Files.exists(Path.of(file)), "skipped: " + file + " is not installed");
    }
    int number = NETWORKS.incrementAndGet() % 250;
    this.folder = folder;
    this.bridge = "pkhosts" + number;
    this.network = "198.18." + number; // Reserved for tests.
    for (String name :
        List.of(
            "host-init", "own-machine", "fence_lab", "nginx.conf", "web.xml", "corosync.conf")) {
      String text =
          Resources.toString(Resources.getResource(HostLab.class, name), StandardCharsets.UTF_8);
      Files.writeString(
          folder.resolve(name), text.replace("@LAB@", folder.toString()).replace("@NET@", network));
    }
    shell(
        "chmod +x %s/fence_lab && ip link add %2$s address 02:00:00:00:00:01 type bridge && ip address add %3$s.1/24 dev %2$s && ip link set %2$s up"
            .formatted(folder, bridge, network));
    zooKeeper = startZooKeeper(0);
    port = zooKeeper.getLocalPort();
  }

  private ServerCnxnFactory startZooKeeper(int wanted) throws Exception {
    File data = folder.resolve("zookeeper").toFile();
    ServerCnxnFactory server =
        ServerCnxnFactory.createFactory(new InetSocketAddress(network + ".1", wanted), 0);
    server.startup(new ZooKeeperServer(data, data, 2000));
    return server;
  }

  void stopStore() {
    zooKeeper.shutdown();
  }

  void startStore() throws Exception {
    zooKeeper = startZooKeeper(port);
  }

  /** Returns the address that moves. */
  String address() {
    return network + ".200";
  }

  /** Returns the address that a host always has. */
  String address(String host) {
    return network + ".1" + host.substring(4);
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  boolean isOn(String host) {
    Process init = hosts.get(host);
    return init != null && init.isAlive();
  }

  /** Starts a host, on which these files are masked like those that can reboot the machine. */
  void switchOn(String host, Path... masked) throws Exception {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("flock", "--timeout", "60", "--close", folder + "/" + host + ".lock"));
    command.addAll(
        List.of(
            "unshare", "--net", "--mount", "--uts", "--ipc", "--pid", "--fork", "--mount-proc"));
    command.addAll(List.of("bash", folder + "/host-init", folder.toString(), host));
    Stream.of(masked).map(Path::toString).forEach(command::add);
    hosts.put(host, logged(host, command.toArray(String[]::new)));
    await().atMost(TIMEOUT).until(() -> Files.exists(file(host + ".on")) || !isOn(host));
    assertThat(isOn(host)).as(log(host)).isTrue();
    shell(
        "ip link add %s master %s up type veth peer name eth0 netns %s"
            .formatted(cable(host), bridge, init(host)));
    on(host, "ip address add %s/24 dev eth0 && ip link set eth0 up".formatted(address(host)));
  }

  void switchOff(String host) throws IOException {
    Objects.requireNonNull(hosts.get(host)).getOutputStream().close();
    await().atMost(TIMEOUT).until(() -> !isOn(host));
  }

  /** Runs {@code pk host run} on a host, and switches that on if it is off. */
  void startNode(String host, String options) throws Exception {
    startNode(host, "", options);
  }

  /** The same with a line of {@code host.env}. */
  void startNode(String host, String variable, String options) throws Exception {
    start(
        host,
        "%s CLASSPATH='%s' exec %s/bin/java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData io.pacekeeper.cli.Pk host run --node %s --cluster lab --zookeeper %s --folder /run/pk --no-credentials %s"
            .formatted(
                variable,
                System.getProperty("java.class.path"),
                System.getProperty("java.home"),
                host,
                servers(),
                options));
  }

  void start(String host, String script) throws Exception {
    if (!isOn(host)) {
      switchOn(host);
    }
    // In the background, so that process 1 adopts it: nsenter would freeze along with its child.
    logged(host, entering(host, "(" + script + ") &"));
  }

  void killJvm(String host) throws Exception {
    on(host, "pkill -KILL -f 'Pk hos[t] run'");
  }

  /** Pulls the cable and freezes every process, so that the host cannot clean up by itself. */
  void lose(String host) throws Exception {
    plug(host, false);
    on(host, "pkill -STOP -x 'java|keepalived|corosync|pacemaker.*'");
  }

  void plug(String host, boolean in) throws Exception {
    shell(plugging(host, in));
  }

  String plugging(String host, boolean in) {
    return "ip link set " + cable(host) + (in ? " up" : " down");
  }

  String on(String host, String script) throws Exception {
    return on(host, script, TIMEOUT);
  }

  String on(String host, String script, Duration timeout) throws Exception {
    return run(timeout, entering(host, script));
  }

  String pk(String line) {
    return pk(List.of(line.split(" ")));
  }

  String pk(List<String> words) {
    PkCall call =
        PkCall.pk(
            Map.of("PACEKEEPER_ZOOKEEPER", servers(), "PACEKEEPER_CLUSTER", "lab"),
            words.toArray(String[]::new));
    assertThat(words.equals(List.of("status")) ? "" : call.err()).as(call.out()).isEmpty();
    return call.out();
  }

  /** Waits until these hosts are online, and the companions of their newest JVMs are ready. */
  void awaitNodes(List<String> names) {
    eventually(() -> {
      for (String host : names) {
        assertThat(log(host).substring(log(host).lastIndexOf("==== "))).contains("ready to write");
      }
      assertThat(pk("status").replaceAll(" +", " "))
          .contains(names.stream().map(host -> host + " online").toList());
    });
  }

  /** Waits until the lease of each host lists all others. */
  void awaitWitnesses() {
    try (ZooKeeperClusterClient client =
        ZooKeeperClusterClient.builder(servers()).cluster("lab").connect()) {
      for (String host : HOSTS) {
        eventually(() -> {
          LeaseDocument lease =
              client.view().document(DocumentKey.lease(host), LeaseDocument.class);
          assertThat(lease.witnesses().listed()).as(host).hasSize(HOSTS.size() - 1);
        });
      }
    }
  }

  void eventually(ThrowingRunnable check) {
    eventually(Duration.ofMillis(100), check);
  }

  void eventually(Duration pause, ThrowingRunnable check) {
    eventually(TIMEOUT, pause, check);
  }

  void eventually(Duration timeout, Duration pause, ThrowingRunnable check) {
    try {
      await().atMost(timeout).pollInterval(pause).ignoreExceptions().untilAsserted(check);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          hosts.keySet().stream()
              .map(this::log)
              .collect(Collectors.joining("\n", e.getMessage() + "\n", "")),
          e);
    }
  }

  /** Returns the page at the moving address. */
  String page() throws IOException {
    return page(200);
  }

  String page(int connectMillis) throws IOException {
    URLConnection connection =
        URI.create("http://" + address() + "/").toURL().openConnection(Proxy.NO_PROXY);
    connection.setRequestProperty("Connection", "close");
    connection.setConnectTimeout(connectMillis);
    connection.setReadTimeout(500);
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /**
   * Returns the hosts that had the address, in order, as their kernels told it. Fails if two had it
   * at once.
   */
  List<String> holders() throws IOException {
    List<String> holders = new ArrayList<>();
    Set<String> now = new TreeSet<>();
    for (String line : Files.readAllLines(file("addresses"))) {
      String host = line.substring(0, line.indexOf(' '));
      if (line.endsWith(" off") || (line.contains(address() + "/") && line.contains("Deleted"))) {
        now.remove(host);
      } else if (line.contains(address() + "/") && now.add(host)) {
        holders.add(host);
      }
      assertThat(now).as("the hosts that have the address").hasSizeLessThan(2);
    }
    return holders;
  }

  String log(String host) {
    try {
      return Files.readString(file(host + ".log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the address of ZooKeeper. */
  String servers() {
    return network + ".1:" + port;
  }

  private String cable(String host) {
    return bridge + "-" + host.substring(4);
  }

  /** Process 1 of a host is the child of unshare, which is the child of flock. */
  private long init(String host) {
    // Commands such as pkill would else run beside whichever process has its id now.
    assertThat(isOn(host)).as("%s is on", host).isTrue();
    return Objects.requireNonNull(hosts.get(host))
        .children()
        .flatMap(ProcessHandle::children)
        .findFirst()
        .orElseThrow()
        .pid();
  }

  private String[] entering(String host, String script) {
    return new String[] {
      "nsenter",
      "--target",
      "" + init(host),
      "--net",
      "--mount",
      "--uts",
      "--ipc",
      "--pid",
      "sh",
      "-c",
      script
    };
  }

  private Process logged(String host, String... command) throws IOException {
    Path log =
        Files.writeString(
            file(host + ".log"),
            "==== " + host + "\n",
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
  }

  static boolean succeeds(String script) throws Exception {
    return shell("(" + script + ") >/dev/null 2>&1; echo $?").equals("0");
  }

  static String shell(String script) throws Exception {
    return run(TIMEOUT, "sh", "-c", script);
  }

  private static String run(Duration timeout, String... command) throws Exception {
    ProgramExecution execution =
        ProgramExecution.of(new ProcessBuilder(command).redirectErrorStream(true), "", timeout);
    String output = execution.out().strip();
    assertThat(execution.timedOut()).as("%s does not end: %s", List.of(command), output).isFalse();
    assertThat(execution.status()).as("%s: %s", List.of(command), output).isZero();
    return output;
  }

  @Override
  public void close() throws IOException {
    for (Process host : hosts.values()) {
      host.getOutputStream().close();
    }
    zooKeeper.shutdown();
    Process delete = new ProcessBuilder("ip", "link", "delete", bridge).start();
    await()
        .atMost(TIMEOUT)
        .until(() -> !delete.isAlive() && hosts.keySet().stream().noneMatch(this::isOn));
  }
}
