package io.pacekeeper.simulator.costs.play;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.simulator.costs.draw.Service;
import io.pacekeeper.simulator.costs.draw.Shape;
import io.pacekeeper.simulator.costs.draw.Tie;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Declares the services of a draw on a node. */
final class Application {
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(20);

  private final Stage stage;
  private final Map<Service, JobWork> jobs = new LinkedHashMap<>();

  Application(Stage stage) {
    this.stage = stage;
    for (Service service : stage.draw().services()) {
      if (service.shape() == Shape.JOB) {
        jobs.put(service, new JobWork(stage, service));
      }
    }
  }

  List<JobWork> jobs() {
    return List.copyOf(jobs.values());
  }

  void declare(NodeBuilder<?> builder, String node) {
    for (Service service : stage.draw().services()) {
      JobWork work = jobs.get(service);
      builder.resource(work == null ? service(service, node) : job(service, work, node));
    }
  }

  private Resource job(Service job, JobWork work, String node) {
    return Job.cron(job.id(), JobWork.SCHEDULE, ZoneOffset.UTC, run -> work.run(run, node))
        .repeatInterrupted(stage.draw().runs().repeated())
        .resource(resource -> constrain(resource, job))
        .build();
  }

  private Resource service(Service service, String node) {
    Duration interval = Duration.ofSeconds(service.interval());
    Resource.Builder resource =
        Resource.of(service.id(), () -> new Agent(stage, service, node))
            .monitor(interval, CHECK_TIMEOUT);
    switch (service.shape()) {
      case CLONE -> resource.cloned(clone -> clone.interleave(true));
      case SHARDS -> resource.shards(Shape.SHARD_COUNT);
      case PRIMARY ->
          resource
              .promotable(clone -> clone.interleave(true))
              .monitor(interval, CHECK_TIMEOUT, OnFail.RESTART, Role.PROMOTED);
      case SINGLE, JOB -> {}
    }
    constrain(resource, service);
    return resource.build();
  }

  private void constrain(Resource.Builder resource, Service service) {
    List<Service> services = stage.draw().services();
    Service.Preference preference = service.preference();
    if (preference != null) {
      resource.prefers(preference.node(), preference.score());
    }
    if (services.stream()
        .anyMatch(member -> member.tie() == Tie.GROUP && service.equals(member.other()))) {
      resource.group("g" + service.id(), 0);
    }
    Service other = service.other();
    if (other != null) {
      switch (service.tie()) {
        case GROUP -> resource.group("g" + other.id(), services.indexOf(service));
        case APART -> resource.colocate(other.id(), -Score.INFINITY);
        case BESIDE -> putBeside(resource, service, other);
        case NONE -> {}
      }
    }
  }

  private static void putBeside(Resource.Builder resource, Service service, Service other) {
    if (other.shape() == Shape.PRIMARY) {
      resource
          .colocate(other.id(), Score.INFINITY, Role.STARTED, Role.PROMOTED)
          .afterPromotion(other.id());
    } else if (service.shape() == Shape.PRIMARY && other.shape() == Shape.SINGLE) {
      // As a primary follows its address.
      resource.colocate(other.id(), Score.INFINITY, Role.PROMOTED, Role.STARTED);
    } else {
      resource.colocate(other.id(), Score.INFINITY).after(other.id());
    }
  }
}
