package io.pacekeeper.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.NodeObserver;
import org.springframework.util.function.SingletonSupplier;

/** Makes an observation of each run. As with {@code @Scheduled}, that needs no further module. */
final class JobObservations implements NodeObserver {
  private final ObservationRegistry registry;
  private final HaNode node;

  /** Not before the first run, because a test may have a mock for the node. */
  private final SingletonSupplier<String> cluster;

  JobObservations(ObservationRegistry registry, HaNode node) {
    this.registry = registry;
    this.node = node;
    this.cluster = SingletonSupplier.of(() -> node.localStatus().cluster());
  }

  @Override
  public Running runBegins(String job) {

    Observation observation =
        Observation.createNotStarted("pacekeeper.job.run", registry)
            .contextualName("job " + job)
            .lowCardinalityKeyValue("cluster", cluster.obtain())
            .lowCardinalityKeyValue("node", node.name())
            .lowCardinalityKeyValue("resource", job)
            .start();
    Observation.Scope scope = observation.openScope();
    return (outcome, thrown) -> {
      scope.close();
      if (thrown != null) {
        observation.error(thrown);
      }
      String result =
          switch (outcome) {
            case SUCCESS -> "succeeded";
            case FAILURE -> "failed";
            case INTERRUPTED, REFUSED -> "interrupted";
          };
      observation.lowCardinalityKeyValue("result", result).stop();
    };
  }
}
