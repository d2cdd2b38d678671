package io.pacekeeper.benchmarks.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

/** One of the three JVMs. It carries out each line of its input, and ends with that input. */
@EnableAutoConfiguration
public class Application {
  /** The answer to every line, and the first word after the start. */
  static final String SAYS = "says";

  /** Waits until everything is active, and answers with the name of the DC. */
  static final String SETTLE = "settle";

  /** Answers with the node of the resource that follows. */
  static final String LOCATE = "locate";

  /** Answers with each figure of {@link JavaRows}, and then with nothing. */
  static final String MEASURE = "measure";

  /** How long the cluster may take to settle, and a row to end. */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  @Bean
  PrometheusMeterRegistry registry(PacekeeperMetrics metrics) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    metrics.bindTo(registry);
    return registry;
  }

  /** Takes the size, the options and, after {@code --}, properties of Spring. */
  public static void main(String[] args) throws Exception {
    List<String> all = List.of(args);
    int split = all.indexOf("--");
    Options options = Options.parse(all.subList(1, split));
    Workload workload = new Workload(Integer.parseInt(args[0]), options.seed());
    // Spring would log to the standard output.
    System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
    SpringApplication application = new SpringApplication(Application.class);
    application.addInitializers(
        context ->
            workload.resources.forEach(
                one ->
                    ((GenericApplicationContext) context)
                        .registerBean(one.id(), Resource.class, () -> one)));
    ConfigurableApplicationContext context =
        application.run(all.subList(split + 1, args.length).toArray(String[]::new));
    HaNode node = context.getBean(HaNode.class);
    node.join();
    System.out.println(SAYS);
    try {
      serve(options, workload, context, node);
    } catch (Exception e) {
      System.err.println("the node ends: " + e);
    }
    Runtime.getRuntime().halt(0);
  }

  /** Pauses between its looks, because each status takes the processors from the nodes. */
  private static void settle(Workload workload, HaNode node) throws Exception {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!workload.isComplete(node.status())) {
      Preconditions.checkState(System.nanoTime() - end < 0, "not everything becomes active");
      TimeUnit.MILLISECONDS.sleep(20 + workload.size / 2);
    }
  }

  private static void serve(
      Options options, Workload workload, ConfigurableApplicationContext context, HaNode node)
      throws Exception {
    Rows.Action settle = () -> settle(workload, node);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.equals(SETTLE)) {
        settle.run();
        System.out.println(SAYS + " " + Objects.requireNonNull(node.status().dc()).node());
      } else if (line.equals(MEASURE)) {
        Rows rows =
            new Rows(
                options,
                settle,
                one ->
                    System.out.println(
                        String.join(" ", SAYS, "" + one.reads(), "" + one.millis(), one.row())));
        new JavaRows(workload, context, node).measure(rows);
        System.out.println(SAYS);
      } else {
        System.out.println(SAYS + " " + JavaRows.nodeOf(node, line.substring(LOCATE.length() + 1)));
      }
    }
  }
}
