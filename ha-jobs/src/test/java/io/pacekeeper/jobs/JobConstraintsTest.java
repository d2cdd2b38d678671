package io.pacekeeper.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Colocate;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.StartAfter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The constraints of a class apply to its jobs, and no annotation is ignored in silence. */
@Isolated("It changes the level of a logger")
class JobConstraintsTest {
  private final Logger log = (Logger) LoggerFactory.getLogger(Job.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  static class Plain {
    @HaJob(value = "report", cron = "@daily")
    void report() {}

    @HaJob(value = "mail", cron = "@manual")
    void mail() {}
  }

  @Location(rule = "role eq web", score = -Score.INFINITY)
  interface NotOnWeb {}

  @Location(node = "node1", score = 10)
  @Colocate(with = "database", score = 100)
  @StartAfter("database")
  static class Placed extends Plain implements NotOnWeb {}

  @Location(node = "node2", score = 10)
  static class Moved extends Placed {}

  @HaResource("ledger")
  static class Service extends Placed {}

  @Retention(RetentionPolicy.RUNTIME)
  @Location(node = "node1", score = 10)
  @interface OnNode1 {}

  @Clone
  @OnNode1
  static class Stray extends Plain {
    @Start
    void start() {}
  }

  @Location(node = "node1", score = 10, role = Role.PROMOTED)
  static class WrongSubclass extends Plain {}

  @Location(rule = "role web", score = 10)
  static class Wrong {
    @HaJob(value = "report", cron = "@daily")
    void report() {}
  }

  @Clone
  static class Cloned {
    @HaJob(value = "report", cron = "@daily")
    void report() {}
  }

  @BeforeEach
  void listen() {
    lines.start();
    log.addAppender(lines);
    log.setLevel(Level.WARN);
  }

  @AfterEach
  void stopListening() {
    log.detachAppender(lines);
    log.setLevel(null);
  }

  private static List<ResourceDefinition> jobs(Object object) {
    return Job.annotated(object).stream().map(job -> job.definition()).toList();
  }

  private List<String> warnings() {
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void eachJobGetsTheConstraintsOfItsClassAndItsInterfaces() {
    assertThat(jobs(new Placed()))
        .hasSize(2)
        .allSatisfy(
            job -> {
              assertThat(job.locations())
                  .extracting(LocationConstraint::score)
                  .containsExactly(10, -Score.INFINITY);
              assertThat(job.constraints().colocations())
                  .extracting(ColocationConstraint::with)
                  .containsExactly("database");
              assertThat(job.constraints().orders())
                  .extracting(OrderConstraint::first)
                  .containsExactly("database");
            });
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aSubclassHidesTheLocationsOfItsSuperclassAsForAService() {
    assertThat(jobs(new Moved()).get(0).locations())
        .extracting(LocationConstraint::node)
        .containsExactly("node2", null);
    assertThat(warnings()).singleElement().asString().contains("repeat it there");
  }

  @Test
  void theConstraintsOfAServiceAreNotThoseOfItsJobs() {
    assertThat(jobs(new Service())).isEqualTo(jobs(new Plain()));
    assertThat(warnings()).singleElement().asString().contains("no effect on its jobs");
  }

  @Test
  void aMistakeBesideTheMethodIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> jobs(new Wrong()))
        .withMessageContainingAll("@Location", "role web");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> jobs(new Cloned()))
        .withMessageContaining("@Clone on its class has no effect");
  }

  @Test
  void whatEarlierReleasesAcceptedWithoutAnEffectGetsAWarning() {
    assertThat(jobs(new Stray())).isEqualTo(jobs(new Plain()));
    assertThat(jobs(new WrongSubclass())).isEqualTo(jobs(new Plain()));

    assertThat(String.join("\n", warnings()))
        .contains("@Clone, @Start of", "annotations of annotations", "a job has no roles");
  }
}
