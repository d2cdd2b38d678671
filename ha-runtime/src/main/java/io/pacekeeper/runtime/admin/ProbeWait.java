package io.pacekeeper.runtime.admin;

import com.google.common.collect.Maps;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Waits until nodes have reported that they look after new resources. A node that is lost before
 * that holds up none of them, although they may run on its host.
 */
public final class ProbeWait {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private ProbeWait() {}

  /** Returns the nodes that have not reported it by the timeout or an interrupt. */
  public static List<String> await(
      StoreConnection store,
      Collection<String> nodes,
      Set<String> resources,
      @Nullable Duration timeout) {
    Duration limit = Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT);
    Polling polling = new Polling(store.waiting());
    List<String> silent = new ArrayList<>(nodes);
    while (true) {
      Map<DocumentKey, Stored> stored = Maps.uniqueIndex(store.read(), Stored::key);
      silent.removeIf(node -> namesAll(stored.get(DocumentKey.report(node)), resources));
      if (silent.isEmpty() || polling.elapsed().compareTo(limit) >= 0) {
        return silent;
      }
      try {
        polling.pause(() -> {});
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return silent;
      }
    }
  }

  private static boolean namesAll(@Nullable Stored stored, Set<String> resources) {
    ReportDocument report = stored == null ? null : stored.as(ReportDocument.class);
    return report != null && report.probes().results().keySet().containsAll(resources);
  }
}
