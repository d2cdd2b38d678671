package io.pacekeeper.web;

import com.google.common.cache.CacheBuilder;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.runtime.admin.ChangeExecution;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
  private static final Duration UNDO_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The current result of a change, as the page gets it.
   *
   * @param state its {@link Ending} in lower case, or "going" until it has one
   * @param problem why the change has not succeeded, and what it has cost; or null
   */
  record Result(String id, String state, List<String> messages, @Nullable String problem) {}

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
          Thread.ofPlatform().name("ha-web-change").daemon().factory());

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
    Ending ending = Ending.FAILED;
    String problem = PageFiles.text("internal");
    try {
      ChangeExecution execution = change.awaiting(timeout, log.andThen(progress::add));
      try {
        execution.run(change.awaited());
        problem = null;
      } catch (HaException e) {
        problem = String.valueOf(e.getMessage());
        log.accept(problem);
      }
      ending = execution.ending();
    } catch (RuntimeException e) {
      LOG.warn("the page could not follow a change", e);
    } finally {
      afterEach.run();
      progress.end(ending, problem);
      change.session.release();
    }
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
    private @Nullable Ending ending;
    private @Nullable String problem;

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

    synchronized void end(Ending ending, @Nullable String problem) {
      this.ending = ending;
      this.problem = problem;
    }

    synchronized Result result() {
      List<String> shown = new ArrayList<>(messages);
      if (omitted > 0) {
        shown.add(MAX_MESSAGES / 2, PageFiles.text("omittedSteps", String.valueOf(omitted)));
      }
      String state = ending == null ? "going" : ending.name().toLowerCase(Locale.ROOT);
      return new Result(id, state, shown, problem);
    }
  }
}
