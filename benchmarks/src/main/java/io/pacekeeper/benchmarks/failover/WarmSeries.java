package io.pacekeeper.benchmarks.failover;

import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine;
import io.pacekeeper.programs.Ensemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The same three JVMs form one cluster after the other. In each, the services are added and one
 * node leaves. The time of a leave leaves out the time that one stop needs.
 */
final class WarmSeries {
  private static final int VICTIM = Participants.COUNT - 1;

  private final Options options;
  private final Store store;
  private final Contender contender;
  private final int resources;
  private final Path folder;
  private final Path evidence;

  private WarmSeries(Options options, Store store, Contender contender, int resources)
      throws IOException {
    this.options = options;
    this.store = store;
    this.contender = contender;
    this.resources = resources;
    this.folder = Files.createDirectories(options.folder().resolve(contender + "-" + resources));
    this.evidence = folder.resolve("evidence");
  }

  /** Prints a row for each size and contender. */
  static void run(Options options, String... args) throws Exception {
    Machine machine = new Machine();
    System.out.println("| warm JVMs | services | added, ms | a node leaves, ms |");
    for (Row row : measure(options, machine)) {
      System.out.printf(
          "| %s | %s | %s | %s |%n", row.title(), row.resources(), row.added(), row.left());
    }
    machine.describe("failover", args).forEach(System.out::println);
  }

  record Row(String title, int resources, Summary added, Summary left) {}

  static List<Row> measure(Options options, Machine machine) throws Exception {
    List<Row> rows = new ArrayList<>();
    try (Ensemble ensemble = EnsembleServer.start(1, options.folder())) {
      for (int resources : options.resources()) {
        for (Contender contender : options.contenders()) {
          machine.sample();
          try (Store store = contender.openStore(ensemble.connectString())) {
            rows.add(new WarmSeries(options, store, contender, resources).row());
          }
        }
      }
    }
    return rows;
  }

  private Row row() throws Exception {
    List<Double> added = new ArrayList<>();
    List<Double> left = new ArrayList<>();
    int rounds = options.warm() + options.repetitions();
    try (Participants jvms = new Participants(this::optionsOf, folder, options.flags())) {
      jvms.connect();
      for (int round = 0; round < rounds; round++) {
        Files.writeString(evidence, "");
        for (int i = 0; round > 0 && i < Participants.COUNT; i++) {
          jvms.tell(i, ParticipantJvm.CONNECT);
        }
        long begun = rest(round);
        jvms.begin();
        added.add(millisUntil(begun, Participants.COUNT));
        begun = rest(round);
        jvms.tell(VICTIM, ParticipantJvm.AGAIN);
        left.add(millisUntil(begun, Participants.COUNT - 1) - options.stop().toMillis());
        for (int i = VICTIM - 1; i >= 0; i--) {
          jvms.tell(i, ParticipantJvm.AGAIN);
        }
        store.clear();
      }
    }
    return new Row(
        contender.title(),
        resources,
        Summary.of(added.subList(options.warm(), rounds)),
        Summary.of(left.subList(options.warm(), rounds)));
  }

  private long rest(int round) throws Exception {
    if (round >= options.warm()) {
      Waits.awaitIdleJvms();
    }
    return System.nanoTime();
  }

  /** Returns the time until so many nodes run all services. */
  private double millisUntil(long begun, int nodes) throws Exception {
    Waits.keepStill();
    Waits.await(
        "all services on " + nodes + " nodes",
        () -> {
          Activity activity = new Activity(EvidenceFile.read(evidence));
          return nodes > VICTIM
              ? activity.isSettled(resources, nodes)
              : activity.isSettled(resources, 1)
                  && activity.on(ParticipantOptions.nameOf(VICTIM)).isEmpty();
        });
    return (EvidenceFile.read(evidence).stream().mapToLong(EvidenceLine::nanos).max().orElseThrow()
            - begun)
        / 1e6;
  }

  private ParticipantOptions optionsOf(int index) {
    return new ParticipantOptions(
        contender,
        store.connectString(),
        index,
        Participants.COUNT,
        resources,
        VICTIM,
        options.lease(),
        options.sessionTimeout(),
        options.companion(),
        options.ballast(),
        options.stop(),
        evidence,
        true);
  }
}
