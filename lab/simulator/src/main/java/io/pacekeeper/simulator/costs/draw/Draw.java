package io.pacekeeper.simulator.costs.draw;

import java.util.List;

/**
 * A cluster with the default settings, and its one or two incidents.
 *
 * @param entries how much data the primary's copy has on each node
 * @param device whether the cluster has a fencing device
 * @param runs the runs of the job, if a service is a job
 */
public record Draw(
    List<Integer> entries,
    boolean device,
    List<Service> services,
    Scoring scoring,
    Runs runs,
    List<Incident> incidents) {
  /** The longest time of a play. */
  public static final int SECONDS = 1800;

  /** Returns the draw of a seed, which depends on nothing else. */
  public static Draw of(long seed) {
    return new Dice(seed).draw();
  }

  public int nodes() {
    return entries.size();
  }

  public Service service(String id) {
    return services.stream().filter(service -> service.id().equals(id)).findFirst().orElseThrow();
  }

  public boolean has(Shape shape) {
    return services.stream().anyMatch(service -> service.shape() == shape);
  }

  /** Returns the same cluster with one of the incidents, counted from 1. */
  public Draw withOnlyIncident(int number) {
    return new Draw(entries, device, services, scoring, runs, List.of(incidents.get(number - 1)));
  }

  @Override
  public String toString() {
    String scores =
        switch (scoring) {
          case INFINITY -> " entries " + entries;
          case ENTRIES -> " entries " + entries + " without INFINITY";
          case NONE -> " no scores";
        };
    return nodes()
        + (device ? " nodes, a device " : " nodes ")
        + services
        + (has(Shape.PRIMARY) ? scores : "")
        + (has(Shape.JOB) ? " " + runs : "")
        + " "
        + incidents;
  }
}
