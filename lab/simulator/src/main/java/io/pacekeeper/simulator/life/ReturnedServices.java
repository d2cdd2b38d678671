package io.pacekeeper.simulator.life;

import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Stored;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records the services that were disabled, then removed from the configuration, and then declared
 * again while still disabled. This class watches the store for them, because the model cannot
 * predict them: during a rolling deployment, timing decides whether a service is removed.
 */
final class ReturnedServices {
  private final Set<String> disabled = new TreeSet<>();
  private final Set<String> absent = new TreeSet<>();
  private final Set<String> returned = new TreeSet<>();

  void disabled(String id) {
    disabled.add(id);
  }

  void enabled(String id) {
    disabled.remove(id);
    absent.remove(id);
    returned.remove(id);
  }

  /** Updates the record from a stored document. Must be called after each write to the store. */
  void look(@Nullable Stored stored) {
    if (stored != null && stored.document() instanceof ConfigDocument config) {
      for (String id : disabled) {
        if (config.applications().values().stream()
            .noneMatch(one -> one.resources().containsKey(id))) {
          absent.add(id);
          returned.remove(id);
        } else if (absent.remove(id)) {
          returned.add(id);
        }
      }
    }
  }

  Set<String> ids() {
    return returned;
  }
}
