package io.pacekeeper.core.admin;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A state of the cluster that a change waits for.
 *
 * @param progress what there is to report. Each line is reported once, when its key first appears.
 * @param reached may throw a {@link io.pacekeeper.api.HaException} if waiting is of no use any more
 * @param late the message if the time is up; null if the change then goes on
 * @param needs the resources whose starts, stops and changes of role have to end first
 * @param subjects null if the step starts and stops nothing, and so has no {@link Aftermath}
 */
public record Goal(
    Duration timeout,
    Function<ClusterView, Map<Object, String>> progress,
    Predicate<ClusterView> reached,
    @Nullable Function<ClusterView, String> late,
    Predicate<String> needs,
    @Nullable Subjects subjects) {
  /**
   * The resources that a step is about.
   *
   * @param located those whose place the verb's own messages name, once the goal is reached
   */
  public record Subjects(Collection<String> resources, Collection<String> located) {}

  /** How long a step may take if the caller has set no timeout. */
  static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

  /** How much longer than its timeout a temporary change lasts if its caller dies. */
  static final Duration GRACE = Duration.ofMinutes(1);

  /** Creates the goal of a step that starts and stops nothing. */
  public Goal(
      Duration timeout,
      Function<ClusterView, Map<Object, String>> progress,
      Predicate<ClusterView> reached,
      @Nullable Function<ClusterView, String> late,
      Predicate<String> needs) {
    this(timeout, progress, reached, late, needs, /* subjects= */ null);
  }

  /** Creates a goal that may wait for any resource. */
  public Goal(
      Duration timeout,
      Function<ClusterView, Map<Object, String>> progress,
      Predicate<ClusterView> reached,
      @Nullable Function<ClusterView, String> late) {
    this(timeout, progress, reached, late, resource -> true, new Subjects(List.of(), List.of()));
  }

  /** Returns a goal that reports what happens to resources, and fails if one of them is blocked. */
  public static Goal of(
      Collection<String> resources,
      Duration timeout,
      Predicate<ClusterView> reached,
      Function<ClusterView, String> late) {
    return new Goal(
        timeout,
        view -> Activities.progress(view, resources),
        view -> {
          resources.forEach(resource -> Activities.requireNotBlocked(view, resource));
          return reached.test(view);
        },
        late,
        id -> resources.stream().anyMatch(name -> InstanceName.isOf(name, id)),
        new Subjects(resources, resources));
  }

  /**
   * Returns the goal of a change that can affect anything: nothing is left to do. It reports what
   * fails meanwhile.
   */
  public static Goal rest(Duration timeout) {
    return new Goal(
        timeout,
        view -> Activities.lines(view.observed().failures()),
        Activities::isAtRest,
        view ->
            "the cluster is still busy after %s; the change stays in force; see pk status"
                .formatted(Durations.format(timeout)));
  }

  /** Returns a goal that fails as soon as the request behind it is gone, unless it is reached. */
  Goal whileWanted(Function<ClusterView, Optional<String>> whyNot) {
    return new Goal(
        timeout,
        progress,
        view -> {
          if (reached.test(view)) {
            return true;
          }
          Optional<String> reason = whyNot.apply(view);
          if (reason.isPresent()) {
            throw new HaException(reason.get());
          }
          return false;
        },
        late,
        needs,
        subjects);
  }

  /** Returns the goal for a verb whose messages name the place of only these resources. */
  Goal locating(Collection<String> located) {
    Collection<String> all = Objects.requireNonNull(subjects).resources();
    return new Goal(timeout, progress, reached, late, needs, new Subjects(all, located));
  }

  /** Returns the goal with further resources, whose fate its outcome names. */
  Goal alsoAbout(Collection<String> others) {
    Subjects own = Objects.requireNonNull(subjects);
    List<String> all = Stream.concat(own.resources().stream(), others.stream()).toList();
    return new Goal(timeout, progress, reached, late, needs, new Subjects(all, own.located()));
  }

  /** Returns the usual message for a resource that is late. */
  static String late(String resource, String state, Duration timeout, String rest) {
    return "%s is not %s after %s%s; to see why, run pk resource explain %s"
        .formatted(resource, state, Durations.format(timeout), rest, resource);
  }
}
