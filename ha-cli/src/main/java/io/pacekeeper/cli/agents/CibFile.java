package io.pacekeeper.cli.agents;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.pacemaker.CibImport;
import io.pacekeeper.pacemaker.CibLimits;
import io.pacekeeper.pacemaker.CibReader;
import io.pacekeeper.pacemaker.InvalidCibException;
import io.pacekeeper.pacemaker.Omission;
import io.pacekeeper.runtime.file.FileProblem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Reads the file of a CIB for an import, with the sections that no decision depends on. */
final class CibFile {
  private static final String ACLS = "ACLs: give roles with pk access";

  /**
   * What the reader leaves out of the header and the status, and the sections that are read here.
   */
  private static final Pattern BOOKKEEPING =
      Pattern.compile("cib|node_state|ticket_state|lrm\\w*|acls|alerts|fencing-topology");

  private static final Map<String, String> SECTIONS =
      Map.of(
          "alert",
          "alerts: only the builder of a node can add them",
          "acl_role",
          ACLS,
          "acl_target",
          ACLS,
          "acl_group",
          ACLS);

  private CibFile() {}

  static ImportedCluster read(Path file, Instant now) {
    ListMultimap<String, Map<String, String>> entries = LinkedListMultimap.create();
    List<String> warnings = new ArrayList<>();
    List<Omission> leftOut = new ArrayList<>();
    try (InputStream in = Files.newInputStream(file)) {
      PacemakerCluster cib =
          PacemakerCluster.of(
              CibImport.read(
                  new CibReader(CibLimits.DEFAULT, entries::put), in, leftOut::add, warnings::add),
              now);
      cib.differences().addAll(warnings);
      leftOut.removeIf(what -> BOOKKEEPING.matcher(what.element()).matches());
      for (Omission what : leftOut) {
        ("description".equals(what.attribute()) ? cib.differences() : cib.unsupported())
            .add(what.words() + " is not imported");
      }
      entries.keySet().stream()
          .map(SECTIONS::get)
          .filter(Objects::nonNull)
          .forEach(cib.unsupported()::add);
      return ImportedCluster.of(cib, topologies(cib, entries.get("fencing-level")));
    } catch (InvalidCibException | IllegalArgumentException e) {
      throw new HaException(file + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new HaException("cannot read " + file + ": " + FileProblem.reason(e), e);
    } catch (StackOverflowError e) {
      throw new HaException(
          file
              + ": a chain of constraints is too long; run again with PACEKEEPER_JAVA_OPTS=-Xss64m",
          e);
    }
  }

  /**
   * Gives each node its own topology. As in Pacemaker, its name wins over patterns and attributes.
   */
  private static List<FencingTopology> topologies(
      PacemakerCluster cib, List<Map<String, String>> levels) {
    List<FencingTopology> topologies = new ArrayList<>();
    for (Map<String, String> level : levels) {
      if (cib.decided().nodes().stream()
          .noneMatch(node -> node.name().equals(level.get("target")))) {
        cib.differences()
            .add(
                "the fencing level "
                    + level.get("id")
                    + " holds only for the nodes that it matches now");
      }
    }
    for (WorkingNode node : cib.decided().nodes()) {
      List<Map<String, String>> named =
          levels.stream().filter(level -> node.name().equals(level.get("target"))).toList();
      List<List<String>> devices =
          (named.isEmpty() ? levels.stream().filter(level -> matches(level, node)) : named.stream())
              .sorted(Comparator.comparing(level -> level.getOrDefault("index", "")))
              .map(level -> List.of(level.getOrDefault("devices", "").split(",", -1)))
              .toList();
      if (!devices.isEmpty()) {
        topologies.add(new FencingTopology(FencingTopology.Match.NODE, node.name(), devices));
      }
    }
    return topologies;
  }

  private static boolean matches(Map<String, String> level, WorkingNode node) {
    String pattern = level.get("target-pattern");
    String value = node.attribute(level.getOrDefault("target-attribute", ""));
    return pattern != null
        ? Pattern.compile(pattern).matcher(node.name()).find()
        : value != null && value.equals(level.get("target-value"));
  }
}
