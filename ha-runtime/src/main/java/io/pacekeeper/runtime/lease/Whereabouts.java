package io.pacekeeper.runtime.lease;

import org.jspecify.annotations.Nullable;

/** Says which resources a halt is for, and where their threads are. Both methods need heap. */
public interface Whereabouts {
  /** Knows of no resource. */
  Whereabouts UNKNOWN =
      new Whereabouts() {
        @Override
        public String active() {
          return "";
        }

        @Override
        public String places(@Nullable String resource) {
          return "";
        }
      };

  /** Returns the names of the first few resources that may be active; empty if there is none. */
  String active();

  /**
   * Returns where the code of resources is; empty if no thread is in it. A stack trace stops all
   * threads of the JVM for a moment.
   *
   * @param resource the only one to look at, or null for the first few that may be active
   */
  String places(@Nullable String resource);
}
