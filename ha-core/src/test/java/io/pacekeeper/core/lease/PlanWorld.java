package io.pacekeeper.core.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A small model of succession plans. One resource runs on node 0, and nodes 1 and 2 can take it.
 * Two nodes can be DC. Each reads the store at once or learns of single documents, and its
 * transactions arrive at any later time. The companion of node 0 sends a plan that it read at any
 * earlier time, as often as it likes. The configuration may change, or a survivor may create its
 * member document again. An order counts as carried out from the moment it is stored.
 *
 * <p>The model shows that each of the rules 2 to 5 in docs/design/plans.md is needed, but it
 * contains no production code. The simulator checks rules 1 and 2.
 */
record PlanWorld(Store store, List<Dc> dcs, @Nullable Write held) {
  static final PlanWorld START =
      new PlanWorld(
          Store.FIRST,
          List.of(new Dc(1, Store.FIRST, true, null), new Dc(2, Store.FIRST, false, null)),
          null);

  private static final int TOKENS_PER_TERM = 100;

  /** How often the resource is ordered, which keeps the model finite. */
  private static final int MAX_WRITES = 3;

  /** A rule that is taken away. */
  enum Flaw {
    NONE,
    PLAN_OF_AN_OLDER_TERM,
    VERSION_NOT_COMPARED,
    PLAN_USED_TWICE,
    TOKEN_DOES_NOT_GROW,
    DECISION_BESIDE_THE_PLAN,
    DC_DOES_NOT_READ_AGAIN,
    REPORT_IS_NOT_REWRITTEN
  }

  /** What may happen once in a history, and makes the plans outdated. */
  enum Change {
    CONFIGURATION,
    MEMBER_CREATED_AGAIN,
    /** A node of an older version leaves its report as it is, so an outdated plan is tolerated. */
    MEMBER_CREATED_AGAIN_BY_AN_OLD_NODE;

    Facts facts(Flaw flaw) {
      boolean rewrites = this == MEMBER_CREATED_AGAIN && flaw != Flaw.REPORT_IS_NOT_REWRITTEN;
      return this == CONFIGURATION ? new Facts(1, 0, 0) : new Facts(0, 1, rewrites ? 1 : 0);
    }
  }

  /**
   * What a decision reads besides the orders.
   *
   * @param config the version of the configuration
   * @param member how often the survivor's member document was created again; its version is always
   *     0, so no plan can compare that
   * @param report the version of the survivor's report
   */
  record Facts(int config, int member, int report) {
    static final Facts FIRST = new Facts(0, 0, 0);

    boolean hasVersionsOf(Facts other) {
      return config == other.config && report == other.report;
    }
  }

  /**
   * The documents.
   *
   * @param elected the version of the first DC's election record, and of the second's
   * @param active a bit for each node that was ordered to run the resource
   * @param token the newest token
   */
  record Store(
      int term,
      List<Integer> elected,
      Facts facts,
      boolean dead,
      int active,
      int token,
      int writes,
      @Nullable Write plan) {
    static final Store FIRST =
        new Store(1, List.of(0, 0), Facts.FIRST, false, 1, TOKENS_PER_TERM, 0, null);

    Store with(int newTerm, List<Integer> newElected, Facts newFacts, @Nullable Write newPlan) {
      return new Store(newTerm, newElected, newFacts, dead, active, token, writes, newPlan);
    }

    Store stopped(int node) {
      return new Store(term, elected, facts, dead, active & ~(1 << node), token, writes, plan);
    }

    Store died() {
      return new Store(term, elected, facts, true, active & ~1, token, writes, plan);
    }

    boolean accepts(Write write) {
      return term == write.term && hasRecordOf(write);
    }

    boolean hasRecordOf(Write write) {
      return elected.get(write.term - 1) == write.elected;
    }

    Store ordered(Write write, boolean raises) {
      if ((active & ~(1 << write.node)) != 0) {
        throw new IllegalStateException("active twice");
      }
      if (write.token <= token) {
        throw new IllegalStateException("a token does not grow");
      }
      List<Integer> versions =
          raises ? replaced(elected, write.term - 1, write.elected + 1) : elected;
      return new Store(term, versions, facts, dead, 1 << write.node, write.token, writes + 1, plan);
    }
  }

  /** An order or a plan, with the versions that it was decided from. */
  record Write(boolean isPlan, int term, int elected, Facts facts, int node, int token) {}

  /** A node that is, was or will be DC in this term. */
  record Dc(int term, Store view, boolean fresh, @Nullable Write sent) {}

  /** Returns what can happen next, and throws if that breaks a promise. */
  List<PlanWorld> next(Change change, Flaw flaw) {
    List<PlanWorld> next = new ArrayList<>();
    next.add(with(store.died()));
    next.add(with(store.with(2, store.elected, store.facts, store.plan)));
    next.add(with(store.with(store.term, store.elected, change.facts(flaw), store.plan)));
    for (int node = 0; node < 3; node++) {
      next.add(with(store.stopped(node)));
    }
    next.add(new PlanWorld(store, dcs, store.plan));
    if (held != null && accepts(held, flaw)) {
      if (!held.facts.equals(store.facts) && change != Change.MEMBER_CREATED_AGAIN_BY_AN_OLD_NODE) {
        throw new IllegalStateException("an outdated plan is used");
      }
      next.add(with(store.died().ordered(held, flaw != Flaw.DECISION_BESIDE_THE_PLAN)));
    }
    dcs.forEach(dc -> act(dc, flaw, next));
    return next;
  }

  private boolean accepts(Write plan, Flaw flaw) {
    boolean first = !store.dead && store.hasRecordOf(plan);
    return (first || (flaw == Flaw.PLAN_USED_TWICE && store.dead && store.token == plan.token))
        && (store.term == plan.term || flaw == Flaw.PLAN_OF_AN_OLDER_TERM)
        && (store.facts.hasVersionsOf(plan.facts) || flaw == Flaw.VERSION_NOT_COMPARED);
  }

  private void act(Dc dc, Flaw flaw, List<PlanWorld> next) {
    Store view = dc.view;
    Write sent = dc.sent;
    if (sent != null) {
      Store after =
          !store.accepts(sent)
              ? store
              : sent.isPlan
                  ? store.with(store.term, store.elected, store.facts, sent)
                  : store.ordered(sent, true);
      next.add(with(after).with(new Dc(dc.term, view, sent.isPlan, null)));
      return;
    }
    if (store.term < dc.term) {
      return;
    }
    next.add(
        with(
            new Dc(dc.term, store.with(store.term, store.elected, store.facts, null), true, null)));
    // It hears of the lease or of the election record, and not of the orders.
    next.add(with(new Dc(dc.term, store.dead ? view.died() : view, dc.fresh, null)));
    boolean trusts = view.elected.equals(store.elected) || flaw == Flaw.DC_DOES_NOT_READ_AGAIN;
    next.add(
        with(
            new Dc(
                dc.term,
                view.with(view.term, store.elected, view.facts, null),
                dc.fresh && trusts,
                null)));
    if (dc.fresh && view.term == dc.term && view.active <= 1 && view.writes < MAX_WRITES) {
      boolean plans = view.active == 1;
      int token =
          Math.max(view.token, dc.term * TOKENS_PER_TERM)
              + (plans && flaw == Flaw.TOKEN_DOES_NOT_GROW ? 0 : 1);
      for (int node = 1; node < 3; node++) {
        next.add(
            with(
                new Dc(
                    dc.term,
                    view,
                    true,
                    new Write(
                        plans, dc.term, view.elected.get(dc.term - 1), view.facts, node, token))));
      }
    }
  }

  /** The generated hash code adds up small numbers, so that most states would collide. */
  @Override
  public int hashCode() {
    int hash = mix(hash(store), hash(held));
    for (Dc dc : dcs) {
      hash = mix(mix(mix(hash, hash(dc.view)), hash(dc.sent)), dc.fresh ? 1 : 0);
    }
    return hash;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PlanWorld it
        && store.equals(it.store)
        && dcs.equals(it.dcs)
        && Objects.equals(held, it.held);
  }

  private static int hash(@Nullable Record part) {
    return Objects.hashCode(part);
  }

  private static int mix(int hash, int part) {
    return Integer.rotateLeft((hash ^ part) * 0x9E3779B9, 15);
  }

  private PlanWorld with(Store other) {
    return new PlanWorld(other, dcs, held);
  }

  private PlanWorld with(Dc dc) {
    return new PlanWorld(store, replaced(dcs, dc.term - 1, dc), held);
  }

  private static <T> List<T> replaced(List<T> two, int index, T value) {
    return index == 0 ? List.of(value, two.get(1)) : List.of(two.get(0), value);
  }
}
