package io.pacekeeper.core.controller.history;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the failures or requests that may affect an instance. Without it, explaining the stops of
 * 2,000 shards would search 2,000 failures for each.
 */
final class ByInstance<T> {
  private final ListMultimap<String, T> all = ArrayListMultimap.create();

  /** The same values by shard, or by resource if their subject is no shard. */
  private final ListMultimap<String, T> ofShards = ArrayListMultimap.create();

  /**
   * Adds a value.
   *
   * @param subject what it is about; a shard affects only the shards with its number
   * @param resources the resources that it affects
   */
  void put(String subject, Set<String> resources, T value) {
    String number = subject.substring(InstanceName.resource(subject).length());
    for (String id : resources) {
      all.put(id, value);
      ofShards.put(id + number, value);
    }
  }

  Stream<T> of(String name) {
    String id = InstanceName.resource(name);
    return InstanceName.isNumbered(name)
        ? Stream.concat(ofShards.get(id).stream(), ofShards.get(name).stream())
        : all.get(id).stream();
  }
}
