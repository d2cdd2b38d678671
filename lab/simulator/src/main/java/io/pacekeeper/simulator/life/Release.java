package io.pacekeeper.simulator.life;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.ApplicationVersion;
import java.util.List;
import java.util.Map;

/**
 * One build of the application.
 *
 * @param version what the application calls its version; it stays 1 if nobody sets it
 * @param editions the edition of each feature that it has
 */
record Release(String application, long version, Map<Feature, Integer> editions) {
  Release {
    editions = ImmutableSortedMap.copyOf(editions);
  }

  /** Returns a release that names neither its application nor a version. */
  static Release of(Map<Feature, Integer> editions) {
    ApplicationVersion usual = ApplicationVersion.DEFAULT;
    return new Release(usual.name(), usual.version(), editions);
  }

  List<ResourceDefinition> definitions() {
    return editions.entrySet().stream()
        .flatMap(one -> one.getKey().definitions(one.getValue()).stream())
        .toList();
  }

  @Override
  public String toString() {
    return application + " " + version + " " + editions;
  }
}
