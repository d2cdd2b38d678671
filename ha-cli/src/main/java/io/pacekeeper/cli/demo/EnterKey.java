package io.pacekeeper.cli.demo;

import java.io.IOException;

/** Waits for the Enter key that ends a demo with {@code --keep}. */
final class EnterKey {
  private EnterKey() {}

  /** Waits for the end of a line, or forever if the input is closed. */
  static void await() throws InterruptedException {
    try {
      int key;
      do {
        key = System.in.read();
      } while (key >= 0 && key != '\n');
      if (key >= 0) {
        return;
      }
    } catch (IOException e) {
      // Treat an error as closed input.
    }
    while (true) {
      Thread.sleep(Long.MAX_VALUE);
    }
  }
}
