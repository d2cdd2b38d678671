package io.pacekeeper.spring.adapter;

/** Says whether a part may work, and counts the threads that do. It is closed at first. */
final class Gate {
  private boolean open;
  private int inside;

  synchronized void setOpen(boolean value) {
    open = value;
  }

  synchronized boolean isOpen() {
    return open;
  }

  /** Counts a thread until it leaves, whatever the result, and returns whether it may work. */
  synchronized boolean enter() {
    inside++;
    return open;
  }

  synchronized void leave() {
    inside--;
  }

  synchronized boolean isEmpty() {
    return inside == 0;
  }
}
