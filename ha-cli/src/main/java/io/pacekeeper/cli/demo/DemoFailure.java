package io.pacekeeper.cli.demo;

import org.jspecify.annotations.Nullable;

/** Thrown if the demonstration cannot continue, with the reason in one sentence. */
public final class DemoFailure extends Exception {
  DemoFailure(String message) {
    this(message, null);
  }

  DemoFailure(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
