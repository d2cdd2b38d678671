package io.pacekeeper.simulator.primary;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Score;
import io.pacekeeper.simulator.primary.Database.Part;
import io.pacekeeper.simulator.primary.Draw.Check;
import io.pacekeeper.simulator.primary.Draw.Scores;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The agent for one activation of {@code db}, {@code index} or {@code address}. It fails as the
 * {@link Draw} prescribes.
 */
final class PartAgent implements ResourceAgent {
  private final Database database;
  private final Draw draw;
  private final Part part;
  private final int number;
  private volatile @Nullable Activation activation;
  private volatile boolean primary;
  private volatile double roleSince;
  private volatile double checked;

  PartAgent(Database database, Part part) {
    this.database = database;
    this.draw = database.draw;
    this.part = part;
    this.number = database.nodes.indexOf(part.node());
  }

  @Override
  public void start(Activation granted) throws InterruptedException {
    activation = granted;
    database.follow(granted.timer());
    int seconds = part.id().equals("db") ? draw.starts().get(number) : 0;
    if (seconds > 0) {
      granted.timer().pause(Duration.ofSeconds(seconds));
    }
    if (draw.check() == Check.NO_START && database.isSick(part)) {
      database.failed(part, "start", /* returns= */ false);
      throw new IllegalStateException("no disk");
    }
    roleSince = database.now();
    checked = roleSince;
    score();
    database.started(part);
  }

  @Override
  public void promote(Activation granted) {
    database.promoted(part);
    primary = true;
    roleSince = draw.onlyAsPrimary() ? database.now() : roleSince;
    score();
  }

  @Override
  public void demote() {
    primary = false;
    database.demoted(part);
    score();
  }

  @Override
  public void stop() {
    database.stopped(part);
  }

  @Override
  public boolean monitor() throws InterruptedException {
    double before = checked;
    checked = database.now();
    score();
    if (database.isSick(part) && showsSickness(before)) {
      return false;
    }
    if (database.hasHiccup(part)) {
      database.failed(part, "hiccup", /* returns= */ true);
      return false;
    }
    boolean linked = database.hasLink(part);
    if (!linked) {
      database.failed(part, "no link", /* returns= */ true);
    }
    return linked;
  }

  private boolean showsSickness(double lastCheck) throws InterruptedException {
    boolean fails =
        switch (draw.check()) {
          case PATIENT -> checked - Math.max(roleSince, database.sickSince()) >= draw.seconds();
          case INTERMITTENT -> period(lastCheck) != period(checked);
          default -> true;
        };
    try {
      if (draw.check() == Check.HANGING) {
        Objects.requireNonNull(activation).timer().pause(Duration.ofSeconds(2L * Draw.TIMEOUT));
      }
    } finally {
      if (fails) {
        database.failed(part, "sick", draw.check() != Check.HANGING);
      }
    }
    return fails;
  }

  private long period(double time) {
    double offset = number / (double) draw.replicas();
    return (long) Math.floor((time - database.sickSince()) / draw.seconds() + offset);
  }

  private void score() {
    if (part.id().equals("db") && draw.scores() != Scores.NONE) {
      Objects.requireNonNull(activation)
          .promotionScore(
              primary && draw.infinity() ? Score.INFINITY : database.entries(part.node()));
    }
  }
}
