package io.pacekeeper.testkit.sickness;

import java.util.EnumSet;
import java.util.stream.Stream;

/** A kind of service with an ailment, on one node for good or on all nodes for five minutes. */
record Row(Kind kind, Ailment ailment, boolean everywhere) {
  enum Kind {
    ANNOTATED,
    LAST_OF_GROUP,
    NEEDED,
    PREFERRED,
    SHARDS,
    CLONE,
    PRIMARY,
    PREFERRED_PRIMARY,
    WHILE_OPEN,
    WHILE_RUNNING,
    GUAVA,
    /** Calls {@code activation.failed}. */
    REPORTS,
    JOB
  }

  enum Ailment {
    /** The work dies once. */
    BLIP,
    START_FAILS,
    START_HANGS,
    /** Without a monitor, the work dies at once. */
    CHECK_FAILS,
    CHECK_HANGS,
    /** The monitor hangs, and ignores its interrupt. */
    CHECK_DEAF,
    DIES_AFTER_SECONDS,
    DIES_AFTER_MINUTES
  }

  /** Returns each row in which the application lets the cluster know of the ailment. */
  static Stream<Row> all() {
    return Stream.of(Ailment.values())
        .flatMap(ailment ->
            Stream.of(Kind.values())
                .flatMap(
                    kind -> Stream.of(new Row(kind, ailment, false), new Row(kind, ailment, true))))
        .filter(Row::canBeNoticed);
  }

  private boolean canBeNoticed() {
    return switch (ailment) {
      case START_FAILS, START_HANGS -> kind != Kind.WHILE_RUNNING && kind != Kind.JOB;
      case CHECK_HANGS, CHECK_DEAF -> isMonitored();
      default -> true;
    };
  }

  boolean isMonitored() {
    return !EnumSet.of(Kind.WHILE_RUNNING, Kind.GUAVA, Kind.REPORTS, Kind.JOB).contains(kind);
  }

  boolean isPromotable() {
    return kind == Kind.PRIMARY || kind == Kind.PREFERRED_PRIMARY;
  }

  boolean isOfStart() {
    return ailment == Ailment.START_FAILS || ailment == Ailment.START_HANGS;
  }

  /** Returns whether nothing at all works on a sick node. */
  boolean blocksWork() {
    return ailment != Ailment.BLIP
        && ailment != Ailment.DIES_AFTER_SECONDS
        && ailment != Ailment.DIES_AFTER_MINUTES;
  }

  /** Returns after how many seconds the work dies on a sick node. */
  int lifeSeconds() {
    return switch (ailment) {
      case DIES_AFTER_SECONDS -> 5;
      case DIES_AFTER_MINUTES -> 120;
      case CHECK_FAILS -> isMonitored() ? Integer.MAX_VALUE : 0;
      default -> Integer.MAX_VALUE;
    };
  }

  /** Returns how many instances have to work. */
  int units() {
    return kind == Kind.SHARDS ? 6 : kind == Kind.CLONE ? 3 : 1;
  }

  /** What is drawn back to a node needs the time for several returns. */
  int minutes() {
    boolean drawnBack =
        EnumSet.of(Kind.PREFERRED, Kind.PREFERRED_PRIMARY, Kind.SHARDS).contains(kind);
    return ailment == Ailment.BLIP ? 2 : drawnBack || ailment == Ailment.START_HANGS ? 20 : 10;
  }
}
