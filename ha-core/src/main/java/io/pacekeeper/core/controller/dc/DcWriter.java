package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.dc.election.Election;
import io.pacekeeper.core.controller.history.HistoryWriter;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ElectedDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commits the DC's transactions, one at a time, together with the pending history entries. It adds
 * two version checks to each transaction, so that an outdated decision cannot commit:
 *
 * <ul>
 *   <li>The check of {@code dc/term} fails if another DC has been elected.
 *   <li>The check of {@code elected/<node>} fails if another node has meanwhile carried out a
 *       failover that this DC had planned in advance.
 * </ul>
 *
 * <p>If the store gives no clear answer to a transaction, that transaction might still commit
 * later. So the next transaction rewrites {@code dc/term}, which raises its version. From then on,
 * the unanswered transaction would fail its version check.
 *
 * <p>See {@code docs/design/lease.md}.
 */
final class DcWriter {
  private final NodeIdentity self;
  private final Documents documents;
  private final Outbox out;
  private final ReadState reads;
  private TermDocument term;
  private final HistoryWriter history;
  private final Runnable changed;
  private boolean underWay;

  /** Whether the next transaction writes the term, and does not only check it. */
  private boolean writesTerm;

  private boolean configRefused;
  private @Nullable String lastProblem;

  /** The last write of this DC's election record that it knows the consequences of. */
  private long accounted;

  /**
   * Creates the writer of a term.
   *
   * @param changed called if the DC has to decide again after an answer
   */
  DcWriter(
      NodeIdentity self,
      Documents documents,
      Outbox out,
      ReadState reads,
      TermDocument term,
      HistoryWriter history,
      Runnable changed) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.term = term;
    this.history = history;
    this.changed = changed;
    Stored trace = Election.ownElectionRecord(documents, term);
    accounted = trace == null ? 0 : trace.modified();
  }

  boolean isUnderWay() {
    return underWay;
  }

  /** Returns whether the store has refused a change of the configuration since the last call. */
  boolean takeConfigRefused() {
    boolean refused = configRefused;
    configRefused = false;
    return refused;
  }

  /**
   * Returns whether orders may have been written unseen since the last call: by a plan, or by a
   * write that got no answer. Everything is then read again before the next decision.
   */
  boolean noticeOtherWriter() {
    Stored trace = Election.ownElectionRecord(documents, term);
    if (underWay || trace == null || trace.modified() == accounted) {
      return false;
    }
    accounted = trace.modified();
    reads.reread();
    return true;
  }

  /**
   * Returns the step that makes sure that this node is still DC. After a write without a clear
   * answer it also increases the version of the term, so that the write cannot happen any more.
   */
  private Transaction.Step fence(Stored stored) {
    return writesTerm
        ? new Transaction.Set(DocumentKey.TERM, stored.version(), term)
        : new Transaction.Check(DocumentKey.TERM, stored.version());
  }

  void commit(List<Transaction.Step> steps, Runnable committed) {
    commit(steps, committed, () -> {});
  }

  /** Sends a decision that was made from these documents. It fails if they are too old. */
  void commit(Documents read, List<Transaction.Step> steps, Runnable committed) {
    commit(read, steps, true, committed, () -> {});
  }

  void commit(List<Transaction.Step> steps, Runnable committed, Runnable unanswered) {
    boolean decides = steps.stream().anyMatch(step -> step.key().kind() != DocumentKey.Kind.PLAN);
    commit(documents, steps, decides, committed, unanswered);
  }

  /** Raises the version of the election record, which every succession plan compares. */
  void voidPlans() {
    commit(documents, List.of(), () -> {});
  }

  /** Writes a count into the term. Only this writer can, because all its writes compare that. */
  void noteJobsWaited(Duration time) {
    term = term.withJobsWaited(time);
    writesTerm = true;
    voidPlans();
  }

  private void commit(
      Documents read,
      List<Transaction.Step> steps,
      boolean decides,
      Runnable committed,
      Runnable unanswered) {
    Stored stored = read.get(DocumentKey.TERM);
    Stored trace = Election.ownElectionRecord(read, term);
    HistoryWriter.Addition addition = history.addition(steps.isEmpty() && !decides);
    if (stored == null || trace == null) {
      return;
    }
    List<Transaction.Step> fenced = new ArrayList<>();
    fenced.add(fence(stored));
    fenced.add(
        decides
            ? new Transaction.Set(
                trace.key(), trace.version(), new ElectedDocument(term.term(), term.incarnation()))
            : new Transaction.Check(trace.key(), trace.version()));
    fenced.addAll(steps);
    Transaction.Step written = addition.step();
    if (written != null) {
      fenced.add(written);
    }
    underWay = true;
    out.commit(
        read,
        fenced,
        answer -> {
          underWay = false;
          if (decides || writesTerm || !answer.isCommitted()) {
            changed.run();
          }
          history.answered(addition, answer.isCommitted());
          if (answer.isCommitted()) {
            accounted = decides ? answer.written(trace.key()).modified() : accounted;
            lastProblem = null;
            writesTerm = false;
            committed.run();
            return;
          }
          if (answer.result() == Outbox.Answer.Result.UNCERTAIN) {
            writesTerm = true;
            unanswered.run();
          }
          if (answer.result() == Outbox.Answer.Result.REFUSED) {
            String what =
                decides
                    ? "what the DC ordered"
                    : steps.isEmpty() ? "the history" : "a succession plan";
            problem(what + " is refused: " + answer.detail());
            if (written != null) {
              return; // Perhaps for its sake: the next goes without it, and at once.
            }
            configRefused |= steps.stream().anyMatch(step -> step.key().equals(DocumentKey.CONFIG));
          }
          reads.reread();
        });
  }

  private void problem(String problem) {
    if (!problem.equals(lastProblem)) {
      lastProblem = problem;
      out.publish(new ClusterEvent.Warned(self.node(), problem, Warning.Kind.STORE));
    }
  }
}
