package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Lets the starter's properties accept durations as {@code pk} prints them, such as {@code 1min}.
 * Spring's own conversion is tried first, so a bare number still means milliseconds. This is a bind
 * handler, because a converter would also affect the application's own properties.
 */
public final class DurationNotation extends AbstractBindHandler {
  private static final ConfigurationPropertyName PREFIX =
      ConfigurationPropertyName.of("pacekeeper");

  public DurationNotation(BindHandler parent) {
    super(parent);
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    if (PREFIX.isAncestorOf(name) && target.getType().toClass() == Duration.class) {
      try {
        String text = context.getBinder().bind(name, Bindable.of(String.class)).get();
        return onSuccess(name, target, context, Durations.parse(text));
      } catch (IllegalArgumentException neither) {
        return super.onFailure(name, target, context, neither);
      }
    }
    return super.onFailure(name, target, context, error);
  }
}
