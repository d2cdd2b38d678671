package io.pacekeeper.compatibility.application;

import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.PropertySource;

/** A source without values, which notes the properties of Pacekeeper that an application reads. */
final class AskedProperties extends PropertySource<SortedSet<String>> {
  private static final String OURS =
      "(pacekeeper|management\\.(health\\.)?pacekeeper)\\.[a-z.-]+"
          + "|management\\.endpoint\\.pacekeeper(admin)?\\.access";

  AskedProperties() {
    super("asked", new ConcurrentSkipListSet<>());
  }

  @Override
  public @Nullable Object getProperty(String property) {
    if (property.matches(OURS)) {
      getSource().add(property);
    }
    return null;
  }
}
