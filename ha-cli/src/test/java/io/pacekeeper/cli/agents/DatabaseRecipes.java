package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Types the lines of the manual's page on databases on the hosts of a lab. */
record DatabaseRecipes(HostLab lab, String nodeOptions) {
  private static final Pattern WORD = Pattern.compile("(?:[^ \"]|\"[^\"]*\")+");

  DatabaseRecipes(HostLab lab) {
    this(lab, "--lease 10s");
  }

  /**
   * Switches a host on, with folders of its own that survive a loss of power, and runs its node.
   */
  void boot(String host, String user, String... folders) throws Exception {
    lab.switchOn(host);
    StringBuilder names = new StringBuilder("127.0.0.1 localhost\n");
    for (String one : HostLab.HOSTS) {
      names.append(
          lab.address().replaceFirst("\\.200$", ".1" + one.substring(4)) + " " + one + "\n");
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
    lab.startNode(host, nodeOptions);
  }

  /** Types the lines under a heading on a host. */
  void type(String heading, String host) throws Exception {
    run(lines(heading), host);
  }

  /** The same for lines that take host2 as their example. */
  void typeFor(String heading, String host) throws Exception {
    run(lines(heading).replace("host2", host), host);
  }

  private String lines(String heading) throws Exception {
    Matcher block =
        Pattern.compile("(?s)### " + heading + "\n.*?```sh\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/databases.md")));
    assertThat(block.find()).as(heading).isTrue();
    String lines = block.group(1).replace("\\\n", "").replace("192.168.90.200", lab.address());
    return lines.contains("/15/bin")
        ? lines.replace("/usr/lib/postgresql/15/bin", postgresPrograms())
        : lines;
  }

  static String postgresPrograms() throws Exception {
    return HostLab.shell("ls -d /usr/lib/postgresql/*/bin | tail -1");
  }

  private void run(String lines, String host) throws Exception {
    String cd = "cd /";
    for (String line : lines.lines().toList()) {
      if (line.startsWith("pk ")) {
        System.out.print(
            lab.pk(
                WORD.matcher(line)
                    .results()
                    .skip(1)
                    .map(word -> word.group().replace("\"", ""))
                    .toList()));
      } else if (line.startsWith("cd ")) {
        cd = line;
      } else {
        lab.on(host, "set -e; " + cd + "; " + line);
      }
    }
  }
}
