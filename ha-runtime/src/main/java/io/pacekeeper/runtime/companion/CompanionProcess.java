package io.pacekeeper.runtime.companion;

import io.pacekeeper.api.HaException;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.runtime.thread.Backoff;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the companion, a child process that reports this JVM's death, and kills the JVM if services
 * are still active when the lease is about to expire. The node says whether and when to kill the
 * JVM, and each such message gets a higher number. A supervisor thread writes the newest message to
 * the companion's standard input, and a reader thread takes the acknowledgements, so the node's
 * threads do not wait for the pipe. For example, after a renewal of the lease, the node calls
 * {@link #watch} with a later kill time. The supervisor sends that time as message 7, and the
 * companion answers {@code ack 7}. If the companion exits or does not answer in time, the
 * supervisor starts another companion and sends it the newest message.
 */
public final class CompanionProcess implements OuterWatchdog {
  private static final BackgroundLog LOG = new BackgroundLog(CompanionProcess.class);

  /**
   * The most messages that may be sent to the companion without an answer. The limit keeps a write
   * from blocking on a full pipe, whose buffer can be as small as 4 KB on Linux.
   */
  private static final int MAX_UNANSWERED = 10;

  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration MIN_ANSWER_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration QUIT_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration SHORT_POLL = Duration.ofMillis(100);
  private static final Duration LONG_POLL = Duration.ofMinutes(1);
  private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

  /**
   * If a companion has run for this long before it ends, the backoff for restarts begins again at
   * its shortest delay.
   */
  private static final Duration STABLE_UPTIME = Duration.ofMinutes(1);

  /** Encoded in advance, because the heap may be full at a halt. */
  private static final byte[] PRINTED_LINE =
      (PipeProtocol.PRINTED + "\n").getBytes(StandardCharsets.UTF_8);

  private final String name;
  private final String readerThreadName;
  private final CompanionLaunch launch;
  private final Timeouts timeouts;
  private final Listener listener;
  private final Thread thread;
  private final Absence absence = new Absence();

  /** Guards updates of the newest message for the companion. */
  private final ReentrantLock stateLock = new ReentrantLock();

  /** Whether a companion has been started before. Only the supervisor thread uses it. */
  private boolean launched;

  private volatile Message newest = Message.NOTHING;
  private volatile boolean closing;
  private volatile @Nullable ChildProcess child;

  /**
   * The timeouts for supervising a companion, and for its report of a death.
   *
   * @param answer how long the companion may take to answer before it is replaced
   * @param missing how long there may be no working companion before the listener is told
   * @param confirming how long the companion tries to report a death
   */
  public record Timeouts(Duration answer, Duration missing, Duration confirming) {
    /** Returns the timeouts for a lease of this length. */
    public static Timeouts ofLease(Duration length) {
      Duration quarter = length.dividedBy(4);
      return new Timeouts(
          quarter.compareTo(MIN_ANSWER_TIMEOUT) < 0 ? MIN_ANSWER_TIMEOUT : quarter,
          length,
          length.multipliedBy(2));
    }

    /**
     * Returns a copy in which the companion tries for {@code outage} longer to report the JVM's
     * death. An outage of the store can prolong the dead node's lease by that time, and until the
     * lease ends, a report still speeds up the failover.
     */
    public Timeouts outlasting(Duration outage) {
      return new Timeouts(answer, missing, confirming.plus(outage));
    }
  }

  /**
   * A numbered message that tells the companion whether and when to kill the JVM.
   *
   * @param reason why the node has asked to be killed. Empty in the normal case, in which the
   *     companion kills the JVM only if the lease is about to expire
   */
  private record Message(long number, Watched watched, String reason) {
    static final Message NOTHING = new Message(0, new Watched(null, 0, false), "");

    Message next(Watched newest) {
      return reason.isEmpty() ? new Message(number + 1, newest, "") : this;
    }

    Message killed(long atNanos, String why) {
      return reason.isEmpty()
          ? new Message(number + 1, new Watched(watched.incarnation(), atNanos, true), why)
          : this;
    }

    String line() {
      return CompanionWatch.line(number, watched, reason);
    }
  }

  /**
   * One started companion process, with the state of the exchange of messages with that process.
   */
  private static final class ChildProcess {
    final Process process;
    final long startedNanos = System.nanoTime();

    /**
     * Whether the companion's settings have been written to the pipe. No other message may be
     * written before the settings.
     */
    volatile boolean settingsSent;

    volatile boolean ready;
    volatile boolean ended;
    volatile String obstacle = "";
    volatile long answered = -1;
    volatile long sent = -1;
    volatile long sentNanos;
    int unanswered;
    Map<String, String> changed = Map.of();

    ChildProcess(Process process) {
      this.process = process;
    }

    /**
     * Returns whether so many messages are unanswered that the companion must catch up before it is
     * sent another message.
     */
    boolean isBehind() {
      return unanswered >= MAX_UNANSWERED && answered < sent;
    }
  }

  /** Creates the supervisor of a node's companion. No process runs before {@link #start}. */
  public CompanionProcess(
      String cluster, String node, CompanionLaunch launch, Timeouts timeouts, Listener listener) {
    this.name = "cluster=" + cluster + " node=" + node;
    this.readerThreadName = "ha-" + cluster + "-companion-answers";
    this.launch = launch;
    this.timeouts = timeouts;
    this.listener = listener;
    this.thread =
        Thread.ofPlatform()
            .name("ha-" + cluster + "-companion")
            .daemon()
            .unstarted(new RestartingRunnable(this::run));
  }

  /**
   * Checks whether a companion can run on this host.
   *
   * @throws HaException with the reason, if no companion can run here
   */
  public static void requireSupported() {
    if (!LaunchMechanism.isLinux()) {
      throw new HaException("companions need Linux");
    }
    if (ContainerLayout.isProcessOne()) {
      throw new HaException(ContainerLayout.PROCESS_ONE);
    }
    try {
      WatchedProcess.thisJvm();
    } catch (IOException e) {
      throw new HaException("companions need /proc, which is not available: " + e.getMessage(), e);
    }
  }

  /** Starts the thread that launches and supervises the companion process, and returns at once. */
  public void start() {
    thread.start();
  }

  @Override
  public void watch(Watched watched) {
    update(message -> message.next(watched));
  }

  @Override
  public void kill(long atNanos, String reason) {
    update(message -> message.killed(atNanos, reason));
  }

  @Override
  public OutputStream haltReasons() {
    return new HaltReasons();
  }

  @Override
  public void haltPrinted() throws IOException {
    ChildProcess current = child;
    if (current != null && current.settingsSent) {
      send(current, PRINTED_LINE);
    }
  }

  private void update(UnaryOperator<Message> change) {
    stateLock.lock();
    try {
      newest = change.apply(newest);
    } finally {
      stateLock.unlock();
    }
    LockSupport.unpark(thread);
  }

  /**
   * Returns whether the companion would kill this JVM at the current deadline: the newest message
   * sets such a deadline, and the companion has acknowledged that message.
   */
  private boolean isArmed() {
    ChildProcess current = child;
    Message message = newest;
    return current != null
        && !current.ended
        && message.watched().armed()
        && current.answered >= message.number();
  }

  @Override
  public boolean isReady() {
    ChildProcess current = child;
    return current != null && current.ready && !current.ended;
  }

  @Override
  public boolean awaitArmed(Duration timeout) throws InterruptedException {
    long until = System.nanoTime() + timeout.toNanos();
    while (!isArmed()) {
      if (closing || System.nanoTime() - until >= 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(1);
    }
    return true;
  }

  @Override
  public void close() {
    closing = true;
    LockSupport.unpark(thread);
    if (Thread.currentThread() != thread) {
      try {
        thread.join(2 * QUIT_TIMEOUT.toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void run() {
    // Start measuring how long the JVM has no companion. None is running at this point, even if
    // this method is called again after an error, because the error has ended the old companion.
    absence.begin("it is being started");
    absence.reportIfOverdue();
    Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
    try (JarCopies jars =
        new JarCopies(
            launch.classPath(), temporary, text -> LOG.warn("{} companion: {}", name, text))) {
      keepRunning(jars);
    }
  }

  private void keepRunning(JarCopies jars) {
    Backoff delays = new Backoff(FIRST_BACKOFF, MAX_BACKOFF);
    while (!closing) {
      ChildProcess current = null;
      String reason;
      try {
        current = startChild(jars);
        child = current;
        superviseDespiteFullHeap(current);
        reason = "it ended with the exit status " + exitStatus(current);
      } catch (IOException e) {
        reason = e.getMessage() == null ? e.toString() : e.getMessage();
      } catch (RuntimeException | LinkageError | InternalError e) {
        // Starting a companion can fail like this after an update has replaced the application's
        // jars or the JDK. Stay in the loop, which retries and reports the missing companion.
        reason = e.toString();
      } finally {
        child = null;
        if (current != null) {
          current.process.destroyForcibly();
        }
        jars.deleteFiles();
      }
      if (closing) {
        return;
      }
      if (current != null && System.nanoTime() - current.startedNanos > STABLE_UPTIME.toNanos()) {
        delays.reset();
      }
      Duration backoff = delays.next();
      LOG.warn(
          "{} the companion does not work: {}; starting another one in {} ms",
          name,
          reason,
          backoff.toMillis());
      absence.begin(reason);
      absence.obstacle("it does not run");
      listener.lost();
      sleep(backoff);
    }
  }

  private void sleep(Duration time) {
    long until = System.nanoTime() + time.toNanos();
    while (!closing && System.nanoTime() - until < 0) {
      LockSupport.parkNanos(this, until - System.nanoTime());
      absence.reportIfOverdue();
    }
  }

  private ChildProcess startChild(JarCopies jars) throws IOException {
    WatchedProcess jvm = WatchedProcess.thisJvm();
    String handshake = handshake(jvm);
    Process process = CompanionCommand.start(launch.mainClass(), jars);
    try {
      ChildProcess begun = new ChildProcess(process);
      // Send the settings on the reader thread, because the write blocks if the companion does not
      // read its pipe.
      Thread.ofPlatform()
          .name(readerThreadName)
          .daemon()
          .start(() -> sendSettingsAndRead(begun, handshake));
      return begun;
    } catch (RuntimeException | Error e) {
      process.destroyForcibly();
      throw e;
    }
  }

  private String handshake(WatchedProcess jvm) {
    StringBuilder hello = new StringBuilder();
    line(
        hello,
        PipeProtocol.HELLO,
        Integer.toString(PipeProtocol.FORMAT),
        Long.toString(jvm.pid()),
        Long.toString(jvm.startTicks()),
        Long.toString(System.nanoTime()));
    SortedMap<String, String> settings = new TreeMap<>(launch.settings());
    if (launched) {
      settings.remove(CompanionLaunch.LATE);
    }
    launched = true;
    hello.append(PipeProtocol.settings(settings));
    line(hello, PipeProtocol.BEGIN, Long.toString(timeouts.confirming().toNanos()));
    return hello.toString();
  }

  private static void line(StringBuilder lines, String... words) {
    lines.append(String.join(" ", words)).append('\n');
  }

  /**
   * Supervises the companion process, and retries after an {@link OutOfMemoryError} instead of
   * ending the process. A JVM with a full heap needs its companion most, and could not start
   * another companion.
   */
  private void superviseDespiteFullHeap(ChildProcess current) throws IOException {
    while (true) {
      try {
        supervise(current);
        return;
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(this, SHORT_POLL.toNanos());
      }
    }
  }

  /**
   * Sends the companion process each new message about whether and when to kill the JVM, until the
   * process has ended or this object is closed. Throws if the companion does not answer in time.
   */
  private void supervise(ChildProcess current) throws IOException {
    while (!current.ended) {
      Message message = newest;
      if (closing && message.reason().isEmpty()) {
        quit(current);
        return;
      }
      if (current.settingsSent && message.number() > current.sent && !current.isBehind()) {
        boolean allAnswered = current.answered >= current.sent;
        send(current, message.line() + "\n");
        current.unanswered = allAnswered ? 1 : current.unanswered + 1;
        if (allAnswered) {
          current.sentNanos = System.nanoTime();
        }
        current.sent = message.number();
      }
      if (current.ready && current.answered >= current.sent) {
        absence.obstacle(current.obstacle);
        absence.end(current.process.pid());
        sendChangedSettings(current);
      }
      requireAnswer(current);
      absence.reportIfOverdue();
      boolean awaits =
          closing || !current.ready || current.answered < current.sent || absence.isDue();
      // Sleep only if no new message can be sent to the companion. Do not rely on the unpark that
      // announces a new message: a call above, such as logging, may have used up its permit.
      boolean done = newest.number() == current.sent || !current.settingsSent || current.isBehind();
      if (done && !current.ended) {
        LockSupport.parkNanos(this, (awaits ? SHORT_POLL : LONG_POLL).toNanos());
      }
    }
  }

  /**
   * Sends changed settings, such as a new password, to the running companion. This avoids a restart
   * of the companion, during which the JVM would be unguarded.
   *
   * <p>Call this method only after the companion has answered all messages. The pipe is then empty,
   * so the write cannot block.
   */
  private void sendChangedSettings(ChildProcess current) throws IOException {
    Map<String, String> changed = launch.changing().get();
    if (!changed.equals(current.changed)) {
      send(current, PipeProtocol.settings(changed));
      current.changed = changed;
    }
  }

  private void requireAnswer(ChildProcess current) throws IOException {
    long now = System.nanoTime();
    long silent = now - (current.ready ? current.sentNanos : current.startedNanos);
    Duration timeout = current.ready ? timeouts.answer() : START_TIMEOUT;
    boolean answerPending = !current.ready || current.answered < current.sent;
    if (answerPending && silent > timeout.toNanos()) {
      // Give the reader thread a moment before giving up on the companion. If this JVM was itself
      // paused, the answer may already be in the pipe.
      LockSupport.parkNanos(this, Duration.ofMillis(200).toNanos());
      if (!current.ready || current.answered < current.sent) {
        // Before declaring the companion unresponsive, throw an OutOfMemoryError if this JVM's heap
        // is full. The companion may then have answered, but this JVM cannot read the answer.
        RestartingRunnable.requireMemory();
        throw new IOException("no answer for " + silent / 1_000_000 + " ms");
      }
    }
  }

  private static void send(ChildProcess current, String lines) throws IOException {
    send(current, lines.getBytes(StandardCharsets.UTF_8));
  }

  private static void send(ChildProcess current, byte[] bytes) throws IOException {
    OutputStream pipe = current.process.getOutputStream();
    synchronized (current) {
      pipe.write(bytes);
      pipe.flush();
    }
  }

  /** Asks the companion process to quit, and kills the process if it does not exit in time. */
  private static void quit(ChildProcess current) throws IOException {
    if (!current.settingsSent) {
      // A companion without its settings does not watch the JVM yet, so it needs no request to
      // quit. The caller kills the process.
      return;
    }
    send(current, PipeProtocol.QUIT + "\n");
    try {
      if (!current.process.waitFor(QUIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        current.process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String exitStatus(ChildProcess current) {
    try {
      return current.process.waitFor(1, TimeUnit.SECONDS)
          ? Integer.toString(current.process.exitValue())
          : "unknown";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "unknown";
    }
  }

  /**
   * Sends the companion process its settings, and then reads its answers until the process has
   * ended.
   */
  private void sendSettingsAndRead(ChildProcess current, String handshake) {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(current.process.getInputStream(), StandardCharsets.UTF_8))) {
      send(current, handshake);
      current.settingsSent = true;
      LockSupport.unpark(thread);
      while (readAnswer(current, lines)) {
        LockSupport.unpark(thread);
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("{} the companion's answers ended", name, e);
    } finally {
      current.ended = true;
      LockSupport.unpark(thread);
    }
  }

  /**
   * Reads and handles one line from the companion, and returns false at the end of the stream. An
   * {@link OutOfMemoryError} is ignored, and may lose the line. A lost acknowledgement is made up
   * for by the next, which confirms all earlier messages, too.
   */
  private boolean readAnswer(ChildProcess current, BufferedReader lines) throws IOException {
    try {
      String line = lines.readLine();
      if (line != null && !line.isEmpty()) {
        handleAnswer(current, line.split(" ", 2));
      }
      return line != null;
    } catch (OutOfMemoryError e) {
      LockSupport.parkNanos(this, SHORT_POLL.toNanos());
      return true;
    }
  }

  private void handleAnswer(ChildProcess current, String[] words) {
    switch (words[0]) {
      case PipeProtocol.READY -> {
        current.sentNanos = System.nanoTime();
        current.ready = true;
      }
      case PipeProtocol.ACK -> current.answered = Long.parseLong(words[1]);
      case PipeProtocol.OBSTACLE -> current.obstacle = PipeProtocol.text(words[1]);
      case PipeProtocol.SAY -> LOG.info("{} companion: {}", name, words[1]);
      default -> LOG.warn("{} companion: {}", name, words[words.length - 1]);
    }
  }

  /**
   * The stream on which the JVM tells the companion why the JVM halts itself. The caller's thread
   * writes directly to the pipe, because the supervisor thread needs heap, which may be exhausted.
   */
  private final class HaltReasons extends OutputStream {
    private final byte[] first = PipeProtocol.HALTS.concat(" ").getBytes(StandardCharsets.UTF_8);

    @Override
    public void write(byte[] line, int offset, int length) throws IOException {
      ChildProcess current = child;
      if (current != null && current.settingsSent) {
        // Send the prefix and the text in one atomic write: the stream buffers both until flush().
        // The companion's timer writes into the same pipe, and its line must not land between them.
        OutputStream pipe = current.process.getOutputStream();
        synchronized (current) {
          pipe.write(first);
          pipe.write(line, offset, length);
          pipe.flush();
        }
      }
    }

    @Override
    public void write(int part) {
      throw new UnsupportedOperationException("write a whole line");
    }
  }

  /**
   * Tracks how long there has been no working companion, and tells the listener when that lasts too
   * long or ends. Only the supervisor thread uses this class.
   */
  private final class Absence {
    private @Nullable Long sinceNanos = System.nanoTime();
    private String reason = "it is being started";
    private boolean reported;
    private @Nullable String obstacle;

    void obstacle(String newest) {
      if (!newest.equals(obstacle)) {
        listener.obstacleChanged(newest);
        obstacle = newest;
      }
    }

    void begin(String why) {
      reason = why;
      if (sinceNanos == null) {
        sinceNanos = System.nanoTime();
      }
    }

    void end(long pid) {
      if (sinceNanos != null) {
        String does =
            ContainerLayout.obstacle().isEmpty() ? "guards this JVM" : "can only kill this JVM";
        LOG.info("{} the companion, process {}, {}", name, pid, does);
        listener.guards();
        sinceNanos = null;
        reported = false;
      }
    }

    boolean isDue() {
      return sinceNanos != null && !reported;
    }

    void reportIfOverdue() {
      Long since = sinceNanos;
      if (since != null && !reported && System.nanoTime() - since > timeouts.missing().toNanos()) {
        LOG.warn("{} no companion has guarded this JVM for a while: {}", name, reason);
        listener.doesNotGuard();
        obstacle = null;
        reported = true;
      }
    }
  }
}
