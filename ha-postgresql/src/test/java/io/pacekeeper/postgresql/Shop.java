package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.programs.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Nodes with a service and a billing job, whose database is replaced under them. */
final class Shop implements AutoCloseable {
  private static final Duration RATE = Duration.ofSeconds(1);

  final List<Activation> activations = new CopyOnWriteArrayList<>();
  final List<HaNode> nodes = new ArrayList<>();

  private final String url;
  private final Set<Instant> reminders = new ConcurrentSkipListSet<>();
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger overlaps = new AtomicInteger();

  /** Creates it for a URL that leads to the primary. */
  Shop(String url) throws SQLException {
    this.url = url;
    PostgresServer.query(url, "create table charge (due bigint)");
  }

  HaNode join(PostgresNode.Builder builder) {
    Resource ledger =
        Resource.whileOpen(
                "ledger",
                activation -> {
                  overlaps.addAndGet(running.getAndIncrement());
                  activations.add(activation);
                  return running::decrementAndGet;
                })
            .checkpoints()
            .build();
    Job billing = Job.fixedRate("billing", RATE, this::bill).exactlyOnce(true).retryDelay(RATE);
    Job reminding = Job.fixedRate("reminding", RATE, run -> reminders.add(run.dueTime()));
    HaNode node =
        builder
            .resource(ledger)
            .resource(billing.catchUp(1000).build())
            .resource(reminding.catchUp(1000).build())
            .join();
    nodes.add(node);
    return node;
  }

  private void bill(JobRun run) throws SQLException {
    try (Connection work = OnPostgres.transaction(url);
        Statement insert = work.createStatement()) {
      run.complete(work);
      insert.execute("insert into charge values (" + run.dueTime().toEpochMilli() + ")");
      work.commit();
    }
  }

  private List<Instant> charges() throws SQLException {
    return PostgresServer.query(url, "select due from charge order by due").stream()
        .map(due -> Instant.ofEpochMilli(Long.parseLong(due)))
        .toList();
  }

  /** Waits for a later due time, and requires one charge for each so far. */
  void chargesEachDueTimeOnce() {
    Instant now = Instant.now();
    hasNoGap(
        OnPostgres.soon()
            .atMost(Duration.ofMinutes(2))
            .pollInterval(RATE.dividedBy(4))
            .ignoreExceptions()
            .until(this::charges, all -> all.stream().anyMatch(now::isBefore)));
    assertThat(overlaps).hasValue(0);
  }

  void hasStoppedAndWithheldNothing() {
    Instant now = Instant.now();
    chargesEachDueTimeOnce();
    OnPostgres.soon().until(() -> reminders.stream().anyMatch(now::isBefore));
    hasNoGap(List.copyOf(reminders));
    assertThat(activations).singleElement().matches(Activation::isValid);
  }

  private static void hasNoGap(List<Instant> times) {
    assertThat(times)
        .isEqualTo(
            Stream.iterate(times.get(0), due -> due.plus(RATE)).limit(times.size()).toList());
  }

  /** Waits until the status says that the store went back. */
  void countsItAsARestore() {
    OnPostgres.soon()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> nodes.get(0).status().warnings().toString().contains("the store went back"));
  }

  @Override
  public void close() {
    nodes.forEach(HaNode::close);
  }
}
