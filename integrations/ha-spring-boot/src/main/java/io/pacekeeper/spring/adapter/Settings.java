package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.core.env.Environment;

/** The properties below {@code pacekeeper.resources.ID}. */
record Settings(
    @DefaultValue List<String> beans,
    @DefaultValue List<String> kafkaListeners,
    @DefaultValue List<String> rabbitListeners,
    @DefaultValue List<String> jmsListeners,
    @Nullable String role,
    @Nullable Integer maxPrefetch,
    @Nullable Duration startTimeout,
    @Nullable Duration stopTimeout) {
  static final Settings NONE =
      new Settings(List.of(), List.of(), List.of(), List.of(), null, null, null, null);

  private static final Duration MONITOR_INTERVAL = Duration.ofSeconds(5);

  /** Half of the returns after which a quorum queue drops a message. */
  private static final int USUAL_PREFETCH = 10;

  private static final int LARGEST_PREFETCH = 65_535;

  /** An unknown key is an error here, because what it was to name would run on every instance. */
  static Map<String, Settings> byId(Environment environment) {
    return Binder.get(environment)
        .bind(
            AdaptedResources.PROPERTY,
            Bindable.mapOf(String.class, Settings.class),
            new DurationNotation(new NoUnboundElementsBindHandler(BindHandler.DEFAULT)))
        .orElseGet(Map::of);
  }

  List<String> listeners(Library library) {
    return switch (library) {
      case KAFKA -> kafkaListeners;
      case RABBIT -> rabbitListeners;
      case JMS -> jmsListeners;
    };
  }

  int prefetchLimit() {
    int limit = maxPrefetch == null ? USUAL_PREFETCH : maxPrefetch;
    if (limit < 1 || limit > LARGEST_PREFETCH) {
      throw new IllegalArgumentException(
          "max-prefetch is " + limit + ": use a number from 1 to " + LARGEST_PREFETCH);
    }
    return limit;
  }

  Resource resource(String id, Adapter adapter) {
    Duration usual = OperationDefinition.DEFAULT_TIMEOUT;
    return Resource.of(id, adapter::newAgent)
        .startTimeout(startTimeout == null ? usual : startTimeout)
        .stopTimeout(stopTimeout == null ? usual : stopTimeout)
        .monitor(MONITOR_INTERVAL, usual)
        .build();
  }
}
