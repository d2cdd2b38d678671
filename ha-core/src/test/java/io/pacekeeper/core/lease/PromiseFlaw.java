package io.pacekeeper.core.lease;

/** A way to break one rule of docs/design/peers.md, and the harm that must follow. */
enum PromiseFlaw {
  NONE(Harm.NONE),

  // P1: the list
  ENDING_DROPS_THE_LIST(Harm.OVERLAP),
  REVOCATION_IS_NOT_COMPARED(Harm.OVERLAP),

  // P2: the round
  COUNTED_FROM_THE_ANSWER(Harm.OVERLAP),
  MAJORITY_IS_ENOUGH(Harm.OVERLAP),
  DEAD_WITNESS_IS_NOT_ASKED(Harm.OVERLAP),
  NO_LIMIT(Harm.OVERLAP),
  LIMIT_COUNTED_FROM_AN_UNCERTAIN_RENEWAL(Harm.OVERLAP),

  // P3: a change of the list
  ONLY_THE_OLD_LIST(Harm.OVERLAP),
  ONLY_THE_NEW_LIST(Harm.OVERLAP),
  READ_SETTLES_THE_LIST(Harm.OVERLAP),
  EMPTY_LIST_IS_IGNORED(Harm.OVERLAP),

  // P4: the end of the right
  /** A promise that is given after a revocation was sent revives the right. */
  REVIVES(Harm.OVERLAP),
  /** The same, though the witness refuses until its revocation ends without a clear answer. */
  REVIVES_AFTER_AN_UNCERTAIN_REVOCATION(Harm.OVERLAP),
  ASKS_WITHOUT_A_LEASE(Harm.DELAYED_FAILOVER),
  GOES_ON_AFTER_THE_STORE_SAID_NO(Harm.IGNORED_END),

  // P5: the witness
  WITNESS_ANSWERS_WITHOUT_A_LEASE(Harm.OVERLAP),
  REPLAYED_REQUEST_IS_NOTED(Harm.DELAYED_FAILOVER),

  // P6: the messages
  /** It is forged, or names another cluster or another incarnation of either node. */
  FOREIGN_ANSWER_COUNTS(Harm.OVERLAP),
  EARLIER_ANSWER_COUNTS(Harm.OVERLAP),

  // P7: the waits
  WITNESS_WAITS_ONLY_FOR_THE_LEASE(Harm.OVERLAP),
  WITNESS_WAITS_ONLY_FOR_ITS_PROMISE(Harm.OVERLAP),
  PROMISE_WITHOUT_MARGIN(Harm.OVERLAP),
  UNLISTED_PEER_ACTS_AS_A_WITNESS(Harm.OVERLAP),
  SUCCESSOR_FORGETS_THE_PROMISES(Harm.OVERLAP),
  SUCCESSOR_HAS_NO_PROOF(Harm.OVERLAP),
  /** As a DC, a candidate, a JVM that takes over the name, or pk, if it is not on the list. */
  STRANGER_WAITS_ONLY_FOR_THE_LEASE(Harm.OVERLAP),
  LIMIT_WITH_THE_MARGIN_OF_THE_LEASE(Harm.OVERLAP),
  ENDING_VOIDS_THE_PROMISES(Harm.OVERLAP),
  UNREADABLE_LEASE_HAS_NO_LIMIT(Harm.OVERLAP),

  // P8 to P10: what a right allows, and who must respect it
  /** Also the restart after a failed monitor. */
  STARTS_ON_PROMISES(Harm.FORBIDDEN_START),
  COMPANION_IS_NOT_TOLD(Harm.KILLED),
  DEVICE_IS_CALLED_FOR_SILENCE(Harm.KILLED);

  /** What must never happen. */
  enum Harm {
    NONE,
    /** The holder has a right, and its lease is revoked. */
    OVERLAP,
    /** A witness begins its wait again more than once for a holder without a right. */
    DELAYED_FAILOVER,
    /** The right grows after the holder has read that its lease was ended. */
    IGNORED_END,
    /** The holder may start something after a command has stopped waiting for it. */
    FORBIDDEN_START,
    /** The companion or a device ends a holder that has a right. */
    KILLED
  }

  final Harm harm;

  PromiseFlaw(Harm harm) {
    this.harm = harm;
  }
}
