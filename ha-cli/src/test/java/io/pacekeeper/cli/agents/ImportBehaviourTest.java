package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.policy.model.NodeDefinition;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.unpack.Unpacking;
import io.pacekeeper.pacemaker.CibReader;
import io.pacekeeper.pacemaker.CibWriter;
import io.pacekeeper.programs.CrmSimulate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Imports a running cluster once. Then a node is lost, an attribute changes or time passes, and
 * everything has to end where {@code crm_simulate} puts it.
 */
class ImportBehaviourTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final int MAX_TRANSITIONS = 4;

  @TempDir Path folder;
  private final Set<Map<String, List<String>>> outcomes = new HashSet<>();
  private int comparisons;

  @BeforeEach
  void needsPacemaker() {
    assumeTrue(CrmSimulate.installed(), CrmSimulate.absence());
  }

  @Tag("slow")
  @Test
  void rulesSetsAndZonesGoOnWorking() throws Exception {
    Path file = Path.of(Resources.getResource(getClass(), "constraints.xml").toURI());
    ImportedCluster imported = CibFile.read(file, NOW);

    assertThat(imported.cib().unsupported()).isEmpty();
    assertThat(differences(imported.cib())).isEmpty();
    assertThat(outcomes).hasSizeGreaterThan(5);
  }

  @Tag("thorough")
  @Test
  void pacemakersOwnScenariosGoOnWorking() throws Exception {
    Path scenarios = ImportConformanceTest.SCENARIOS;
    assumeTrue(Files.isDirectory(scenarios), "skipped: there are no scenarios in " + scenarios);
    Pattern wanted =
        Pattern.compile(
            "<rule |<resource_set |node-attribute=|resource-discovery=|influence=|then-action=\"(?!start)");
    Map<String, List<String>> different = new TreeMap<>();
    int compared = 0;
    try (Stream<Path> files = Files.list(scenarios)) {
      for (Path file : files.sorted().toList()) {
        if (wanted.matcher(Files.readString(file)).find()) {
          PacemakerCluster cib = CibFile.read(file, NOW).cib();
          if (cib.unsupported().stream()
              .allMatch(line -> line.matches("(agent of|fencing device|operation) .*"))) {
            different.put(file.getFileName().toString(), differences(cib));
            compared++;
          }
        }
      }
    }
    different.values().removeIf(List::isEmpty);
    System.out.println(compared + " scenarios, " + comparisons + " comparisons");
    different.forEach((name, lines) -> System.out.println(name + " " + lines));
    assertThat(compared).isGreaterThan(100);
    // docs/pacemaker-scheduler.md explains these.
    assertThat(different.keySet())
        .containsExactly(
            "promoted-failed-demote.xml",
            "ticket-promoted-20.xml",
            "ticket-promoted-21.xml",
            "ticket-promoted-9.xml");
  }

  private List<String> differences(PacemakerCluster source) throws Exception {
    PolicyInput fresh = ImportConformanceTest.withoutDeviations(source);
    String xml = new CibWriter().write(fresh);
    if (fresh.resources().size() < source.input().resources().size()) {
      // Constraints may still name the fencing devices, which the schema forbids.
      xml = xml.replaceFirst("validate-with=\"[^\"]*\"", "validate-with=\"none\"");
    }
    String running = settled(xml, NOW);
    ImportedCluster imported = imported(running, NOW);
    List<String> found = new ArrayList<>();
    List<NodeDefinition> nodes = source.input().nodes();
    for (NodeDefinition node : nodes.stream().limit(nodes.size() > 1 ? 3 : 0).toList()) {
      String lost =
          running.replaceFirst(
              "(?s)<node_state (?:[^>]* )?uname=\""
                  + Pattern.quote(node.name())
                  + "\".*?</node_state>",
              "");
      assertThat(lost).isNotEqualTo(running);
      compare("without " + node.name(), imported, lost, NOW, found);
    }
    Matcher read =
        Pattern.compile("[ -]attribute=\"([^#\"]+)\"(?:[^>]* value=\"([^\"]*)\")?")
            .matcher(running);
    Set<String> tried = new HashSet<>();
    while (read.find()) {
      for (String value : List.of(Objects.requireNonNullElse(read.group(2), "0"), "1000")) {
        String pair = "name='%s' value='%s'".formatted(read.group(1), value);
        if (tried.add(pair)) {
          compare(pair, imported, withAttribute(running, pair), NOW, found);
        }
      }
    }
    if (running.contains("<date_expression")) {
      for (int days : List.of(5, 700)) {
        compare(days + " days later", imported, running, NOW.plus(Duration.ofDays(days)), found);
      }
    }
    return found;
  }

  /** Gives the first node a transient attribute, which wins over a permanent one. */
  private static String withAttribute(String xml, String pair) {
    return xml.replaceFirst(
        "(?s)<transient_attributes.*?<instance_attributes[^>]*>",
        "$0<nvpair id='changed' " + Matcher.quoteReplacement(pair) + "/>");
  }

  private void compare(
      String change, ImportedCluster imported, String changed, Instant now, List<String> found)
      throws Exception {
    // The nodes bring all their attributes along, and the configuration is that from before.
    ImportedCluster later =
        new ImportedCluster(
            imported(changed, now).cib(),
            imported.config(),
            Maps.transformValues(
                imported.nodes(),
                node ->
                    new NodeDocument(
                        node.standby(),
                        node.maintenance(),
                        new TreeMap<>(),
                        List.of(),
                        node.capacity())));
    Map<String, List<String>> ours = ImportPreview.of(later).ours();
    Map<String, List<String>> theirs = new TreeMap<>();
    ours.keySet().forEach(id -> theirs.put(id, new ArrayList<>()));
    ImportPreview.addRunning(
        Unpacking.unpack(parse(settled(changed, now)), later.cib().decided().time()).working(),
        theirs);
    comparisons++;
    outcomes.add(theirs);
    if (!ours.equals(theirs)) {
      found.add(change + ": " + Maps.difference(ours, theirs).entriesDiffering());
    }
  }

  /** Returns the CIB after Pacemaker has done all that it wants to. */
  private String settled(String xml, Instant now) throws IOException {
    String state = xml;
    for (int i = 0; i < MAX_TRANSITIONS; i++) {
      Path in = Files.writeString(folder.resolve("in.xml"), undated(state));
      Path out = folder.resolve("out.xml");
      CrmSimulate.Answer answer =
          CrmSimulate.run(
                  List.of("-S", "-x", in.toString(), "-O", out.toString(), "-t", now.toString()),
                  folder)
              .orElseThrow();
      assertThat(answer.status()).as(answer.text()).isZero();
      state = Files.readString(out);
      if (!answer.text().contains("Resource action:")) {
        break;
      }
    }
    return undated(state);
  }

  private static String undated(String xml) {
    return xml.replaceFirst(" execution-date=\"\\d+\"", "");
  }

  private static ImportedCluster imported(String xml, Instant now) throws Exception {
    return ImportedCluster.of(PacemakerCluster.of(parse(xml), now), List.of());
  }

  private static PolicyInput parse(String xml) throws Exception {
    return new CibReader().read(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
  }
}
