package io.pacekeeper.spring;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Lets the starter's properties take a duration as {@code pk} prints it, such as {@code 1min}.
 * Spring reads the value first, so a bare number stays milliseconds. A converter would also apply
 * to the application's own properties.
 */
final class DurationNotation extends AbstractBindHandler {
  private static final ConfigurationPropertyName PREFIX =
      ConfigurationPropertyName.of("pacekeeper");

  DurationNotation(BindHandler parent) {
    super(parent);
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    if (PREFIX.isParentOf(name) && target.getType().toClass() == Duration.class) {
      try {
        return Durations.parse(context.getBinder().bind(name, Bindable.of(String.class)).get());
      } catch (IllegalArgumentException neither) {
        return super.onFailure(name, target, context, neither);
      }
    }
    return super.onFailure(name, target, context, error);
  }
}
