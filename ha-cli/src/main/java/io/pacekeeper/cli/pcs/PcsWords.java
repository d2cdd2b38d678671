package io.pacekeeper.cli.pcs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Turns the spellings of pcs into those of pk. It only exchanges whole arguments, and leaves every
 * line alone that pk understands by itself.
 */
public final class PcsWords {
  private static final String AT_ONCE =
      "pk changes the cluster itself, not a CIB file: leave out -f and cib-push. To let several changes take effect together, type them between pk maintenance on and pk maintenance off";

  /**
   * The first row that matches counts. After {@code =} come the commands of pk, which get the rest
   * of the line; after {@code !} comes a refusal. A word in capitals stands for a name, and {@code
   * $} means that only options of pk itself follow. An option matches anywhere in the rest.
   */
  private static final String TABLE =
      """
      status nodes corosync = status membership
      status corosync = status membership
      status quorum = status membership
      status resources = resource status
      status groups = resource status
      status cluster = cluster status
      status --full = status
      status xml ! pk has no status in XML: use pk status --json
      config $ = resource config; constraint list --full; resource defaults; property list
      config backup ! use pk cluster backup FILE, and pk cluster restore FILE to bring it back
      cluster cib ! %1$s; pk config shows what is configured
      cluster cib-push ! %1$s; pk cluster import makes a new cluster of a CIB
      cluster edit ! edit the output of pk config show, and give it to pk config apply
      cluster standby = node standby
      cluster unstandby = node unstandby
      cluster auth ! %5$s
      host auth -u ! %5$s
      cluster setup --name = cluster setup
      cluster sync ! %6$s
      cluster reload ! %6$s
      cluster verify ! pk checks each change when it is made: pk verify checks the running cluster
      property show = property list
      constraint show = constraint list
      constraint --full $ = constraint list --full
      acl ! pk has fixed roles: see pk access --help
      resource show --full = resource config
      resource show $ = resource status
      resource show = resource config
      resource list = resource agents
      resource group list = resource status
      resource ungroup = resource group remove
      resource master = resource promotable
      resource safe-disable = resource disable --safe
      resource move-with-constraint = resource move --sticky
      resource ban --promoted ! %2$s
      resource ban --master ! %2$s
      resource clear --promoted ! %3$s
      resource clear --master ! %3$s
      resource unmanage --monitor ! to pause the monitors, too, use pk resource maintenance
      resource manage --monitor ! to resume the monitors, use pk resource unmaintenance
      resource failcount reset ID NODE = resource cleanup ID --node NODE
      resource failcount reset = resource cleanup
      resource failcount show ID NODE = resource failcount ID --node NODE
      resource failcount show = resource failcount
      resource defaults config = resource defaults
      resource op defaults config = resource op defaults
      resource op add ! %4$s
      resource op remove ! %4$s
      resource op delete ! %4$s
      resource debug-monitor ! pk asks a node for that: use pk resource debug monitor RESOURCE NODE
      resource debug-stop ! pk asks a node for that: use pk resource debug stop RESOURCE NODE
      resource debug-start ! a start by hand could run a resource twice: pk resource cleanup lets the cluster try again, and pk status shows why it fails
      resource debug-promote ! only the cluster promotes: use pk resource move RESOURCE NODE --promoted
      resource debug-demote ! only the cluster demotes: use pk resource meta RESOURCE target-role=Unpromoted
      resource relations ! use pk constraint list --full, or pk resource explain RESOURCE
      resource relocate ! pk rebalance moves what would be placed better without stickiness
      stonith $ = resource config --devices
      stonith config = resource config --devices
      stonith show --full = resource config --devices
      stonith show = resource config --devices
      stonith status ! a device is no resource here: pk verify says whether the nodes can use it, and pk stonith config shows it
      stonith list = fence device agents
      stonith describe = fence device describe
      stonith create = fence device create
      stonith update ! give all settings of the device again, to pk fence device create --replace
      stonith delete = fence device delete
      stonith remove = fence device delete
      stonith level $ = resource config --devices
      stonith level config = resource config --devices
      stonith level add LEVEL NODE = fence device level NODE --add LEVEL
      stonith level clear target NODE $ = fence device level NODE
      stonith level clear NODE $ = fence device level NODE
      stonith level ! name all levels that a node is to have: pk fence device level NODE DEVICE,... DEVICE,...
      stonith fence = fence node --wait=5m
      stonith confirm = fence confirm
      stonith history $ = fence history
      stonith history show = fence history
      stonith sbd ! pk needs no SBD for Java services, which end with the lease of their node: for agents, use pk fence device create
      stonith ! stonith takes config, list, describe, create, delete, level, fence, confirm and history show: see pk fence --help
      """
          .formatted(
              AT_ONCE,
              "a ban is for all roles: use pk resource move RESOURCE --promoted, or pk constraint location RESOURCE avoids NODE role=promoted",
              "pk resource clear RESOURCE ends a switchover and all bans: to end only one of them, use pk constraint remove",
              "a resource has each operation once: change it with pk resource update RESOURCE op OPERATION NAME=VALUE",
              "pk has no pcsd to log in to: pk host auth NODE... checks the credentials of nodes",
              "pk has no corosync.conf, so leave this out: all nodes read each change from the store");

  /** Other spellings of arguments, by command. One that ends in {@code =} keeps its value. */
  private static final Map<String, Map<String, String>> ARGUMENTS =
      Map.of(
          "resource create", Map.of("--clone", "clone", "--master", "promotable"),
          "resource move", Map.of("lifetime=", "--for="),
          "resource ban", Map.of("lifetime=", "--for="),
          "resource cleanup", Map.of("node=", "--node="),
          "resource refresh", Map.of("node=", "--node="),
          "resource failcount", Map.of("node=", "--node="));

  private PcsWords() {}

  /**
   * Returns the command lines of pk that a line stands for; mostly the line itself.
   *
   * @param root has the options that may come before the command
   * @throws IllegalArgumentException with what to do instead, if pk does it in another way
   */
  public static List<List<String>> translate(CommandSpec root, List<String> line) {
    int start = commandStart(root, line);
    List<String> words = line.subList(start, line.size());
    if (words.stream().takeWhile(word -> !word.equals("--")).anyMatch("-f"::equals)) {
      throw new IllegalArgumentException(AT_ONCE);
    }
    return commands(root, words).stream()
        .map(command -> Stream.concat(line.stream().limit(start), arguments(command)).toList())
        .toList();
  }

  /** Returns the index of the first argument after the options of pk itself. */
  public static int commandStart(CommandSpec root, List<String> line) {
    int at = 0;
    while (at < line.size()) {
      String[] parts = line.get(at).split("=", 2);
      OptionSpec option = root.optionsMap().get(parts[0]);
      if (option == null) {
        return at;
      }
      at += parts.length == 1 ? 1 + option.arity().min() : 1;
    }
    return line.size();
  }

  private static List<List<String>> commands(CommandSpec root, List<String> words) {
    for (String row : TABLE.lines().toList()) {
      String[] sides = row.split(" [=!] ", 2);
      Map<String, String> names = new HashMap<>();
      List<String> rest = new ArrayList<>(words);
      if (!take(root, sides[0], rest, names)) {
        continue;
      } else if (row.startsWith(sides[0] + " !")) {
        throw new IllegalArgumentException(sides[1]);
      }
      return Stream.of(sides[1].split("; ", -1))
          .map(command ->
              Stream.of(command.split(" ", -1)).map(word -> names.getOrDefault(word, word)))
          .map(command -> Stream.concat(command, rest.stream()).toList())
          .toList();
    }
    return List.of(words);
  }

  /** Takes the words of a pattern out of a line, and returns whether it has them all. */
  private static boolean take(
      CommandSpec root, String pattern, List<String> rest, Map<String, String> names) {
    for (String wanted : pattern.split(" ", -1)) {
      boolean matches;
      if (wanted.equals("$")) {
        matches =
            commandStart(root, rest) == rest.size()
                && Collections.disjoint(rest, Set.of("-h", "--help"));
      } else if (wanted.startsWith("-")) {
        matches = rest.remove(wanted);
      } else {
        String word = rest.isEmpty() ? "" : rest.remove(0);
        matches = wanted.matches("[A-Z]+") ? word.matches("[^-=][^=]*") : word.equals(wanted);
        names.put(wanted, word);
      }
      if (!matches) {
        return false;
      }
    }
    return true;
  }

  private static Stream<String> arguments(List<String> command) {
    Map<String, String> spellings =
        ARGUMENTS.getOrDefault(String.join(" ", command.stream().limit(2).toList()), Map.of());
    return command.stream()
        .map(word -> {
          String name = word.contains("=") ? word.substring(0, word.indexOf('=') + 1) : word;
          return spellings.getOrDefault(name, name) + word.substring(name.length());
        });
  }
}
