package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.runtime.operation.ProxyThread;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the services' code as tasks on separate threads, and makes the test wait until each task has
 * returned. A service therefore takes no simulated time, and events have the same order each time.
 *
 * <p>The test stops waiting for a running task, and lets simulated time pass, in two cases:
 *
 * <ul>
 *   <li>The task has exceeded a timeout in real time, and so counts as hung.
 *   <li>The tasks are blocked while a checkpoint is being saved. They may be waiting for that save,
 *       which needs the simulation to go on.
 * </ul>
 *
 * <p>A task hands a method with Spring advice to a {@link ProxyThread}, and waits for it. This
 * class treats the two threads as one task.
 */
final class TurnThreads implements ServiceThreads {
  /** The node of a thread, which every thread that it starts inherits, virtual ones included. */
  private static final InheritableThreadLocal<@Nullable NodeThreads> NODE =
      new InheritableThreadLocal<>();

  private static final long LOOK_EVERY_NANOS = 500_000;

  private final Duration timeout;
  private final Duration stageTimeout;
  private final Consumer<Future<?>> waiting;
  private final NodeThreads group;
  private final ExecutorService threads;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition returned = lock.newCondition();

  /** The tasks that have not returned. Guarded by the lock, like the next field. */
  private int running;

  /** How many of them hang, so that nobody waits for them. */
  private int hanging;

  /** The threads of the tasks that have begun. */
  private final Set<Thread> working = ConcurrentHashMap.newKeySet();

  private final AtomicInteger openSaves = new AtomicInteger();

  /**
   * The number of tasks that are in {@link #awaitInRealTime}. While there are any, the timeout for
   * hung tasks is suspended, because that method has its own timeout.
   */
  private final AtomicInteger openStages = new AtomicInteger();

  /**
   * The tasks that let time pass until a future is done, and do not count as running. Guarded by
   * the lock.
   */
  private final Map<ServiceThread, Pause> parked = new HashMap<>();

  private volatile @Nullable ServiceTimer timer;

  /** The threads of a node, and all that its services start on them. */
  static final class NodeThreads extends ThreadGroup {
    private volatile boolean killed;
    private volatile boolean closed;

    private NodeThreads(String node) {
      super(node);
    }

    /**
     * Returns whether the test that started this node has ended. Threads of a shared pool can
     * outlive that test.
     */
    boolean isClosed() {
      return closed;
    }

    String node() {
      return getName();
    }

    boolean isKilled() {
      return killed;
    }
  }

  private static final class ServiceThread extends Thread {
    private final AtomicInteger interrupts = new AtomicInteger();

    ServiceThread(ThreadGroup group, Runnable body, String name) {
      super(group, body, name);
      setDaemon(true);
    }

    @Override
    public void interrupt() {
      interrupts.incrementAndGet();
      super.interrupt();
    }
  }

  /**
   * A task that is parked until a future completes or the task is interrupted.
   *
   * @param thread the parked thread, which is the task's own thread or its {@link ProxyThread}
   * @param interrupts the task's count of interrupts when it parked. A higher count means that the
   *     task is about to wake up. The interrupt flags alone can miss that, because the task's
   *     thread clears its own flag before it interrupts the proxy thread
   */
  private record Pause(Thread thread, Future<?> until, int interrupts) {}

  /**
   * Creates the threads.
   *
   * @param timeout how long a task may take, in real time, before it hangs
   * @param stageTimeout how long to wait for a method's stage, in real time, before simulated time
   *     continues
   * @param waiting lets time pass until a future is done, if the test calls it
   */
  TurnThreads(String node, Duration timeout, Duration stageTimeout, Consumer<Future<?>> waiting) {
    this.stageTimeout = stageTimeout;
    this.waiting = waiting;
    this.timeout = timeout;
    this.group = new NodeThreads(node);
    this.threads =
        Executors.newCachedThreadPool(body ->
            new ServiceThread(
                group,
                () -> {
                  NODE.set(group);
                  body.run();
                },
                node + "-service"));
  }

  /** Returns whether the calling thread runs a task of any node. */
  static boolean isCurrent() {
    return ProxyThread.currentPrincipal() instanceof ServiceThread;
  }

  /** Returns the threads of the node whose service has started the calling thread, or null. */
  static @Nullable NodeThreads current() {
    NodeThreads inherited = NODE.get();
    if (inherited != null) {
      return inherited;
    }
    // A pool of the service may have created the thread for a call of the test.
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group != null) {
      if (group instanceof NodeThreads found) {
        return found;
      }
      group = group.getParent();
    }
    return null;
  }

  @Override
  public void execute(Runnable task) {
    lock.lock();
    try {
      running++;
    } finally {
      lock.unlock();
    }
    threads.execute(() -> run(task));
    if (!isCurrent()) {
      await();
    }
  }

  @Override
  public void check(Runnable action) {
    // There is a free thread at any time, because their number is not limited.
    action.run();
  }

  @Override
  public void saveBegins() {
    openSaves.incrementAndGet();
  }

  @Override
  public void saveEnds(Runnable answer) {
    openSaves.decrementAndGet();
    answer.run();
    if (current() == null) {
      await();
    }
  }

  @Override
  public void beforeWaiting(Future<?> answer) {
    waiting.accept(answer);
  }

  @Override
  public void follow(World world, Timeline process) {
    timer = new TurnTimer(world, process, this);
  }

  @Override
  public ServiceTimer timer() {
    return Objects.requireNonNull(timer);
  }

  /**
   * Waits for a CompletionStage in real time while simulated time stands still, so that an
   * asynchronous method takes no more simulated time than a blocking one.
   */
  void awaitInRealTime(Future<?> stage) throws InterruptedException {
    openStages.incrementAndGet();
    try {
      stage.get(stageTimeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // The caller checks the stage's outcome itself.
    } finally {
      openStages.decrementAndGet();
    }
  }

  /** Returns whether the node was killed, or the test is over. */
  boolean hasEnded() {
    return group.killed || group.closed;
  }

  /** Lets time pass until a future is done. Whoever completes it has to call {@link #wake}. */
  void park(Future<?> until) throws InterruptedException {
    if (ProxyThread.currentPrincipal() instanceof ServiceThread task) {
      Pause pause = new Pause(Thread.currentThread(), until, task.interrupts.get());
      locked(() -> suspend(task, pause));
      parkUntil(until);
      locked(() -> resume(task, pause));
    } else {
      beforeWaiting(until);
      parkUntil(until);
    }
    if (Thread.interrupted() || !until.isDone()) {
      throw new InterruptedException();
    }
  }

  /**
   * Parks until the future is done, the thread is interrupted or the node is killed. Does not clear
   * the interrupt flag: until the task is counted in {@link #running} again, that flag tells the
   * test that the task has woken up and must be waited for.
   */
  private void parkUntil(Future<?> until) {
    while (!until.isDone() && !Thread.currentThread().isInterrupted() && !group.killed) {
      LockSupport.park(this);
    }
  }

  /**
   * Stops counting a task as running. Does nothing if the task has returned or belongs to another
   * node.
   */
  private void suspend(ServiceThread task, Pause pause) {
    if (working.remove(task)) {
      parked.put(task, pause);
      countOut();
    }
  }

  private void resume(ServiceThread task, Pause pause) {
    if (parked.remove(task, pause)) {
      running++;
      working.add(task);
    }
  }

  private void countOut() {
    running--;
    hanging = Math.min(hanging, running);
    returned.signalAll();
  }

  /** Gives a parked thread its turn. */
  void wake(Thread thread) {
    LockSupport.unpark(thread);
    if (current() == null) {
      await();
    }
  }

  private boolean isAnyWoken() {
    return parked.entrySet().stream().anyMatch(one -> isWoken(one.getKey(), one.getValue()));
  }

  private boolean isWoken(ServiceThread task, Pause pause) {
    return pause.until().isDone()
        || task.interrupts.get() != pause.interrupts()
        || wasInterrupted(pause.thread());
  }

  /**
   * Returns whether a thread may have been interrupted. A thread that is queued for the lock counts
   * too, because {@code lock()} clears the interrupt flag until it has acquired the lock.
   */
  private boolean wasInterrupted(Thread thread) {
    return thread.isInterrupted() || lock.hasQueuedThread(thread);
  }

  private void locked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /** A task was interrupted, so the test waits again for those that hang. */
  void interrupted() {
    locked(() -> hanging = 0);
  }

  @Override
  public void awaitInterrupted() {
    interrupted();
    await();
  }

  @Override
  public void kill() {
    group.killed = true;
    group.interrupt();
  }

  @Override
  public void close() {
    group.closed = true;
    threads.shutdown();
    locked(() -> parked.keySet().forEach(Thread::interrupt));
  }

  private void run(Runnable task) {
    Thread self = Thread.currentThread();
    working.add(self);
    try {
      task.run();
    } finally {
      locked(() -> {
        working.remove(self);
        // A task can abandon its proxy thread and return while that thread is still parked.
        // Parking has already decremented "running", so do not decrement it twice.
        if (parked.remove(self) == null) {
          countOut();
        }
      });
    }
  }

  private void await() {
    long left = timeout.toNanos();
    boolean interrupted = false;
    lock.lock();
    try {
      while ((running > hanging || isAnyWoken()) && left > 0) {
        try {
          long waited = LOOK_EVERY_NANOS - returned.awaitNanos(LOOK_EVERY_NANOS);
          left -= openStages.get() > 0 ? 0 : waited;
          if (!isAnyWoken() && mayWaitForSave()) {
            return; // The end of the save waits for them again.
          }
        } catch (InterruptedException e) {
          // The test was told to end: what runs is left alone.
          interrupted = true;
          left = 0;
        }
      }
      hanging = running;
    } finally {
      lock.unlock();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean mayWaitForSave() {
    return openSaves.get() > 0
        && working.size() == running
        && !lock.hasQueuedThreads()
        && working.stream().filter(TurnThreads::isBusy).count() <= hanging;
  }

  private static boolean isBusy(Thread task) {
    return task.getState() == Thread.State.RUNNABLE
        || ProxyThread.actingFor(task).getState() == Thread.State.RUNNABLE;
  }
}
