package io.pacekeeper.runtime;

import io.pacekeeper.api.AlertScript;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.Resource;
import io.pacekeeper.runtime.event.AlertRunner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Where a node sends its events and decisions, as a {@link NodeBuilder} was told. */
final class NodeOutputs {
  final List<ClusterListener> listeners = new ArrayList<>();
  final List<AlertScript> alerts = new ArrayList<>();
  int alertThreads = AlertRunner.DEFAULT_THREADS;
  @Nullable Path schedulerInputs;
  int schedulerInputSeriesMax = SchedulerInputFiles.DEFAULT_MAX;

  /** Returns a node with these outputs. */
  RuntimeNode newNode(
      RuntimeSettings settings,
      List<Resource> resources,
      @Nullable Function<? super SavedInput, byte[]> format) {
    return new RuntimeNode(
        settings, resources, listeners, alertRunner(settings), inputSeries(settings, format));
  }

  private @Nullable AlertRunner alertRunner(RuntimeSettings settings) {
    return alerts.isEmpty()
        ? null
        : new AlertRunner(
            settings.cluster(),
            settings.node(),
            RuntimeSettings.version(),
            () -> settings.clock().now().wall(),
            alerts,
            alertThreads);
  }

  private @Nullable SchedulerInputFiles inputSeries(
      RuntimeSettings settings, @Nullable Function<? super SavedInput, byte[]> format) {
    Path folder = schedulerInputs;
    if (folder == null) {
      return null;
    }
    if (format == null) {
      throw new IllegalArgumentException("schedulerInputs is not supported by this kind of store");
    }
    return new SchedulerInputFiles(
        settings.cluster(), settings.node(), folder, schedulerInputSeriesMax, format);
  }
}
