package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.PlannedWork;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Warns once of a wanted resource that is left without a node, and logs when it is back. */
final class UnplacedWarnings {
  private static final BackgroundLog LOG = new BackgroundLog(UnplacedWarnings.class);

  private final Set<String> warned = new HashSet<>();
  private long term;

  void explain(Effect.Explain request, Consumer<? super ClusterEvent> events) {
    if (term != request.term()) {
      warned.clear(); // Another DC may have seen them come back.
      term = request.term();
    }
    ClusterView view = ClusterView.of(request.documents(), request.now());
    ClusterStatus status = view.status();
    Set<String> wanted = new HashSet<>();
    status.instances().stream()
        .filter(count -> count.wanted() > 0)
        .forEach(count -> wanted.add(count.resource()));
    // A clean shutdown leaves a resource idle.
    status.resources().stream()
        .filter(one -> one.idleBecause() != null)
        .forEach(one -> wanted.remove(InstanceName.resource(one.id())));
    warned.retainAll(wanted);
    for (String id : List.copyOf(warned)) {
      if (!request.inactive().contains(id) && warned.remove(id)) {
        LOG.info("{} is active again", id);
      }
    }
    PlannedWork planned = new PlannedWork(status, view.cib());
    // What only waits has the cause of what it waits for, so they share a warning.
    Set<String> texts = new LinkedHashSet<>();
    for (InstanceCount count : status.instances()) {
      String id = count.resource();
      if (count.missing() > count.changing()
          && wanted.contains(id)
          && request.inactive().contains(id)
          && !planned.explains(count)
          && warned.add(id)) {
        texts.add(
            count.cause() == null
                ? "more resources are left without a node: pk status lists them"
                : count.cause() + ": " + count.remedy());
      }
    }
    texts.forEach(text ->
        events.accept(new ClusterEvent.Warned(request.node(), text, Warning.Kind.RESOURCE)));
  }
}
