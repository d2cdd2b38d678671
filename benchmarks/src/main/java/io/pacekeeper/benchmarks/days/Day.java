package io.pacekeeper.benchmarks.days;

import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** What goes wrong with the database. The longest trial is first, so that it starts first. */
enum Day {
  /** Nothing ends this fault, and Pacekeeper calls a job overdue only after five minutes. */
  SILENT_DROP(0, 360),
  RESTART(25, 180),
  OUTAGE(120, 180),
  POOL_USED_UP(60, 180);

  private final int seconds;
  private final int watchedSeconds;

  Day(int seconds, int watchedSeconds) {
    this.seconds = seconds;
    this.watchedSeconds = watchedSeconds;
  }

  /** Returns how long a trial goes on from the begin of the fault. */
  Duration watched() {
    return Duration.ofSeconds(watchedSeconds);
  }

  /** Causes the fault, and returns when it is over. */
  void happen(PostgresServer database, TcpProxy network, Instances instances) throws Exception {
    switch (this) {
      case SILENT_DROP -> network.forget();
      case RESTART -> {
        database.stop();
        TimeUnit.SECONDS.sleep(seconds);
        database.start();
      }
      case OUTAGE -> {
        network.freeze();
        TimeUnit.SECONDS.sleep(seconds);
        network.heal();
      }
      case POOL_USED_UP -> {
        instances.tell(Application.TAKE_POOL);
        TimeUnit.SECONDS.sleep(seconds);
        instances.tell(Application.RETURN_POOL);
      }
    }
  }
}
