package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FormerJobsTest {
  private static final Map<String, String> OF_A_JOB = Map.of("job.schedule", "every 1h");

  private final Deployments shop = new Deployments();

  private void store(String id, Map<String, String> values, @Nullable Instant since) {
    shop.cluster.write(
        DocumentKey.checkpoints(id),
        new CheckpointsDocument(1, values, null, since, 0, List.of(), List.of(), null));
  }

  private @Nullable Instant undeclaredSince(String id) {
    return shop.cluster
        .read(DocumentKey.checkpoints(id), CheckpointsDocument.class)
        .undeclaredSince();
  }

  @Test
  void theNoteKeepsTheLedgerHoweverManyLargeOnesThereAre() {
    shop.start(release(service("other", Resource.Builder::job)), "a");
    List<String> ledger = List.of("x".repeat(JobRecord.MAX_LEDGER_BYTES));
    List<DocumentKey> gone =
        IntStream.range(0, 10).mapToObj(i -> DocumentKey.checkpoints("gone" + i)).toList();
    gone.forEach(key ->
        shop.cluster.write(
            key, new CheckpointsDocument(1, OF_A_JOB, null, null, 0, ledger, List.of(), null)));

    shop.pass(610);

    assertThat(gone)
        .map(key -> shop.cluster.read(key, CheckpointsDocument.class))
        .allMatch(job -> job.undeclaredSince() != null && job.ledger().equals(ledger));
  }

  @Test
  void theDcNotesWhichJobsAreGoneAndDeletesNothingBelowTheLimit() {
    shop.start(release(service("back", Resource.Builder::job)), "a");
    Instant began = shop.cluster.now().wall();
    store("back", OF_A_JOB, Instant.EPOCH);
    store("gone", OF_A_JOB, null);
    store("old", OF_A_JOB, Instant.EPOCH);
    store("service", Map.of("job.id", "7"), null);

    shop.pass(610);

    assertThat(undeclaredSince("back")).isNull();
    assertThat(undeclaredSince("gone")).isAfter(began);
    assertThat(undeclaredSince("old")).isEqualTo(Instant.EPOCH);
    assertThat(undeclaredSince("service")).isNull();
  }
}
