package io.pacekeeper.spring.adapter;

import org.springframework.context.SmartLifecycle;

/**
 * The listener container of a messaging library, adapted so that it calls the application only
 * through a {@link Gate}.
 */
interface ListenerContainer {
  SmartLifecycle lifecycle();

  /** Comes before each start that the cluster orders. */
  default void prepare() {}

  /** Limits the messages that it fetches ahead. Returns whether its library needs that. */
  default boolean limitPrefetch(int limit) {
    return false;
  }

  /** Comes right before the start. May wait for the broker. */
  default void connect() {}

  default boolean works() {
    return lifecycle().isRunning();
  }

  /** Stops it after the gate has closed, without disturbing a call. May wait for the broker. */
  void stop() throws InterruptedException;

  /** Interrupts the waits that keep a thread inside the gate for too long. */
  default void hurry(StopDeadline deadline) {}
}
