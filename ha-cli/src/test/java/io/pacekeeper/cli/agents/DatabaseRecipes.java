package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Types the lines of the manual's page on databases into a shell on the hosts of a lab. */
record DatabaseRecipes(HostLab lab, String nodeOptions) {
  private static final Path PAGE = Path.of("../docs/databases.md");
  private static final Path PGSQL = Path.of("src/test/java/io/pacekeeper/cli/agents/pgsql.md");

  DatabaseRecipes(HostLab lab) {
    this(lab, "--lease 10s");
  }

  /** Returns the text of all recipes. */
  static String text() throws IOException {
    return Files.readString(PAGE) + Files.readString(PGSQL);
  }

  /** Switches a host on, and runs its node. */
  void boot(String host, String user, String... folders) throws Exception {
    switchOn(host, user, folders);
    startNode(host);
  }

  /** Switches a host on, with folders of its own that survive a loss of power. */
  void switchOn(String host, String user, String... folders) throws Exception {
    lab.switchOn(host);
    StringBuilder names = new StringBuilder("127.0.0.1 localhost\n");
    for (String one : HostLab.HOSTS) {
      names.append(lab.address(one) + " " + one + "\n");
    }
    lab.on(
        host,
        "mount --bind %s /etc/hosts"
            .formatted(Files.writeString(lab.file(host + ".names"), names)));
    for (String folder : folders) {
      lab.on(
          host,
          "mkdir -p %3$s && install -d -o %1$s %2$s && mount --bind %2$s %3$s"
              .formatted(user, lab.file(host + folder.replace('/', '-')), folder));
    }
  }

  void startNode(String host) throws Exception {
    Matcher peers = Pattern.compile("(?m)^PACEKEEPER_PEER_PORT=.*").matcher(text());
    assertThat(peers.find()).as("the manual turns peers on").isTrue();
    lab.startNode(host, peers.group(), nodeOptions);
  }

  /** Ends a node in order, as a shutdown of its host does. */
  void stopNode(String host) throws Exception {
    lab.on(host, "pkill -f 'Pk hos[t] run'");
    lab.eventually(() -> lab.on(host, "! pgrep -x java"));
  }

  /** Types the lines under a heading on a host. */
  String type(String heading, String host) throws Exception {
    return shell(host, lines(heading));
  }

  /** Types commands into a shell that has {@code pk} and {@code pk-paf}. */
  String shell(String host, String commands) throws Exception {
    return lab.on(host, "bash " + script(commands), Duration.ofMinutes(6));
  }

  /** The same for lines that take host2 as their example. */
  void typeFor(String heading, String host) throws Exception {
    lab.on(host, "bash " + script(lines(heading).replace("host2", host)));
  }

  /** Types lines that must fail, without and with {@code set -e}, and returns what they print. */
  String typeInVain(String heading, String host) throws Exception {
    return lab.on(
        host,
        "! bash %1$s && ! bash -e %1$s".formatted(script(lines(heading).replace("host2", host))));
  }

  private String lines(String heading) throws Exception {
    return lines(text(), heading);
  }

  String lines(String page, String heading) throws Exception {
    Matcher block = Pattern.compile("(?s)### " + heading + "\n.*?```sh\n(.*?)```").matcher(page);
    assertThat(block.find()).as(heading).isTrue();
    String lines =
        block
            .group(1)
            .replace("192.168.90.200", lab.address())
            .replace("/etc/pacekeeper/replicator", lab.file("replicator").toString());
    return lines.contains("/15/bin")
        ? lines.replace("/usr/lib/postgresql/15/bin", postgresPrograms())
        : lines;
  }

  static String postgresPrograms() throws Exception {
    return HostLab.shell("ls -d /usr/lib/postgresql/*/bin | tail -1");
  }

  private Path script(String lines) throws IOException {
    return Files.writeString(
        lab.file("typed"),
        """
        export PACEKEEPER_ZOOKEEPER=%s PACEKEEPER_CLUSTER=lab CLASSPATH='%s'
        pk() { '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData io.pacekeeper.cli.Pk "$@"; }
        export -f pk
        PATH='%s':$PATH
        %s
        """
            .formatted(
                lab.servers(),
                System.getProperty("java.class.path"),
                System.getProperty("java.home"),
                Path.of("../distribution/src/main/paf/bin").toAbsolutePath(),
                lines));
  }
}
