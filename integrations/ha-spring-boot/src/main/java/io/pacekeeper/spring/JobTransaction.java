package io.pacekeeper.spring;

import io.pacekeeper.jobs.JobMethod;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;

/**
 * The transaction that the method of a job begins.
 *
 * @param source its data source, if that is known
 */
record JobTransaction(boolean readOnly, Optional<Object> source) {
  private static final Set<Integer> BEGINNING =
      Set.of(
          TransactionDefinition.PROPAGATION_REQUIRED,
          TransactionDefinition.PROPAGATION_REQUIRES_NEW,
          TransactionDefinition.PROPAGATION_NESTED);

  static Optional<JobTransaction> of(JobMethod job, Class<?> type, ListableBeanFactory beans) {
    return attributeOf(job, type, beans)
        .map(rules -> new JobTransaction(rules.isReadOnly(), source(rules.getQualifier(), beans)));
  }

  /** Returns the {@code @Transactional} settings of a job's method, if they begin a transaction. */
  static Optional<TransactionAttribute> attributeOf(
      JobMethod job, Class<?> type, ListableBeanFactory beans) {
    return beans.getBeanProvider(TransactionAspectSupport.class).stream()
        .map(TransactionAspectSupport::getTransactionAttributeSource)
        .filter(Objects::nonNull)
        .map(source -> source.getTransactionAttribute(job.method(), type))
        .filter(Objects::nonNull)
        .findFirst()
        .filter(rules -> BEGINNING.contains(rules.getPropagationBehavior()));
  }

  private static Optional<Object> source(@Nullable String name, ListableBeanFactory beans) {
    TransactionManager manager =
        name == null || name.isEmpty()
            ? beans.getBeanProvider(TransactionManager.class).getIfUnique()
            : BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, name);
    return Optional.ofNullable(manager).flatMap(one -> DataSourceLogin.read(one, "dataSource"));
  }
}
