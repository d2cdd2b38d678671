package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * An agent sees here what it has recorded under Pacemaker 2.1.5, but for the listed differences.
 */
@Tag("thorough")
class AgentViewTest {
  /** What differs in every event, as the Javadoc of OcfAgent lists it. */
  private static final Pattern DIFFERENT =
      Pattern.compile(
          String.join(
              "|",
              "clone|notify_.*_resource|on_node_uuid",
              "role|notify_(all|available)_uname|notify_key_.*",
              "name|promotable",
              "tool.(missing|deleted)_private"));

  /** Pacemaker also notifies of operations that have failed, or that a fencing implies. */
  private static final Set<String> OTHER_NOTIFICATIONS =
      Set.of("failed promotion", "failed demotion", "lost host");

  @TempDir Path folder;

  @Test
  void anAgentSeesWhatItSawUnderPacemaker() throws Exception {
    try (HostLab lab = new HostLab(folder)) {
      List<String> ours = new RecordedLife(lab, new ComparedCluster.Pacekeeper(lab)).record();
      Files.write(Path.of("target/under-pacekeeper.txt"), ours);
      assertSameAsRecording(ours);
    }
  }

  @Test
  @EnabledIfSystemProperty(
      named = "pacekeeper.pacemaker",
      matches = "true",
      disabledReason = "it runs Pacemaker's daemons as root: ask with -Dpacekeeper.pacemaker=true")
  void theRecordingIsWhatPacemakerDoes() throws Exception {
    try (HostLab lab = new HostLab(folder, "/usr/sbin/pacemakerd", "/usr/sbin/corosync")) {
      List<String> theirs = new RecordedLife(lab, new ComparedCluster.Pacemaker(lab)).record();
      Files.write(Path.of("target/under-pacemaker.txt"), theirs);
      assertSameAsRecording(theirs);
    }
  }

  private static void assertSameAsRecording(List<String> lines) throws IOException {
    List<String> recording =
        Resources.readLines(
            Resources.getResource(AgentViewTest.class, "under-pacemaker.txt"),
            StandardCharsets.UTF_8);
    assertThat(comparable(lines)).containsExactlyElementsOf(comparable(recording));
  }

  private static List<String> comparable(List<String> lines) {
    List<String> all = new ArrayList<>();
    RecordedAction.byEvent(lines)
        .forEach((event, actions) -> {
          boolean other = OTHER_NOTIFICATIONS.contains(event);
          for (int i = 0; i < actions.size(); i++) {
            RecordedAction action = actions.get(i);
            boolean extra = i + 1 < actions.size() && isExtra(action, actions.get(i + 1));
            if (!extra && !(other && action.name().matches("post-.*|pre-(demote|stop|start)"))) {
              all.add(
                  "%s: %s %s %s"
                      .formatted(event, action.host(), action.name(), facts(action, other)));
            }
          }
        });
    // Pacemaker also restarts the former primary, which has not failed.
    all.removeIf(line -> line.matches("failed promotion: host2 (stop|start) .*"));
    return all;
  }

  /** A probe precedes each stop, and instances that start side by side are reported one by one. */
  private static boolean isExtra(RecordedAction action, RecordedAction next) {
    return action.host().equals(next.host())
        && (action.name() + " " + next.name()).matches("probe stop|post-start post-start");
  }

  private static Map<String, String> facts(RecordedAction action, boolean onlyElection) {
    Map<String, String> facts = new TreeMap<>(action.facts());
    facts.keySet().removeIf(DIFFERENT.asMatchPredicate());
    facts.putIfAbsent("interval", "0");
    if (action.name().equals("demote")) {
      facts.remove("tool.role"); // Pacemaker does not always list the instance on its node.
    }
    if (onlyElection) {
      facts
          .keySet()
          .removeIf(name -> name.startsWith("notify_") && !name.equals("notify_promote_uname"));
      facts.put("voters", action.voters().toString());
    }
    return facts;
  }
}
