package io.pacekeeper.web;

import com.google.common.cache.CacheBuilder;
import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaException;
import io.pacekeeper.runtime.admin.ChangeExecution;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs changes in the background, and keeps their results until the page polls for them.
 * Thread-safe.
 *
 * <p>A move may take minutes. If its HTTP request stayed open for that long, a reload or a proxy's
 * timeout would lose the result, and five such requests would use up a browser's connections.
 */
final class FollowedChanges implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterPage.class);
  private static final int MAX_RUNNING = 32;
  private static final int MAX_KEPT = 1000;
  private static final int MAX_MESSAGES = 10;
  private static final int MAX_NAMES = 10;
  private static final Duration UNDO_TIMEOUT = Duration.ofSeconds(5);

  enum State {
    GOING,
    DONE,
    REFUSED,
    FAILED,
    /** The wait for the change has timed out, but the cluster is still carrying it out. */
    UNFINISHED
  }

  /**
   * The current result of a change, as the page gets it.
   *
   * @param state a {@link State} in lower case
   * @param problem why the change has not succeeded, or null
   * @param cost a sentence that names the services which a failed change has interrupted, or null
   */
  record Result(
      String id,
      String state,
      List<String> messages,
      @Nullable String problem,
      @Nullable String cost) {}

  private final Duration timeout;
  private final Runnable afterEach;
  private final Map<String, Progress> changes =
      CacheBuilder.newBuilder().maximumSize(MAX_KEPT).<String, Progress>build().asMap();
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          MAX_RUNNING,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> {
            Thread thread = new Thread(task, "ha-web-change");
            thread.setDaemon(true);
            return thread;
          });

  /**
   * Creates an instance. Threads are started only when a change begins.
   *
   * @param timeout how long to wait for each step of a change
   * @param afterEach runs when a change has ended, before anybody can see its result
   */
  FollowedChanges(Duration timeout, Runnable afterEach) {
    this.timeout = timeout;
    this.afterEach = afterEach;
  }

  Result begin(PageChange change, Consumer<String> log) {
    Progress progress = new Progress(change.session.author());
    change.session.hold();
    try {
      threads.execute(() -> run(change, progress, log));
    } catch (RejectedExecutionException e) {
      change.session.release();
      throw new Refusal(HttpServletResponse.SC_SERVICE_UNAVAILABLE, "tooManyChanges");
    }
    changes.put(progress.id, progress);
    return progress.result();
  }

  Result result(String id, String author) {
    Progress progress = changes.get(id);
    if (progress == null || !progress.author.equals(author)) {
      throw new Refusal(HttpServletResponse.SC_NOT_FOUND, "forgottenChange");
    }
    return progress.result();
  }

  private void run(PageChange change, Progress progress, Consumer<String> log) {
    State state = State.FAILED;
    String problem = PageFiles.text("internal");
    String cost = null;
    try {
      ChangeExecution execution = change.awaiting(timeout, log.andThen(progress::add));
      try {
        execution.run(change.awaited());
        problem = LateFailures.of(change);
        state = problem == null ? State.DONE : State.FAILED;
        cost = problem == null ? null : cost(change);
      } catch (HaException e) {
        problem = String.valueOf(e.getMessage());
        log.accept(problem);
        if (e instanceof ChangeRefusedException) {
          state = State.REFUSED;
        } else if (execution.goesOn()) {
          state = State.UNFINISHED;
        } else {
          cost = cost(change);
        }
      }
    } catch (RuntimeException e) {
      LOG.warn("the page could not follow a change", e);
    } finally {
      afterEach.run();
      progress.end(state, problem, cost);
      change.session.release();
    }
  }

  /**
   * Returns a sentence that names the resources which a failed change has stopped or restarted, or
   * null if there are none. The user needs this sentence because the change's error message does
   * not name those resources.
   */
  private static @Nullable String cost(PageChange change) {
    Set<List<Object>> left = new HashSet<>();
    try {
      for (ClusterStatus.ResourceStatus now : change.session.client.view().status().resources()) {
        left.addAll(activations(now));
      }
    } catch (HaException e) {
      return PageFiles.text("unknownCost");
    }
    List<String> names =
        change.before.status().resources().stream()
            .filter(before -> !left.containsAll(activations(before)))
            .map(ClusterStatus.ResourceStatus::id)
            // List plain services first, because the list is cut short and shards could fill it.
            .sorted((one, other) -> Boolean.compare(one.contains(":"), other.contains(":")))
            .toList();
    if (names.isEmpty()) {
      return null;
    }
    int more = names.size() - MAX_NAMES;
    return more <= 0
        ? PageFiles.text("cost", String.join(", ", names))
        : PageFiles.text(
            "costOfMany", String.join(", ", names.subList(0, MAX_NAMES)), String.valueOf(more));
  }

  private static List<List<Object>> activations(ClusterStatus.ResourceStatus resource) {
    return resource.active().stream()
        .filter(one -> one.phase() == ClusterStatus.Phase.STARTED)
        .map(one -> List.<Object>of(resource.id(), one.node(), one.fencingToken()))
        .toList();
  }

  /**
   * Interrupts the running changes, and waits briefly so that they can remove their temporary
   * constraints while their sessions are still open.
   */
  @Override
  public void close() {
    threads.shutdownNow();
    try {
      threads.awaitTermination(UNDO_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * The progress of one change. If there are many messages, it keeps only the earliest and the
   * latest ones, which say what was stored and how the change ended.
   */
  private static final class Progress {
    final String id = UUID.randomUUID().toString();
    final String author;
    private final List<String> messages = new ArrayList<>();
    private int omitted;
    private State state = State.GOING;
    private @Nullable String problem;
    private @Nullable String cost;

    Progress(String author) {
      this.author = author;
    }

    synchronized void add(String message) {
      messages.add(message);
      if (messages.size() > MAX_MESSAGES) {
        messages.remove(MAX_MESSAGES / 2);
        omitted++;
      }
    }

    synchronized void end(State state, @Nullable String problem, @Nullable String cost) {
      this.state = state;
      this.problem = problem;
      this.cost = cost;
    }

    synchronized Result result() {
      List<String> shown = new ArrayList<>(messages);
      if (omitted > 0) {
        shown.add(MAX_MESSAGES / 2, PageFiles.text("omittedSteps", String.valueOf(omitted)));
      }
      return new Result(id, state.name().toLowerCase(Locale.ROOT), shown, problem, cost);
    }
  }
}
