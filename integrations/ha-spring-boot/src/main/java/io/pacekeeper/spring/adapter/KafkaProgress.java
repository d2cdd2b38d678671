package io.pacekeeper.spring.adapter;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.CompositeBatchInterceptor;
import org.springframework.kafka.listener.CompositeRecordInterceptor;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.RecordInterceptor;

/** Tells the clients of a container which records its listener or error handler is done with. */
final class KafkaProgress<K, V> implements RecordInterceptor<K, V>, BatchInterceptor<K, V> {
  private final AbstractMessageListenerContainer<K, V> container;
  private final Function<Consumer<?, ?>, Optional<KafkaClient>> clients;
  private @Nullable RecordInterceptor<K, V> ofRecords;
  private @Nullable BatchInterceptor<K, V> ofBatches;
  private @Nullable Object afterRollbacks;
  private @Nullable CommonErrorHandler ofErrors;

  KafkaProgress(
      AbstractMessageListenerContainer<K, V> container,
      Function<Consumer<?, ?>, Optional<KafkaClient>> clients) {
    this.container = container;
    this.clients = clients;
  }

  /** Comes before each start, because the application may have set its own since the last. */
  @SuppressWarnings({"unchecked", "ReferenceEquality"}) // They are this container's own.
  void install() {
    Fields fields = new Fields(container, AbstractMessageListenerContainer.class);
    RecordInterceptor<K, V> records =
        fields.find("recordInterceptor", RecordInterceptor.class).orElse(null);
    if (records == null || records != ofRecords) {
      ofRecords = records == null ? this : new CompositeRecordInterceptor<>(this, records);
      container.setRecordInterceptor(ofRecords);
    }
    BatchInterceptor<K, V> batches =
        fields.find("batchInterceptor", BatchInterceptor.class).orElse(null);
    if (batches == null || batches != ofBatches) {
      ofBatches = batches == null ? this : new CompositeBatchInterceptor<>(this, batches);
      container.setBatchInterceptor(ofBatches);
    }
    if (container.getAfterRollbackProcessor() != afterRollbacks) {
      afterRollbacks = Proxies.around(container.getAfterRollbackProcessor(), this::recover);
      container.setAfterRollbackProcessor((AfterRollbackProcessor<K, V>) afterRollbacks);
    }
    CommonErrorHandler errors = errorHandler();
    if (errors != null && errors != ofErrors) {
      ofErrors = (CommonErrorHandler) Proxies.around(errors, this::recover);
      container.setCommonErrorHandler(ofErrors);
    }
  }

  /**
   * Returns the error handler that the container's consumers would use. If none is set and there is
   * no transaction manager, that is Spring's default handler.
   */
  @SuppressWarnings("removal") // Spring still uses the old transaction manager.
  private @Nullable CommonErrorHandler errorHandler() {
    CommonErrorHandler own = container.getCommonErrorHandler();
    ContainerProperties properties = container.getContainerProperties();
    return own == null
            && properties.getKafkaAwareTransactionManager() == null
            && properties.getTransactionManager() == null
        ? new DefaultErrorHandler()
        : own;
  }

  /** A handler that wants records again throws, seeks, returns false, or returns those records. */
  private @Nullable Object recover(MethodInvocation call) throws Throwable {
    Object result = call.proceed();
    KafkaClient client = argument(call, Consumer.class).flatMap(clients::apply).orElse(null);
    if (client == null || Boolean.FALSE.equals(result)) {
      return result;
    }
    for (Object given : call.getArguments()) {
      Object failed = given instanceof List<?> rest && !rest.isEmpty() ? rest.get(0) : given;
      if (failed instanceof ConsumerRecord<?, ?> record) {
        client.handled(record);
      } else if (failed instanceof ConsumerRecords<?, ?> batch) {
        batch.forEach(client::handled);
        break;
      }
    }
    if (result instanceof ConsumerRecords<?, ?> again) {
      client.unhandled(again);
    }
    return result;
  }

  private static <T> Optional<T> argument(MethodInvocation call, Class<T> type) {
    return Arrays.stream(call.getArguments()).filter(type::isInstance).findFirst().map(type::cast);
  }

  @Override
  public ConsumerRecord<K, V> intercept(ConsumerRecord<K, V> record, Consumer<K, V> consumer) {
    return record;
  }

  @Override
  public ConsumerRecords<K, V> intercept(ConsumerRecords<K, V> records, Consumer<K, V> consumer) {
    return records;
  }

  @Override
  public void success(ConsumerRecord<K, V> record, Consumer<K, V> consumer) {
    clients.apply(consumer).ifPresent(client -> client.handled(record));
  }

  @Override
  public void success(ConsumerRecords<K, V> records, Consumer<K, V> consumer) {
    clients.apply(consumer).ifPresent(client -> records.forEach(client::handled));
  }
}
