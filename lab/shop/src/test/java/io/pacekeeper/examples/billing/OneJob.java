package io.pacekeeper.examples.billing;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** A Spring application with a standalone node, a job and one further bean. */
final class OneJob {
  private OneJob() {}

  static <T> AutoCloseable start(Path folder, Job job, Class<T> type, T bean)
      throws ClassNotFoundException {
    var context = new AnnotationConfigApplicationContext();
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(
            new MapPropertySource(
                "test", Map.of("pacekeeper.standalone-folder", folder.toString())));
    context.registerBean(type, () -> bean);
    context.registerBean(Resource.class, job::build);
    context.register(Class.forName("io.pacekeeper.spring.PacekeeperAutoConfiguration"));
    context.refresh();
    return context;
  }
}
