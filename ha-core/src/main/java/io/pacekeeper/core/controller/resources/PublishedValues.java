package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.MemberDocument.Published;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the services on this node have published, for as long as the permission lasts under which
 * they did. It is shown only while a service is active.
 */
public final class PublishedValues {
  /** A start or a promotion. One order can give both the same token. */
  private record Grant(long token, boolean promotion) {}

  /** The values by resource or instance, and by the right under which they were published. */
  private final SortedMap<String, Map<Grant, SortedMap<String, String>>> all = new TreeMap<>();

  /** Replaces what a service has published under the same right. */
  void put(Input.ServicePublished news) {
    all.computeIfAbsent(news.resource(), one -> new LinkedHashMap<>())
        .put(new Grant(news.token(), news.ofPromotion()), news.values());
  }

  /** Returns what the cluster is to see, and forgets what has ended. */
  SortedMap<String, Published> shown(
      Map<String, LocalResource> services, Function<String, ResourceDefinition> definitions) {
    SortedMap<String, Published> shown = new TreeMap<>();
    all.forEach((id, values) -> {
      LocalResource service = services.get(id);
      values.keySet().removeIf(grant -> !isHeld(service, grant));
      if (service != null && service.phase() == Phase.STARTED && !service.isToStop()) {
        Published published = published(service, definitions.apply(service.resource), values);
        if (!published.values().isEmpty()) {
          shown.put(id, published);
        }
      }
    });
    all.values().removeIf(Map::isEmpty);
    return shown;
  }

  private static boolean isHeld(@Nullable LocalResource service, Grant grant) {
    return service != null
        && service.isPossiblyActive()
        && (grant.promotion()
            ? service.isPromoted() && service.promotion.token() == grant.token()
            : service.token() == grant.token());
  }

  private static Published published(
      LocalResource service,
      ResourceDefinition definition,
      Map<Grant, SortedMap<String, String>> values) {
    ResourceState state = service.state();
    boolean promoted = state.promotion().stage() == Stage.PROMOTED;
    SortedMap<String, String> shown =
        new TreeMap<>(values.getOrDefault(new Grant(state.token(), false), new TreeMap<>()));
    if (promoted) {
      shown.putAll(
          values.getOrDefault(new Grant(state.promotion().token(), true), new TreeMap<>()));
    }
    return published(state, definition, shown);
  }

  /** Returns the role and token of an active service that has published nothing. */
  public static Published nothing(ResourceState state, ResourceDefinition definition) {
    return published(state, definition, new TreeMap<>());
  }

  private static Published published(
      ResourceState state, ResourceDefinition definition, SortedMap<String, String> shown) {
    boolean promoted = state.promotion().stage() == Stage.PROMOTED;
    Role role =
        promoted ? Role.PROMOTED : definition.isPromotable() ? Role.UNPROMOTED : Role.STARTED;
    long token = promoted ? state.promotion().token() : state.token();
    return new Published(role, LocalResources.isExclusive(definition, promoted) ? token : 0, shown);
  }

  void clear() {
    all.clear();
  }
}
