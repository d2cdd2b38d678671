package io.pacekeeper.spring;

import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobMethod;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Keeps Spring from committing half of a run on a checked exception, because the repetition would
 * do that work again. The transaction of each bean in which a run gives up is rolled back, and so
 * is that of a job which throws an exception that its author has not foreseen.
 *
 * <p>For an exception that the job declares, its author must choose. Rolling back there would
 * repeat the mails of an outbox that relies on the commit.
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

  /** Refuses a job that would commit on a checked exception although nobody has chosen that. */
  static void check(JobMethod job, Class<?> type, ListableBeanFactory beans) {
    List<Class<?>> foreseen = foreseenBy(AopUtils.getMostSpecificMethod(job.method(), type));
    if (!foreseen.isEmpty()
        && JobTransaction.attributeOf(job, type, beans)
            .map(rules -> rules instanceof InRun own ? own.declared : rules)
            .filter(rules -> !rules.isReadOnly() && hasNoRule(rules, rule -> true))
            .isPresent()) {
      throw new IllegalArgumentException(
          "%s throws %s, on which Spring would commit half of a failed run: set rollbackFor = Exception.class, or noRollbackFor to keep that half (rollbackOn or dontRollbackOn with Jakarta's annotation)"
              .formatted(job, foreseen.get(0).getSimpleName()));
    }
  }

  /** Returns the checked exceptions that a method declares for failures of its work. */
  private static List<Class<?>> foreseenBy(Method job) {
    return Stream.of(job.getExceptionTypes())
        .filter(
            thrown ->
                Stream.of(RuntimeException.class, Error.class, InterruptedException.class)
                    .noneMatch(other -> other.isAssignableFrom(thrown)))
        .toList();
  }

  /** An attribute without a list of rules decides in its own way, which is a choice too. */
  private static boolean hasNoRule(
      TransactionAttribute rules, Predicate<RollbackRuleAttribute> which) {
    return rules instanceof RuleBasedTransactionAttribute listed
        && listed.getRollbackRules().stream().noneMatch(which);
  }

  @Override
  public boolean isCandidateClass(Class<?> type) {
    return declared.isCandidateClass(type);
  }

  @Override
  public @Nullable TransactionAttribute getTransactionAttribute(
      Method method, @Nullable Class<?> type) {
    TransactionAttribute rules = declared.getTransactionAttribute(method, type);
    return rules == null || CurrentRun.get() == null
        ? rules
        : new InRun(rules, AopUtils.getMostSpecificMethod(method, type));
  }

  private static final class InRun extends DelegatingTransactionAttribute {
    private static final long serialVersionUID = 1;

    private final transient TransactionAttribute declared;
    private final transient Method method;

    InRun(TransactionAttribute declared, Method method) {
      super(declared);
      this.declared = declared;
      this.method = method;
    }

    @Override
    public boolean rollbackOn(Throwable thrown) {
      return super.rollbackOn(thrown)
          || ((isUnforeseen(thrown) || CurrentRun.givesUp(CurrentRun.get(), thrown)) && endsHere());
    }

    /** Kotlin declares no exception, and neither does {@code @SneakyThrows}. */
    private boolean isUnforeseen(Throwable thrown) {
      return AnnotatedElementUtils.hasAnnotation(method, HaJob.class)
          && foreseenBy(method).stream().noneMatch(type -> type.isInstance(thrown))
          && hasNoRule(declared, rule -> rule.getDepth(thrown) >= 0);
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
