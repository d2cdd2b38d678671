package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.core.policy.model.Attribute;
import io.pacekeeper.core.policy.model.AttributeSet;
import io.pacekeeper.core.policy.model.CloneDefinition;
import io.pacekeeper.core.policy.model.ClusterHeader;
import io.pacekeeper.core.policy.model.NodeDefinition;
import io.pacekeeper.core.policy.model.NodeState;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.model.PrimitiveDefinition;
import io.pacekeeper.core.policy.model.ResourceDefinition;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Imports Pacemaker's own scenarios whose agents are Dummy or Stateful. They are not part of the
 * project.
 */
@Tag("thorough")
class ImportConformanceTest {
  static final Path SCENARIOS =
      Path.of(System.getProperty("pacemaker.oracle", "../../shared/pacemaker-3"), "xml");
  private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");

  @Test
  void everythingRunsWherePacemakerPutsItButForTheNamedDeviations() throws Exception {
    assumeTrue(Files.isDirectory(SCENARIOS), "skipped: there are no scenarios in " + SCENARIOS);
    Map<String, List<String>> results = new TreeMap<>();
    try (Stream<Path> files = Files.list(SCENARIOS)) {
      for (Path file : files.sorted().toList()) {
        ImportedCluster imported = CibFile.read(file, NOW);
        List<String> types =
            imported.cib().primitives().stream()
                .map(WorkingPrimitive::definition)
                .filter(one -> !isDevice(one))
                .map(PrimitiveDefinition::type)
                .toList();
        if (!types.isEmpty() && Set.of("Dummy", "Stateful").containsAll(types)) {
          assertThat(imported.cib().unsupported())
              .as("%s", file)
              .noneMatch(line -> line.matches("resource [^ ]+: .*"));
          results
              .computeIfAbsent(result(imported), any -> new ArrayList<>())
              .add(file.getFileName().toString());
        }
      }
    }
    results.forEach((result, names) ->
        System.out.println(result + ": " + names.size() + (names.size() < 20 ? " " + names : "")));

    // docs/pacemaker-scheduler.md explains these.
    assertThat(results.get("different"))
        .containsExactly("ticket-promoted-21.xml", "ticket-promoted-9.xml");
    assertThat(results.get("equal")).hasSizeGreaterThan(200);
  }

  private static String result(ImportedCluster imported) {
    ImportPreview recorded = ImportPreview.of(imported);
    if (recorded.ours().equals(recorded.pacemakers())) {
      return "equal";
    }
    ImportPreview fresh =
        ImportPreview.of(
            ImportedCluster.of(
                PacemakerCluster.of(withoutDeviations(imported.cib()), NOW), List.of()));
    if (fresh.ours().equals(fresh.pacemakers())) {
      return "equal without history, devices and the order of the file";
    }
    boolean named =
        imported.cib().unsupported().stream()
            .anyMatch(line -> line.matches("(constraint|group) .*"));

    return named ? "a constraint or group is not supported" : "different";
  }

  /** Returns a cluster that starts from nothing, has no devices, and lists everything by name. */
  static PolicyInput withoutDeviations(PacemakerCluster cib) {
    PolicyInput in = cib.input();
    Map<String, String> options = cib.values(in.options(), cib.context());
    options.putAll(Map.of("fencing-enabled", "false", "stonith-enabled", "false"));
    Map<String, String> scores = new TreeMap<>();
    cib.primitives().forEach(one -> scores.put("master-" + one.definition().id(), "1"));
    return new PolicyInput(
        new ClusterHeader(true, null, in.header().featureSet(), in.header().executionDate(), false),
        sets(options),
        in.nodes().stream().sorted(Comparator.comparing(NodeDefinition::name)).toList(),
        in.resources().stream()
            .filter(one -> !isDevice(content(one)))
            .sorted(Comparator.comparing(one -> content(one).id()))
            .toList(),
        in.constraints(),
        in.tags(),
        in.resourceDefaults(),
        in.resourceParameterDefaults(),
        in.operationDefaults(),
        in.tickets(),
        in.nodes().stream()
            .map(node ->
                new NodeState(
                    node.id(),
                    node.name(),
                    "true",
                    "online",
                    "member",
                    "member",
                    sets(scores),
                    List.of()))
            .toList());
  }

  private static List<AttributeSet> sets(Map<String, String> values) {
    return List.of(
        new AttributeSet(
            "set",
            0,
            List.of(),
            values.entrySet().stream()
                .map(one -> new Attribute(one.getKey(), one.getValue()))
                .toList()));
  }

  private static ResourceDefinition content(ResourceDefinition resource) {
    return resource instanceof CloneDefinition clone ? clone.child() : resource;
  }

  private static boolean isDevice(ResourceDefinition resource) {
    return resource instanceof PrimitiveDefinition primitive
        && primitive.standard().equals("stonith");
  }
}
