package io.pacekeeper.core.controller.membership;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.protocol.GroupName;
import java.util.List;
import java.util.Map;

/**
 * Gives the answers of {@link ServiceDirectory#find} without looking at other resources, for a
 * client that asks for many after each change. Immutable.
 */
public final class ServiceIndex {
  private final Effect.Located located;
  private final Map<String, String> lastMembers;
  private final ListMultimap<String, ActiveInstance> publishing;

  public ServiceIndex(Effect.Located located) {
    this.located = located;
    this.lastMembers = GroupName.lastMembers(located.definitions());
    this.publishing = Multimaps.index(located.instances(), ActiveInstance::resource);
  }

  /** Returns the active instances of a resource, or of the last member of a group. */
  public List<ActiveInstance> find(String id) {
    String resource = lastMembers.getOrDefault(id, id);
    return ServiceDirectory.find(located, resource, publishing.get(resource));
  }
}
