package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;

/**
 * The recorded application whose primary has a job in its class. That job has read its due time and
 * failed. The fax was disabled, and a deployment has then removed it.
 */
final class Registry {
  /** The recorded node. */
  static final String NODE = "node1";

  /** What its documents have, and no release before 0.11.0 stores. */
  static final List<String> FIELDS =
      List.of("\"service\":", "\"lastPrimaries\":[{", "\"outlived\":");

  private static final String JOB = "statement";
  private static final String FAX = "fax";

  private Registry() {}

  @HaResource("register")
  @Promotable
  static final class Register {
    private final Queue<Instant> written = new ConcurrentLinkedQueue<>();
    private final boolean jammed;

    Register(boolean jammed) {
      this.jammed = jammed;
    }

    @Start
    public void start(Activation activation) {
      activation.promotionScore(7);
    }

    @Promote
    public void promote() {}

    @Demote
    public void demote() {}

    @Stop
    public void stop() {}

    /** Its rate is {@link Office#RARELY}. */
    @HaJob(value = JOB, fixedRate = "72000h")
    public void write(JobRun run) throws IOException {
      Instant due = run.dueTime();
      if (jammed) {
        throw new IOException("the printer is jammed");
      }
      written.add(due);
    }
  }

  /** Brings that state about, and returns the lines that are saved of it. */
  static List<String> record(Supplier<NodeBuilder<?>> builder, Callable<List<String>> save) {
    Register register = new Register(/* jammed= */ true);
    try (HaNode node = builder.get().resource(register).resource(fax()).join()) {
      patiently().until(() -> ledger(node).openCount() == 1);
      node.admin().disable(FAX).ownedBy("ann").applyAndWait(Office.TIMEOUT);
    }
    try (HaNode node = builder.get().resource(register).join()) {
      patiently().until(() -> node.isActive(JOB));
      return patiently().until(save, lines -> FIELDS.stream().allMatch(lines.toString()::contains));
    }
  }

  /** Checks that the due time is still open, and that the fax returns under its pause. */
  static void assertThatItGoesOn(NodeBuilder<?> builder) {
    Register register = new Register(/* jammed= */ false);
    try (HaNode node = builder.resource(register).resource(fax()).join()) {
      patiently().until(() -> node.isActive(JOB));
      assertThat(node.role("register")).contains(Role.PROMOTED);
      assertThat(node.isActive(FAX)).isFalse();
      assertThat(node.status().toText()).contains(FAX + " is back after a deployment");
      Instant failed = ledger(node).open().getFirst().first();
      assertThat(register.written).doesNotContain(failed);

      node.admin().runJob(JOB).open().applyAndWait(Office.TIMEOUT);

      assertThat(register.written).containsOnlyOnce(failed);
      assertThat(ledger(node).open()).isEmpty();
    }
  }

  private static Resource fax() {
    return Shop.service(FAX).build();
  }

  private static JobLedger ledger(HaNode node) {
    return JobLedger.of(node.admin().checkpoints(JOB).getFirst()).orElseThrow();
  }

  private static ConditionFactory patiently() {
    return await().atMost(Office.TIMEOUT).ignoreExceptions();
  }
}
