package io.pacekeeper.spring;

import io.pacekeeper.jobs.CurrentRun;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Rolls back the transaction of each bean in which a run gives up. Spring would commit on a checked
 * exception, and the repetition would do that work again.
 *
 * <p>Demanding {@code rollbackFor} instead would keep existing applications from starting.
 */
final class JobRollbacks implements TransactionAttributeSource {
  private final TransactionAttributeSource declared;

  private JobRollbacks(TransactionAttributeSource declared) {
    this.declared = declared;
  }

  static void addTo(TransactionAspectSupport advice) {
    TransactionAttributeSource source = advice.getTransactionAttributeSource();
    if (source != null && !(source instanceof JobRollbacks)) {
      advice.setTransactionAttributeSource(new JobRollbacks(source));
    }
  }

  @Override
  public boolean isCandidateClass(Class<?> type) {
    return declared.isCandidateClass(type);
  }

  @Override
  public @Nullable TransactionAttribute getTransactionAttribute(
      Method method, @Nullable Class<?> type) {
    TransactionAttribute rules = declared.getTransactionAttribute(method, type);
    return rules == null || CurrentRun.get() == null ? rules : new InRun(rules);
  }

  private static final class InRun extends DelegatingTransactionAttribute {
    private static final long serialVersionUID = 1;

    InRun(TransactionAttribute rules) {
      super(rules);
    }

    @Override
    public boolean rollbackOn(Throwable thrown) {
      return super.rollbackOn(thrown)
          || (CurrentRun.givesUp(CurrentRun.get(), thrown) && endsHere());
    }

    /** Within a larger transaction the caller may still catch the exception, and commit. */
    private static boolean endsHere() {
      try {
        return TransactionAspectSupport.currentTransactionStatus().isNewTransaction();
      } catch (NoTransactionException reactive) {
        return false;
      }
    }
  }
}
