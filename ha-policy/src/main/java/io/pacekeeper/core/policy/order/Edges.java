package io.pacekeeper.core.policy.order;

import io.pacekeeper.core.policy.model.PacemakerMistake;
import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.ActionFlag;
import io.pacekeeper.core.policy.working.Actions;
import io.pacekeeper.core.policy.working.Ordering;
import io.pacekeeper.core.policy.working.OrderingFlags;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns order constraints into edges between existing actions.
 *
 * <p>Example: "start {@code db}, then start {@code web}" becomes an edge from {@code db_start_0} to
 * {@code web_start_0}.
 */
final class Edges {
  private final WorkingSet working;
  private final boolean interpretsNames;

  Edges(WorkingSet working) {
    this.working = working;
    this.interpretsNames = working.makes(PacemakerMistake.INTERPRETED_NAMES);
  }

  void create() {
    List<Ordering> orderings = working.orderings().all();
    for (int i = 0; i < orderings.size(); i++) {
      create(orderings.get(i));
    }
  }

  private void create(Ordering ordering) {
    WorkingResource first = ordering.firstResource();
    if (first != null) {
      createAfter(first, ordering);
    } else if (ordering.thenResource() != null) {
      createBefore(ordering.firstAction(), ordering.thenResource(), ordering);
    } else if (ordering.firstAction() != null && ordering.thenAction() != null) {
      ordering.firstAction().orderBefore(ordering.thenAction(), ordering.flags());
    }
  }

  private void createAfter(WorkingResource first, Ordering ordering) {
    WorkingResource then = ordering.thenResource();
    if (ordering.firstAction() != null) {
      createBetween(ordering.firstAction(), then, ordering);
      return;
    }
    String key = ordering.firstKey();
    List<Action> actions = key == null ? List.of() : ofTask(first, key);
    if (actions.isEmpty()) {
      Action missing = key == null || first == then ? null : missing(first, key);
      if (missing != null) {
        createBetween(missing, then, ordering);
      }
      return;
    }
    for (Action action : actions) {
      createBetween(action, then, ordering);
    }
  }

  private void createBetween(Action action, @Nullable WorkingResource then, Ordering ordering) {
    if (then != null) {
      createBefore(action, then, ordering);
    } else if (ordering.thenAction() != null) {
      action.orderBefore(ordering.thenAction(), ordering.flags());
    }
  }

  private void createBefore(@Nullable Action first, WorkingResource then, Ordering ordering) {
    int flags = ordering.flags();
    if (first != null && first.resource() == then && first.has(ActionFlag.DANGLE)) {
      flags &= ~OrderingFlags.IMPLIES_THEN;
    }
    String key = ordering.thenKey();
    List<Action> actions;
    if (ordering.thenAction() != null) {
      actions = List.of(ordering.thenAction());
    } else {
      actions = key == null ? List.of() : ofTask(then, key);
    }
    for (Action action : actions) {
      if (first != null) {
        first.orderBefore(action, flags);
      } else if ((flags & OrderingFlags.IMPLIES_THEN) != 0) {
        action.clear(ActionFlag.RUNNABLE);
      }
    }
  }

  /**
   * Returns the actions with a key. If the key names another resource, it stands for the same task
   * of this one.
   */
  private List<Action> ofTask(WorkingResource resource, String key) {
    List<Action> found = Actions.ofKey(resource, key, null);
    if (!found.isEmpty() || (interpretsNames && key.startsWith(resource.id() + '_'))) {
      return found;
    }
    Key parsed = Key.parse(key, interpretsNames);
    return parsed == null
        ? found
        : Actions.ofKey(resource, Task.key(resource.id(), parsed.task(), parsed.interval()), null);
  }

  /**
   * Creates the missing first action as one that cannot run, so that the second one cannot run
   * either. Returns null if its result already holds.
   */
  private @Nullable Action missing(WorkingResource first, String key) {
    Key parsed = Key.parse(key, interpretsNames);
    if (parsed == null) {
      return null;
    }
    Role role = Roles.current(first);
    if ((role == Role.STOPPED && parsed.task().equals(Task.STOP))
        || (role == Role.UNPROMOTED && parsed.task().equals(Task.DEMOTE))) {
      return null;
    }
    return working.actions().of(first, parsed.task(), parsed.interval(), null, true);
  }

  /** An action key, parsed from its end, because a resource name may contain anything. */
  private record Key(String task, long interval) {
    /** Parses a key. A live cluster has no notifications among its actions. */
    static @Nullable Key parse(String key, boolean notifications) {
      int last = key.lastIndexOf('_');
      if (last < 0) {
        return null;
      }
      long interval;
      try {
        interval = Long.parseLong(key.substring(last + 1));
      } catch (NumberFormatException e) {
        return null;
      }
      String rest = key.substring(0, last);
      for (String task :
          new String[] {
            Task.MIGRATE_TO, Task.MIGRATE_FROM, Task.LRM_DELETE, Task.CLEAR_FAILCOUNT
          }) {
        if (rest.endsWith('_' + task)) {
          return new Key(task, interval);
        }
      }
      int notify = notifications ? rest.lastIndexOf("_notify_") : -1;
      if (notify >= 0) {
        return new Key(rest.substring(notify + 1), interval);
      }
      return new Key(rest.substring(rest.lastIndexOf('_') + 1), interval);
    }
  }
}
