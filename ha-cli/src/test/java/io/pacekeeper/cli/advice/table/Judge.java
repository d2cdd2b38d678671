package io.pacekeeper.cli.advice.table;

import static java.time.Duration.ofSeconds;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.event.LogLevels;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Compares what the status, explain and the log say with what works. */
final class Judge implements AutoCloseable {
  /** A kind of untruth. */
  enum Mark {
    /** Healthy after 45 s without something wanted, or 6 minutes without a run of a job. */
    GREEN,
    /** The first line names an innocent node, a past failure, or a resource that only waits. */
    BLAME,
    /** After 45 s without work, the first two lines do not name the cause. */
    MUTE,
    /** Not healthy 6 minutes after all is well. */
    STALE,
    /** Shown where it has not run for 45 s, or shown as stopped for 30 s while it works. */
    STATE,
    /** No warning in 45 s without work, or a warning although all is planned or over. */
    LOG,
    /** For 30 s, the first two lines need the manual. */
    WORDS,
    /** Called "not active" for over 30 s although everything works. */
    RED
  }

  private static final Pattern NODE = Pattern.compile("node\\d");
  private static final Pattern JARGON =
      Pattern.compile("\\bDC\\b|\\blease|(?<!pk )\\bfenc|(?i:unclean)|failcount|INFINITY");

  /** The first wrong words of each mark. */
  final Map<Mark, String> marks = new EnumMap<>(Mark.class);

  private final Stage stage;
  private final int patience;
  private final Queue<String> logged = new ConcurrentLinkedQueue<>();
  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          if (line.getLevel().isGreaterOrEqual(Level.WARN)) {
            logged.add(line.getFormattedMessage());
          }
        }
      };

  /** For each condition, the last second in which it did not hold. */
  private final Map<String, Integer> lastFalse = new HashMap<>();

  private int second;
  private boolean recovered;
  private boolean warned;
  private boolean over;

  Judge(Stage stage) {
    this.stage = stage;
    this.patience = stage.kind == Kind.JOB ? 360 : 45;
    appender.start();
    root.addAppender(appender);
    stage.virtual.timeline().after(ofSeconds(1).toNanos(), this::tick);
  }

  void recovered() {
    recovered = true;
  }

  /** Returns for how many seconds a condition has held. */
  private int lasted(String condition, boolean holds) {
    if (!holds) {
      lastFalse.put(condition, second);
    }
    return second - lastFalse.computeIfAbsent(condition, any -> second);
  }

  private void mark(Mark mark, boolean wrong, String words) {
    // Without monitors the cluster cannot know of the death.
    boolean excused = stage.incident.is("dies-in") && mark != Mark.GREEN && mark != Mark.STALE;
    if (wrong && !excused) {
      marks.putIfAbsent(mark, "at " + second + " s: " + words);
    }
  }

  private void tick() {
    if (over) {
      return;
    }
    stage.virtual.timeline().after(ofSeconds(1).toNanos(), this::tick);
    second++;
    boolean missing = stage.isDown() || stage.lacksReplica();
    int downFor = lasted("down", stage.isDown());
    int missingFor = lasted("missing", missing);
    int wellFor = lasted("well", recovered && !missing);
    judgeLog(downFor, wellFor);
    if (!stage.storeIsAway && second % (wellFor > 120 ? 30 : 5) == 0) {
      ClusterView view = stage.view();
      ClusterStatus status = view.status();
      boolean healthy = status.health() == Health.HEALTHY;
      // After a maintenance, the cluster learns of a death only at the next monitor.
      int greenFor = lasted("green", healthy && missingFor > patience);
      mark(Mark.GREEN, greenFor > (stage.incident.is("dies-in") ? 10 : 0), "healthy");
      mark(Mark.STALE, !healthy && wellFor >= 360, status.problems().toString());
      judgeFirstLines(
          status.diagnosis().orElse(new Diagnosis("", null, "")), downFor > 45 && !healthy);
      stage.ids().forEach(id -> judgeState(view, id));
    }
  }

  private void judgeLog(int downFor, int wellFor) {
    for (ClusterEvent event = stage.events.poll(); event != null; event = stage.events.poll()) {
      if (LogLevels.isWarning(event)) {
        logged.add(event.describe());
      }
    }
    for (String line = logged.poll(); line != null; line = logged.poll()) {
      warned = true;
      mark(
          Mark.LOG,
          stage.incident.isPlanned() || (wellFor > 60 && !stage.incident.is("device")),
          line);
    }
    mark(Mark.LOG, downFor == patience && !warned && !stage.up.isEmpty(), "no warning");
  }

  private void judgeFirstLines(Diagnosis found, boolean longDown) {
    String cause = found.cause();
    String lines = cause + ". " + found.remedy();
    if (longDown && !stage.incident.isPlanned()) {
      mark(
          Mark.MUTE,
          !Pattern.compile(stage.incident.cause().replace("HOME", stage.home))
              .matcher(lines)
              .find(),
          lines);
      mark(Mark.BLAME, cause.startsWith(Stage.API + " ") && !stage.serves(Stage.LEDGER), lines);
      mark(Mark.BLAME, stage.errorIsPast && cause.contains(Stage.ERROR), lines);
    }
    mark(
        Mark.BLAME,
        !stage.guilty.isEmpty()
            && !cause.contains("as requested by")
            && NODE.matcher(cause).results().anyMatch(node -> !stage.guilty.contains(node.group())),
        lines);
    mark(Mark.WORDS, lasted("jargon", JARGON.matcher(lines).find()) > 30, lines);
    boolean denied = !stage.isDown() && cause.matches(".* is not (active|promoted).*");
    mark(Mark.RED, lasted("denied", denied) > 30, lines);
  }

  private void judgeState(ClusterView view, String id) {
    List<ClusterStatus.ResourceStatus> all =
        view.status().resources().stream()
            .filter(one -> one.id().split(":", 2)[0].equals(id))
            .toList();
    for (String node : stage.nodes()) {
      boolean shown =
          all.stream()
              .flatMap(one -> one.active().stream())
              .anyMatch(one ->
                  one.node().equals(node)
                      && one.confirmed()
                      && one.phase() == ClusterStatus.Phase.STARTED);
      boolean untrue = stage.kind != Kind.JOB && shown && !stage.isAliveOn(id, node);
      mark(Mark.STATE, lasted(id + node, untrue) > 45, id + " is shown on " + node);
    }
    boolean hidden =
        stage.serves(id)
            && (all.stream().allMatch(one -> one.state().startsWith("Stopped"))
                || (view.status().health() != Health.HEALTHY
                    && view.explain(id).summary().contains("runs nowhere")));
    mark(Mark.STATE, lasted(id, hidden) > 35, id + " is shown nowhere");
  }

  @Override
  public void close() {
    over = true;
    root.detachAppender(appender);
  }
}
