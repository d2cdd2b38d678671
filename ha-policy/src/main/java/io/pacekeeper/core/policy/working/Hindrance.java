package io.pacekeeper.core.policy.working;

/** The reason of an action as a value, for the reasons that an explanation tells apart. */
public sealed interface Hindrance {
  /** The partition has no quorum. */
  record NoQuorum() implements Hindrance {}

  /** The resource has to be with another one, which cannot start. */
  record Partner(String primaryId) implements Hindrance {}

  /** The action follows from the promotion of another resource. */
  record Promotion() implements Hindrance {}
}
