package io.pacekeeper.jobs.engine;

/** Why the node interrupts a run. */
public enum InterruptCause {
  TIMEOUT("if it needs more time, raise timeout"),
  STOP_TIMEOUT("if it needs more time, raise stopTimeout"),
  LEASE("its node was losing its lease"),
  SERVICE("the service in its class had to stop");

  private final String advice;

  InterruptCause(String advice) {
    this.advice = advice;
  }

  /** Returns what a user should know about a run that has returned after such an interrupt. */
  public String advice() {
    return advice;
  }
}
