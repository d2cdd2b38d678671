package io.pacekeeper.core.status;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.KindsInForce;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.policy.explain.Cause;
import io.pacekeeper.core.scheduler.explain.CodeObstacles;
import org.jspecify.annotations.Nullable;

/** Knows which nodes have the Java code of a service, and must not run it. */
record UnusedCode(DocumentSet documents, Cib cib, KindsInForce kinds) implements CodeObstacles {

  @Override
  public @Nullable Cause cause(String resource, String node) {
    NodeState state = cib.nodes().get(node);
    DeclaredDocument declared = documents.get(DocumentKey.declared(node), DeclaredDocument.class);
    ResourceDefinition own =
        declared == null ? null : declared.declarations().resources().get(resource);
    if (own == null
        || state == null
        || state.membership() != NodeState.Membership.ONLINE
        || state.agents().contains(resource)) {
      return null;
    }
    if (kinds.withheld().contains(resource)) {
      return new Cause("a change of release holds it back", "see the warnings of pk status");
    }
    return ResourceKind.of(own).equals(kinds.kinds().get(resource))
        ? null
        : new Cause("its code there is of another kind", "deploy the release in force on " + node);
  }

  /** Returns how many nodes must not run their code. */
  int count(String resource) {
    return (int)
        cib.nodes().keySet().stream().filter(node -> cause(resource, node) != null).count();
  }
}
