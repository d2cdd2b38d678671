package io.pacekeeper.core.release;

import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the services that a rollback would need from a node that is down. A rollback to an older
 * version of the application is possible as long as one node still runs that version.
 *
 * <p>After a rollback, the cluster again expects all services of the older version, even those that
 * only a node that is down declares. For example, the only worker node is lost, and a canary with a
 * newer version joins and leaves. The worker's service must then still count as missing.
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
            .noneMatch(
                one ->
                    one.application().equals(down.application())
                        && one.declarations().version() == version)) {
      return Set.of();
    }
    Set<String> missed = new HashSet<>(down.declarations().resources().keySet());
    running.forEach(one -> missed.removeIf(id -> one.declarations().resources().containsKey(id)));
    return missed;
  }
}
