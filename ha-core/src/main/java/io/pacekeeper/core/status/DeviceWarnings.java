package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.fencing.FencingSetup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Finds what is wrong with the fencing devices of a cluster. */
record DeviceWarnings(DocumentSet documents, Collection<NodeState> nodes) {

  /**
   * Returns warnings: devices that cannot work, nodes without their code, and devices that fail.
   */
  List<Problem> of(ConfigDocument config) {
    FencingSetup setup = FencingSetup.of(config);
    List<Problem> warnings = new ArrayList<>(setup.warnings());
    warnings.addAll(setup.unusedHeuristics());
    setup.devices().keySet().forEach(device -> add(device, warnings));
    return warnings;
  }

  private void add(String device, List<Problem> warnings) {
    List<String> without = new ArrayList<>();
    List<Problem> failing = new ArrayList<>();
    for (NodeState node : nodes) {
      MemberDocument member =
          node.membership() == Membership.ONLINE
              ? documents.get(DocumentKey.member(node.name()), MemberDocument.class)
              : null;
      String problem = member == null ? "" : member.devices().get(device);
      if (problem == null) {
        without.add(node.name());
      } else if (!problem.isEmpty()) {
        failing.add(
            Problem.brief(
                "fencing device %s cannot be used from %s: %s"
                    .formatted(device, node.name(), problem),
                "check the device, its settings, and that %s reaches it".formatted(node.name())));
      }
    }
    if (!without.isEmpty()) {
      warnings.add(
          Problem.of(
              "fencing device %s cannot be used from %s, because its code is missing there"
                  .formatted(device, String.join(", ", without)),
              "register it on every node, as any node may become DC"));
    }
    warnings.addAll(failing);
  }
}
