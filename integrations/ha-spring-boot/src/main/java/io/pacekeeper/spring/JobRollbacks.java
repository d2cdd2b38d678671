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
 * Makes Spring roll back a job's transactions on certain checked exceptions. By default, Spring
 * commits on a checked exception, so a repeated run would do the committed work twice.
 *
 * <ul>
 *   <li>If the run throws because it was asked to end, its transactions are rolled back, including
 *       those of the beans that it has called.
 *   <li>If the job's method throws a checked exception that is not in its {@code throws} clause,
 *       the method's own transaction is rolled back.
 * </ul>
 *
 * <p>For an exception in the {@code throws} clause, the job's author must choose with {@code
 * rollbackFor} or {@code noRollbackFor}. This class cannot choose, because the job may rely on the
 * commit, for example to record which mails it has already sent.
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

  /** Throws if a transactional job declares a checked exception that has no rollback rule. */
  static void check(JobMethod job, Class<?> type, ListableBeanFactory beans) {
    for (Class<?> foreseen : foreseenBy(AopUtils.getMostSpecificMethod(job.method(), type))) {
      if (JobTransaction.attributeOf(job, type, beans)
          .map(rules -> rules instanceof InRun own ? own.declared : rules)
          .filter(rules -> !rules.isReadOnly() && hasNoRule(rules, rule -> covers(rule, foreseen)))
          .isPresent()) {
        throw new IllegalArgumentException(
            "%s throws %s, on which Spring would commit half of a failed run: set rollbackFor = Exception.class, or noRollbackFor to keep that half (rollbackOn or dontRollbackOn with Jakarta's annotation)"
                .formatted(job, foreseen.getSimpleName()));
      }
    }
  }

  /** Spring can match a rule only against an instance, so this repeats its match by name. */
  private static boolean covers(RollbackRuleAttribute rule, Class<?> thrown) {
    // Of a Throwable, only an Exception needs a rule, because an Error rolls back anyway.
    Class<?> checked = thrown == Throwable.class ? Exception.class : thrown;
    return Stream.<Class<?>>iterate(checked, type -> type != Object.class, Class::getSuperclass)
        .anyMatch(type -> type.getName().contains(rule.getExceptionName()));
  }

  /** Returns the checked exceptions that a method declares, except {@code InterruptedException}. */
  private static List<Class<?>> foreseenBy(Method job) {
    return Stream.of(job.getExceptionTypes())
        .filter(thrown ->
            Stream.of(RuntimeException.class, Error.class, InterruptedException.class)
                .noneMatch(other -> other.isAssignableFrom(thrown)))
        .toList();
  }

  /**
   * Returns whether no rollback rule matches the predicate. Always returns false for a custom
   * {@code TransactionAttribute}, whose rules are in its code and cannot be inspected.
   */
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

    /**
     * Returns whether a job's method has thrown an exception that no rollback rule covers. Kotlin
     * and {@code @SneakyThrows} throw checked exceptions without declaring them.
     */
    private boolean isUnforeseen(Throwable thrown) {
      return AnnotatedElementUtils.hasAnnotation(method, HaJob.class)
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
