package io.pacekeeper.lab.faults;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.application.LabJob;
import io.pacekeeper.lab.audit.Audit;
import io.pacekeeper.lab.audit.Calm;
import io.pacekeeper.lab.audit.Cause;
import io.pacekeeper.lab.audit.Footprint;
import io.pacekeeper.lab.audit.History;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Asks the application about itself between the steps, and has all of it audited at the end. */
final class Inspection {
  /** By then pools and caches have filled. */
  private static final Duration WARM = Duration.ofMinutes(5);

  private static final Duration RECOVERY = Duration.ofMinutes(3);

  private final LabOptions options;
  private final Nodes nodes;
  private final Store store;
  private final Journal journal;
  private final Facts facts;
  private final List<Cause> causes = new ArrayList<>();
  private final List<Long> rests = new ArrayList<>();
  private @Nullable Footprint warm;

  Inspection(LabOptions options, Nodes nodes, Store store, Journal journal) {
    this.options = options;
    this.nodes = nodes;
    this.store = store;
    this.journal = journal;
    this.facts = new Facts(options.folder());
  }

  void add(Cause cause) {
    causes.add(cause);
  }

  boolean hasRun(LabJob job, long since) {
    return !facts.latest(Kind.BEGAN, job.id(), since).isEmpty();
  }

  Collection<Fact> statuses(long since) {
    return facts.latest(Kind.STATUS, "recentStatus", since);
  }

  /** Returns whether each node says that no instance and no node is missing. */
  boolean missesNothing(long since) {
    return statuses(since).stream().filter(status -> status.value() == 0).count()
        == options.nodes();
  }

  /** Is called when the cluster has recovered from a step. */
  void atRest() {
    rests.add(System.nanoTime());
    account();
    if (warm == null && since(journal.began()).compareTo(WARM) >= 0) {
      warm = measure();
    }
  }

  void atEnd() {
    awaitHealth();
    Footprint last = measure();
    if (warm == null) {
      journal.note(Footprint.TOO_SHORT);
      return;
    }
    last.excessOver(warm).forEach(journal::violated);
    journal.note(last.verdictSince(warm));
  }

  private void awaitHealth() {
    long began = System.nanoTime();
    List<String> defects;
    do {
      account();
      nodes.life("n1").tell("cleanup");
      Shell.pass(Duration.ofSeconds(3));
      List<Fact> recent = facts.all().stream().filter(fact -> fact.nanos() > began).toList();
      defects =
          new Calm(recent, nodes.names(), nodes.release().shardIds(), Instant.now()).defects();
    } while (!defects.isEmpty() && since(began).compareTo(RECOVERY) < 0);
    defects.forEach(words -> journal.violated("at the end: " + words));
  }

  private void account() {
    ask(List.of("n1"), "account", Kind.ACCOUNT, LabJob.BILLING.id());
  }

  private Footprint measure() {
    long asked = System.nanoTime();
    ask(nodes.names(), "measure", Kind.MEASURED, "heap");
    long oldest =
        nodes.names().stream().map(nodes::life).mapToLong(NodeLife::bornNanos).min().orElseThrow();
    Footprint footprint =
        new Footprint(
            since(journal.began()),
            options.nodes(),
            sum("threads", asked),
            sum("heap", asked),
            store.storedBytes(),
            since(oldest));
    journal.note(footprint.toString());
    return footprint;
  }

  private long sum(String what, long asked) {
    return facts.latest(Kind.MEASURED, what, asked).stream().mapToLong(Fact::value).sum();
  }

  /** Repeats a command until each of these nodes has written the last fact of its answer. */
  private void ask(List<String> names, String command, Kind kind, String subject) {
    long asked = System.nanoTime();
    Awaitility.await("the answer to " + command)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          List<String> silent = new ArrayList<>(names);
          facts.latest(kind, subject, asked).forEach(answer -> silent.remove(answer.node()));
          silent.forEach(name -> nodes.life(name).tell(command));
          return silent.isEmpty();
        });
  }

  /** Is called before the lab ends its nodes. */
  void audit() {
    List<History.Exit> exits =
        nodes.lives().stream().flatMap(life -> life.violentExit().stream()).toList();
    List<Fact> all =
        facts.all().stream()
            .filter(fact -> journal.thaws().stream().noneMatch(thaw -> thaw.excuses(fact, exits)))
            .sorted(Comparator.comparingLong(Fact::nanos))
            .toList();
    Audit audit =
        Audit.of(
            new History(
                options.lease(), all, nodes.proven(), nodes.provenDeaths(), exits, causes, rests));
    audit.counts().forEach(journal::note);
    audit.violations().forEach(journal::violated);
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
