package io.pacekeeper.core.controller.engine;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Simulates failovers between two nodes in memory: the other node is DC and dies, this one takes
 * over, and then another one joins and dies. The only purpose is that the JVM has run the code
 * before: the first failover takes many times as long as the next, and services would wait for it.
 */
public final class FailoverWarmup {

  private static final Duration AFTER_JOINING = Duration.ofMillis(2500);
  private static final Duration AFTER_DEATH = Duration.ofMillis(500);

  /** More resources would not warm up any more code. */
  private static final int MOST_RESOURCES = 100;

  private final ControllerOptions options;
  private final Consumer<? super Transaction> written;
  private final BooleanSupplier goesOn;
  private final MemoryCluster cluster = new MemoryCluster(this::step);

  private FailoverWarmup(
      ControllerOptions options, Consumer<? super Transaction> written, BooleanSupplier goesOn) {
    this.options = options;
    this.written = written;
    this.goesOn = goesOn;
  }

  /**
   * Simulates once.
   *
   * @param options the node's own; nothing of them is called but the source of incarnations
   * @param written told what would have been written, so that that can be exercised, too
   * @param goesOn asked now and then whether there is a reason to go on
   */
  public static void play(
      ControllerOptions options, Consumer<? super Transaction> written, BooleanSupplier goesOn) {
    new FailoverWarmup(options, written, goesOn).play();
  }

  private void play() {
    String other = options.node().equals("other") ? "another" : "other";
    enter(other);
    enter(options.node());
    die(other);
    enter(other);
    die(other);
  }

  private ControllerOptions optionsOf(String name) {
    NodeOptions settings = options.settings();
    List<ResourceDefinition> own =
        options.resources().stream()
            .filter(one -> one.agent() == null)
            .limit(MOST_RESOURCES)
            .toList();
    return new ControllerOptions(
        name,
        options.host(),
        options.pid(),
        options.version(),
        options.incarnations(),
        own.isEmpty() ? List.of(ResourceDefinition.ofDefaults("sample")) : own,
        FencingDefinition.NONE,
        settings
            .withJoining(JoinOptions.DEFAULTS)
            .withTiming(settings.timing().withStartupDelay(TimingOptions.DEFAULTS.startupDelay())));
  }

  private void enter(String name) {
    cluster.add(name, new Controller(optionsOf(name)));
    cluster.pass(AFTER_JOINING, goesOn);
  }

  private void die(String name) {
    cluster.kill(name);
    cluster.pass(AFTER_DEATH, goesOn);
  }

  private List<Effect> step(String node, Supplier<List<Effect>> step) {
    List<Effect> effects = step.get();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Commit commit && node.equals(options.node())) {
        written.accept(commit.transaction());
      }
    }
    return effects;
  }
}
