package consumer;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;

/** Prints its last line once a service and a job run, and no endpoint is open for writing. */
@SpringBootApplication
@EnableScheduling
public class Shop {
  @Component
  @HaResource("ledger")
  public static class Ledger {
    @Start
    public void start() {}

    @Stop
    public void stop() {}
  }

  @Component
  public static class Check {
    @Autowired HaNode node;
    @Autowired ScheduledTaskHolder spring;
    @Autowired WebEndpointsSupplier actuator;

    @Transactional
    @Scheduled(fixedDelayString = "${delay:1000}", initialDelay = 2000)
    @HaJob("check")
    public void run() {
      Assert.state(spring.getScheduledTasks().isEmpty(), "Spring runs the job, too");
      Assert.state(
          actuator.getEndpoints().stream()
              .filter(endpoint -> endpoint.getRootPath().startsWith("pacekeeper"))
              .flatMap(endpoint -> endpoint.getOperations().stream())
              .allMatch(operation -> operation.getType() == OperationType.READ),
          "an endpoint is unprotected");
      if (node.isActive("ledger")) {
        System.out.println("the service and the job run");
      }
    }
  }

  public static void main(String[] args) {
    new SpringApplicationBuilder(Shop.class)
        .properties(
            "server.address=127.0.0.1",
            "management.endpoints.web.exposure.include=*",
            "management.endpoint.pacekeeperadmin.access=read-only")
        .run(args);
  }
}
