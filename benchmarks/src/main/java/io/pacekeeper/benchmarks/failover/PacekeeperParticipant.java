package io.pacekeeper.benchmarks.failover;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.lab.processes.NodeBuilders;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;

/** A node of Pacekeeper, whose resources write down when they start and stop. */
final class PacekeeperParticipant implements Participant {
  /** Above the stickiness, so that what prefers a node moves there when it joins. */
  private static final int PREFERENCE = 10;

  private final HaNode node;
  private final boolean first;
  private final List<Resource> later = new ArrayList<>();

  PacekeeperParticipant(ParticipantOptions options, EvidenceFile evidence) {
    NodeBuilder<?> builder =
        NodeBuilders.of(options.store(), options.sessionTimeout())
            .cluster(ParticipantOptions.CLUSTER)
            .node(options.name())
            .lease(options.lease())
            .companion(options.companion())
            .warmup(options.contender() != Contender.COLD)
            .shutdownHook(false);
    Consumer<Resource> declare = options.joinsFirst() ? later::add : builder::resource;
    for (int i = 0; i < options.resources(); i++) {
      String id = ParticipantOptions.resource(i);
      // Wherever the nodes join first, the shares are even in the end.
      declare.accept(
          Resource.of(id, () -> new Witness(options, id, evidence))
              .prefers(ParticipantOptions.nameOf(options.owner(i)), PREFERENCE)
              .build());
    }
    node = builder.build();
    if (options.contender() == Contender.METERED) {
      readMeters(node);
    }
    first = options.index() == 0;
  }

  /** Does what a monitoring system does, only more often. */
  private static void readMeters(HaNode node) {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    new PacekeeperMetrics(node).bindTo(registry);
    new Timer("meters", true)
        .schedule(
            new TimerTask() {
              @Override
              public void run() {
                registry.forEachMeter(meter -> meter.measure().forEach(Measurement::getValue));
              }
            },
            1000,
            1000);
  }

  @Override
  public void connect() {
    if (!later.isEmpty()) {
      node.join();
    }
  }

  /** Whoever comes first is DC, so that it is known which one that is. */
  @Override
  public void begin(int phase) {
    if (later.isEmpty() && phase == (first ? 0 : 1)) {
      node.join();
    } else if (phase == 0) {
      later.forEach(node::add);
    }
  }

  @Override
  public void leave() {
    node.close();
  }

  private static final class Witness implements ResourceAgent {
    private final ParticipantOptions options;
    private final String resource;
    private final EvidenceFile evidence;
    private long token;

    Witness(ParticipantOptions options, String resource, EvidenceFile evidence) {
      this.options = options;
      this.resource = resource;
      this.evidence = evidence;
    }

    @Override
    public void start(Activation activation) throws IOException {
      token = activation.fencingToken();
      evidence.write(options.name(), resource, Event.START, token);
    }

    @Override
    public void stop() throws IOException, InterruptedException {
      options.spendStopTime();
      evidence.write(options.name(), resource, Event.STOP, token);
    }
  }
}
