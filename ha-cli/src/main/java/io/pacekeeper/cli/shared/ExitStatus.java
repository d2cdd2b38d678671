package io.pacekeeper.cli.shared;

/** The exit statuses that all commands have in common. */
public final class ExitStatus {
  /** The command succeeded. */
  public static final int DONE = 0;

  /** The command was understood and is not known to have been carried out. */
  public static final int FAILED = 1;

  /** The command line was not understood. */
  public static final int NOT_UNDERSTOOD = 2;

  private ExitStatus() {}
}
