package com.example.release090;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A loop that runs until its activation ends or its line breaks. Each run has a new line. */
final class Relay {
  private final AtomicInteger loops = new AtomicInteger();
  private final AtomicBoolean broken = new AtomicBoolean();

  Resource resource() {
    return Resource.whileRunning("relay", this::run).build();
  }

  private void run(Activation activation) throws IOException, InterruptedException {
    broken.set(false);
    loops.incrementAndGet();
    try {
      while (activation.isValid()) {
        if (broken.get()) {
          throw new IOException("the line is broken");
        }
        Thread.sleep(5);
      }
    } finally {
      loops.decrementAndGet();
    }
  }

  boolean isRunning() {
    return loops.get() > 0;
  }

  void breakLine() {
    broken.set(true);
  }
}
