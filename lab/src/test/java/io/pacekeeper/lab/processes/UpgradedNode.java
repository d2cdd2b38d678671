package io.pacekeeper.lab.processes;

import static java.nio.file.StandardOpenOption.APPEND;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * An application with shards and a job that runs on every release since 0.4.0. Its arguments are
 * the store, its name and the folder of its records. It leaves at the end of its input.
 */
final class UpgradedNode {
  static final String CLUSTER = "shop";
  static final int SHARDS = 6;
  static final Duration RATE = Duration.ofMillis(500);
  static final Duration LEASE = Duration.ofSeconds(15);

  static final String EVIDENCE = "evidence";

  /** For each start of a shard: the shard, its token, and the token in its checkpoint or 0. */
  static final String STARTS = "starts";

  /** For each run: its due time, its attempt and its node. */
  static final String RUNS = "runs";

  private final String name;
  private final Path folder;
  private final EvidenceFile evidence;

  private UpgradedNode(String name, Path folder, EvidenceFile evidence) {
    this.name = name;
    this.folder = folder;
    this.evidence = evidence;
  }

  public static void main(String[] arguments) throws IOException {
    run(NodeBuilders.of(arguments[0], Duration.ofSeconds(10)).lease(LEASE), arguments);
  }

  /** Runs the application on a builder that may have further settings and resources. */
  static void run(NodeBuilder<?> builder, String[] arguments) throws IOException {
    Path folder = Path.of(arguments[2]);
    try (EvidenceFile evidence = EvidenceFile.append(folder.resolve(EVIDENCE));
        HaNode node = new UpgradedNode(arguments[1], folder, evidence).start(builder)) {
      System.in.readAllBytes();
    }
  }

  private HaNode start(NodeBuilder<?> builder) {
    return builder
        .cluster(CLUSTER)
        .node(name)
        .listener(event -> {
          if (event instanceof ClusterEvent.JoinDelayed delayed) {
            System.out.println("delayed: " + delayed.reason());
          }
        })
        .resource(Resource.whileOpen("shard", this::open).shards(SHARDS).checkpoints().build())
        .resource(
            Job.fixedRate("billing", RATE, this::bill)
                .catchUp(1_000)
                .repeatInterrupted(true)
                .build())
        .start();
  }

  private AutoCloseable open(Activation activation) throws IOException {
    String shard = "shard:" + activation.instance();
    long token = activation.fencingToken();
    String found = activation.checkpoints().get("token").orElse("0");
    activation.checkpoints().save("token", Long.toString(token));
    Files.writeString(folder.resolve(STARTS), "%s %s %s\n".formatted(shard, token, found), APPEND);
    evidence.write(name, shard, Event.START, token);
    return () -> evidence.write(name, shard, Event.STOP, token);
  }

  private void bill(JobRun run) throws IOException {
    Files.writeString(
        folder.resolve(RUNS), "%s %s %s\n".formatted(run.dueTime(), run.attempt(), name), APPEND);
  }
}
