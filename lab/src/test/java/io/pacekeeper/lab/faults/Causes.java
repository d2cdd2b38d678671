package io.pacekeeper.lab.faults;

import static io.pacekeeper.lab.audit.Cause.Effect.DEATH;
import static io.pacekeeper.lab.audit.Cause.Effect.DEVICE;
import static io.pacekeeper.lab.audit.Cause.Effect.FENCING;
import static io.pacekeeper.lab.audit.Cause.Effect.SILENCE;
import static io.pacekeeper.lab.audit.Cause.Effect.STOP;
import static io.pacekeeper.lab.audit.Cause.Effect.WRONG_CLOCK;

import io.pacekeeper.lab.audit.Cause.Effect;
import java.time.Duration;
import java.util.Set;

/** Tells the audit what each fault may lead to. */
final class Causes {
  private Causes() {}

  /**
   * Returns what a fault explains on its victim, or on all nodes if it has none.
   *
   * @param lasted for how long it was in effect
   * @param alone whether its step had no other fault
   */
  static Set<Effect> of(FaultKind kind, Duration lasted, boolean alone, LabOptions options) {
    // The lab's own session timeout is so short that any silence can end a session.
    boolean calm = alone && options.defaults();
    boolean riddenOut = calm && lasted.compareTo(options.lease().dividedBy(2)) < 0;
    // Stops come long before a fencing, and a node needs time to connect again.
    Set<Effect> brief =
        lasted.compareTo(options.lease().dividedBy(4)) < 0
            ? Set.of(SILENCE)
            : Set.of(SILENCE, STOP);
    Set<Effect> cutOff = riddenOut ? brief : Set.of(SILENCE, STOP, FENCING, DEVICE);
    // All nodes lose the store together, so none has a reason to switch another off.
    Set<Effect> outage = calm ? Set.of(SILENCE, STOP, FENCING) : cutOff;
    Set<Effect> lost = Set.of(DEATH, SILENCE, STOP, FENCING, DEVICE);
    return switch (kind) {
      case DEPLOYMENT, ROLLBACK -> Set.of(STOP);
      // Without the defaults, the nodes have Companion.REQUIRED.
      case COMPANION_KILLED -> options.defaults() ? Set.of() : Set.of(STOP);
      case CLOCK_JUMP -> Set.of(WRONG_CLOCK);
      case NODE_KILLED -> Set.of(DEATH, STOP, FENCING);
      case NODE_AND_COMPANION_KILLED, PAUSED_LONG, FROZEN_TOGETHER, PROMOTION_LOSSY -> lost;
      // During an outage, the pause can take the time in which the services have to stop.
      case PAUSED_SHORT -> alone ? cutOff : lost;
      case HOST_CUT,
          CUT_TO_STORE,
          CUT_FROM_STORE,
          OUTAGE_FOR_SOME,
          LEADER_SPLIT,
          LEADER_MUTE,
          DISK_FULL,
          PEER_LOSS,
          PEER_DELAY,
          PEER_DOUBLING,
          PEER_ONE_WAY ->
          cutOff;
      // These outlast their healing, by the start of the servers and an election.
      case LEADER_KILLED, QUORUM_LOST -> outage;
      case OUTAGE_FOR_ALL,
          DATABASE_RESTARTED,
          DATABASE_CRASHED,
          DATABASE_FROZEN,
          DATABASE_CUT,
          PROMOTION_LOSSLESS,
          SWITCHOVER ->
          riddenOut ? brief : outage;
    };
  }

  /** Returns whom an effect of a fault concerns; empty for all. */
  static String concerned(Injected fault, Effect effect) {
    boolean own =
        effect == DEATH
            || ((effect == FENCING || effect == DEVICE)
                && fault.kind().domain() == FaultKind.Domain.NODE);
    return own ? fault.victim() : "";
  }
}
