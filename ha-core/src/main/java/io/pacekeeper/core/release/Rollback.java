package io.pacekeeper.core.release;

import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the services that would be missing after a rollback, because the node that declares them is
 * down. A rollback to an older version is possible as long as one node runs that version.
 *
 * <p>For example, a web node and a worker node run version 1, and the worker is lost. Then a canary
 * with version 2 joins, so version 2 comes into force. If the canary leaves, the cluster returns to
 * version 1, and needs the worker's service again. So the worker must not be treated as replaced by
 * version 2.
 */
public final class Rollback {
  private Rollback() {}

  /** Returns the services of a node that is down which no running node could bring back. */
  public static Set<String> missedWithout(
      DeclaredDocument down, ConfigDocument config, Collection<DeclaredDocument> running) {
    long version = down.declarations().version();
    Application inForce = config.applications().get(down.application());
    if (inForce == null
        || inForce.version() <= version
        || running.stream()
            .noneMatch(one ->
                one.application().equals(down.application())
                    && one.declarations().version() == version)) {
      return Set.of();
    }
    Set<String> missed = new HashSet<>(down.declarations().resources().keySet());
    running.forEach(one -> missed.removeIf(id -> one.declarations().resources().containsKey(id)));
    return missed;
  }
}
