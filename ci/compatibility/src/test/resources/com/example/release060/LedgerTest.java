package com.example.release060;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.spring.NodeBuilderCustomizer;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** What a job's ledger says of failed runs, and of a run that outlives its lease. */
@HaCluster(nodes = 1)
class LedgerTest {
  private final List<Instant> done = new CopyOnWriteArrayList<>();
  private volatile boolean closed = true;

  static class Survey {
    @HaJob(value = "survey", cron = "-")
    public void send() {}
  }

  @Test
  void failedDueTimesStayOpenUntilTheyAreRun(TestCluster cluster) {
    Job billing = Job.cron("billing", "* * * * *", ZoneOffset.UTC, this::bill).catchUp(10);
    NodeBuilderCustomizer application = node -> node.resource(billing.build());
    cluster.start(application::customize);
    String node = cluster.awaitActive("billing");
    Instant first = cluster.advanceToNextRun("billing").dueTime();
    Instant second = cluster.advanceToNextRun("billing").dueTime();
    cluster.advance(Duration.ofSeconds(5));

    JobLedger ledger = ledger(cluster, "billing");
    assertThat(ledger.openCount()).isEqualTo(2);
    assertThat(ledger.open().get(0).first()).isEqualTo(first);
    assertThat(ledger.open().get(0).reason()).isEqualTo(JobLedger.Reason.FAILED);
    assertThat(ledger.lastFailure().node()).isEqualTo(node);
    assertThat(ledger.lastFailure().causes().get(0)).contains("the bank is closed");
    Diagnosis diagnosis = cluster.node(node).status().diagnosis().orElseThrow();
    assertThat(diagnosis.causeText(ZoneOffset.UTC)).contains("billing");
    assertThat(diagnosis.remedyText()).isNotBlank();

    closed = false;
    cluster.admin().runJob("billing").due(second).apply();
    cluster.advance(Duration.ofSeconds(5));
    cluster.admin().runJob("billing").open().apply();
    cluster.await(() -> done.size() == 2);

    assertThat(done).containsExactly(second, first);
    assertThat(ledger(cluster, "billing").open()).isEmpty();
    assertThat(ledger(cluster, "billing").runs().get(0).requested()).isTrue();
  }

  @Test
  void aRunOutlivesAnOutageOfTheStore(TestCluster cluster) {
    Job archive = Job.fixedRate("archive", Duration.ofDays(1), this::archive);
    cluster.start(node -> node.resource(archive.build()));
    String node = cluster.awaitActive("archive");
    cluster.advance(Duration.ofSeconds(5));

    cluster.cutOffFromStore(node);
    cluster.advance(Duration.ofSeconds(45));
    assertThat(done).isEmpty();
    cluster.reconnect(node);
    cluster.advance(Duration.ofSeconds(45));

    assertThat(done).hasSize(1);
    assertThat(ledger(cluster, "archive").runs())
        .extracting(JobLedger.Entry::result)
        .containsExactly(JobStatus.Result.SUCCEEDED);
  }

  @Test
  void aJobThatIsTurnedOffIsStillDeclared() {
    assertThat(Job.annotated(new Survey())).singleElement().matches(Resource::isTurnedOff);
  }

  private void bill(JobRun run) throws IOException {
    if (closed) {
      throw new IOException("the bank is closed");
    }
    done.add(run.dueTime());
  }

  private void archive(JobRun run) throws InterruptedException {
    run.activation().timer().pause(Duration.ofMinutes(1));
    done.add(run.dueTime());
  }

  private static JobLedger ledger(TestCluster cluster, String job) {
    return JobLedger.of(cluster.admin().checkpoints(job).get(0)).orElseThrow();
  }
}
