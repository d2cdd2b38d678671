package io.pacekeeper.lab.processes;

import java.util.concurrent.CountDownLatch;

/**
 * Two threads that wait for each other's lock for ever. An interrupt does not end that. Tests use
 * it as a service that hangs.
 */
final class Deadlock {
  private final Object one = new Object();
  private final Object other = new Object();
  private final CountDownLatch held = new CountDownLatch(1);

  /** Makes the calling thread one of the two; it never returns. */
  void enter(String name) throws InterruptedException {
    Thread partner =
        Thread.ofPlatform().name("deadlock-" + name).daemon().unstarted(this::takeOtherFirst);
    synchronized (one) {
      partner.start();
      held.await();
      synchronized (other) {
        throw new IllegalStateException("this is no deadlock");
      }
    }
  }

  private void takeOtherFirst() {
    synchronized (other) {
      held.countDown();
      synchronized (one) {
        throw new IllegalStateException("this is no deadlock");
      }
    }
  }
}
