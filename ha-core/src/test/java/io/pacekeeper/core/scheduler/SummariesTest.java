package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an explanation says first is so: where a resource is, and where it is to be. */
class SummariesTest {
  private static final String TWO_NODES = "node n1 standby\nnode n2\n";
  private static final String GROUP = TWO_NODES + "resource vip group=web:0 ";
  private static final int CLUSTERS = Boolean.getBoolean("pacekeeper.thorough") ? 5_000 : 200;
  private static final Pattern MOVES =
      Pattern.compile(
          "is (?:on|to move from|to stop on|to restart on|starting on) "
              + "([\\w ]+?)(?:,| to |:| and stays there|$)");
  private static final Pattern INSTANCES =
      Pattern.compile(
          "(?:^|now it )has (?:none|\\d+ instances? on ([\\w, ]+?))(?:, promoted on .*|, and waits"
              + " .*)?$");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "| state vip n1 started, server unmanaged, state server n1 started"
            + "| is on n1, is to be on n2, and waits for server, which is left alone",
        "| state vip n1 started, server maintenance, state server n1 started"
            + "| is on n1, is to be on n2, and waits for server, which is left alone",
        "| state vip n1 started, server, state server n1 blocked failed=stop:block"
            + "| is on n1, is to be on n2, and waits for server, which is left alone",
        "stopped | state vip n1 started, server unmanaged, state server n1 started"
            + "| is on n1, is to stop, and waits for server, which is left alone",
        "| state vip n2 failed failed=monitor:restart, server unmanaged, state server n2 started"
            + "| is on n2, is to restart there, and waits for server, which is left alone",
        "| state vip n1 started, server, state server n1 started"
            + "| is to move from n1 to n2: n1 is in standby",
        "stopped | state vip n1 started, server, state server n1 started"
            + "| is to stop and run nowhere: target-role is Stopped",
        "| state vip n2 started, server, state server n2 started | is on n2 and stays there",
        "| state vip n2 starting, server | is starting on n2",
        "| server | is to start on n2: inactive",
        "unmanaged | state vip n1 started, server | is left alone, because it is not managed"
      })
  void aMemberOfAGroup(String vip, String others, String summary) {
    StringBuilder cluster = new StringBuilder(GROUP + (vip == null ? "" : vip));
    for (String line : others.split(", ")) {
      cluster
          .append('\n')
          .append(
              line.startsWith("server")
                  ? "resource " + line.replaceFirst("server", "server group=web:1")
                  : line);
    }
    assertThat(summary(cluster.toString(), "vip")).isEqualTo("vip " + summary + ".");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cloned | | is to have 1 instance on n2; now it has none",
        "cloned | state r n1 started | is to have 1 instance on n2; now it has 1 instance on n1",
        "cloned | state r n2 starting | is to have 1 instance on n2; now it has none",
        "cloned | state r n2 started | has 1 instance on n2",
        "cloned stopped | state r n2 started | is to stop and run nowhere: target-role is Stopped",
        "promotable | state r n2 started | is to have 1 instance on n2, promoted on n2; now it has"
            + " 1 instance on n2",
        "promotable | state r n2 started promotion=promoted | has 1 instance on n2, promoted on n2"
      })
  void aClone(String clone, String state, String summary) {
    String cluster = TWO_NODES + "resource r " + clone + "\n" + (state == null ? "" : state);
    assertThat(summary(cluster, "r")).isEqualTo("r " + summary + ".");
  }

  private static String summary(String cluster, String resource) {
    Cib cib = Scenario.parse(cluster).cib(Comparator.naturalOrder());
    return Scheduler.explain(cib, resource, Scenario.NOW).summary();
  }

  @Test
  @Tag("slow")
  void whatIsSaidToBeSomewhereIsActiveThere() {
    for (long seed = 1; seed <= CLUSTERS; seed++) {
      String lines = String.join("\n", RandomCluster.withEverything(seed));
      Cib cib = Scenario.parse(lines).cib(Comparator.naturalOrder());
      for (String resource : cib.resources().keySet()) {
        String summary = Scheduler.explain(cib, resource, Scenario.NOW).summary();
        check(
            cib,
            resource,
            summary.substring(resource.length() + 1, summary.length() - 1),
            "seed " + seed + ":\n" + lines + "\n" + summary);
      }
    }
  }

  private static void check(Cib cib, String resource, String summary, String as) {
    List<String> active = new ArrayList<>();
    List<String> started = new ArrayList<>();
    for (NodeState node : cib.nodes().values()) {
      if (node.membership() == Membership.ONLINE) {
        node.resources()
            .forEach((name, state) -> note(resource, node, name, state, active, started));
      }
    }
    Matcher one = MOVES.matcher(summary);
    Matcher all = INSTANCES.matcher(summary);
    if (summary.startsWith("is left alone") || summary.startsWith("runs nowhere, because")) {
      return;
    } else if (summary.startsWith("runs nowhere")
        || summary.startsWith("is to start on")
        || summary.startsWith("is to be on")) {
      assertThat(active).as(as).isEmpty();
    } else if (summary.startsWith("is to stop and run nowhere")) {
      assertThat(active).as(as).isNotEmpty();
    } else if (one.lookingAt()) {
      assertThat(one.group(1).split(" and "))
          .as(as)
          .containsExactlyInAnyOrderElementsOf(active.stream().distinct().toList());
    } else {
      assertThat(all.find()).as(as).isTrue();
      assertThat(all.group(1) == null ? List.of() : List.of(all.group(1).split(", ")))
          .as(as)
          .isEqualTo(started.stream().distinct().toList());
    }
  }

  private static void note(
      String resource,
      NodeState node,
      String name,
      ResourceState state,
      List<String> active,
      List<String> started) {
    if (InstanceName.resource(name).equals(resource) && state.phase().isPossiblyActive()) {
      active.add(node.name());
      if (state.phase() != Phase.STARTING) {
        started.add(node.name());
      }
    }
  }
}
