package io.pacekeeper.spring;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class JobObservationsTest {
  private final ObservationRegistry registry = ObservationRegistry.create();
  private final CompletableFuture<Observation.Context> stopped = new CompletableFuture<>();

  private final class Handler implements ObservationHandler<Observation.Context> {
    @Override
    public boolean supportsContext(Observation.Context context) {
      return context.getName().equals("pacekeeper.job.run");
    }

    @Override
    public void onStop(Observation.Context context) {
      stopped.complete(context);
    }
  }

  @Test
  void aRunIsTheCurrentObservationAlsoWithoutTheModuleForMeters(@TempDir Path folder) {
    registry.observationConfig().observationHandler(new Handler());
    Job job =
        Job.fixedRate(
            "report",
            ofMinutes(60),
            run -> {
              throw new IOException(
                  "in " + registry.getCurrentObservation().getContext().getContextualName());
            });

    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(PacekeeperAutoConfiguration.class))
        .withClassLoader(new FilteredClassLoader("io.pacekeeper.micrometer"))
        .withPropertyValues("pacekeeper.standalone-folder=" + folder)
        .withBean(ObservationRegistry.class, () -> registry)
        .withBean(Resource.class, job::build)
        .run(context -> assertThat(stopped).succeedsWithin(ofSeconds(30)));

    assertThat(stopped.join().getError()).hasMessage("in job report");
    assertThat(stopped.join().getLowCardinalityKeyValue("result").getValue()).isEqualTo("failed");
  }
}
