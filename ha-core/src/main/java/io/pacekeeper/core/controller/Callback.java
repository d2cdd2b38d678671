package io.pacekeeper.core.controller;

import io.pacekeeper.api.Notification;
import io.pacekeeper.core.document.CloneTransition;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * A method of an agent that is called in place of an operation's usual one. The rules of that
 * operation hold: when the lease allows it, and whether the resource is active afterwards.
 */
public sealed interface Callback {
  /** Returns its name for messages. */
  String name();

  /** Asks for the state, in place of a monitor. */
  record MigrateTo() implements Callback {
    @Override
    public String name() {
      return "migrateTo";
    }
  }

  /** Passes the state in Base64, in place of a start. */
  record MigrateFrom(String state) implements Callback {
    @Override
    public String name() {
      return "migrateFrom";
    }
  }

  /**
   * Passes a notification, in place of a monitor.
   *
   * @param lists what an external agent is told with it; null for Java code
   */
  record Notify(Notification notification, @Nullable CloneTransition lists) implements Callback {
    @Override
    public String name() {
      return "notification";
    }
  }

  /**
   * Looks whether a resource with an external agent already runs, in place of a monitor.
   *
   * @param stops whether it stops the resource instead, because looking has failed
   */
  record Probe(boolean stops) implements Callback {
    /** Creates a probe that only looks. */
    public Probe() {
      this(false);
    }

    @Override
    public String name() {
      return "probe";
    }
  }

  /** Passes changed parameters to an external agent, in place of a monitor. */
  record Reload() implements Callback {
    @Override
    public String name() {
      return "reload";
    }
  }

  /** A stop that may wait long, and so needs a thread beside those of the other operations. */
  record LongStop(Duration timeout) implements Callback {
    @Override
    public String name() {
      return "stop";
    }
  }

  /** Asks the resource to begin its work now, in place of a monitor. */
  record Trigger() implements Callback {
    @Override
    public String name() {
      return "trigger";
    }
  }

  /**
   * Asks a job to run open due times, in place of a monitor.
   *
   * @param dueTime null for all
   */
  record RunOpen(@Nullable Instant dueTime) implements Callback {
    private static final String ALL = "open";
    private static final String ONE = "due ";

    /** Reads the argument of a request. Returns null if it asks for something else. */
    public static @Nullable RunOpen of(String argument) {
      try {
        return argument.startsWith(ONE)
            ? new RunOpen(Instant.parse(argument.substring(ONE.length())))
            : argument.equals(ALL) ? new RunOpen(null) : null;
      } catch (DateTimeParseException e) {
        return null;
      }
    }

    /** Returns it as the argument of a request. */
    public String argument() {
      return dueTime == null ? ALL : ONE + dueTime;
    }

    /** Returns the runs of a job that it asks for, as a part of a sentence. */
    public String runsOf(String job) {
      return dueTime == null
          ? "runs of %s for its open due times".formatted(job)
          : "run of %s for %s".formatted(job, dueTime);
    }

    @Override
    public String name() {
      return "request";
    }
  }
}
