package io.pacekeeper.cli.shared;

import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.runtime.file.LocalHost;
import io.pacekeeper.runtime.file.LocalUser;
import java.time.Instant;
import picocli.CommandLine.Model.CommandSpec;

/** Identifies the user who runs this command, for the note that is stored with each change. */
public final class CommandAuthor {
  private CommandAuthor() {}

  /** Returns the name of the user. */
  public static String name() {
    return LocalUser.name();
  }

  /**
   * Returns the note of a change.
   *
   * @param command the command that makes it
   * @param what a short description of the change
   */
  public static ChangeNote note(CommandSpec command, String what) {
    return new ChangeNote(name(), command.qualifiedName(), Instant.now(), LocalHost.name(), what);
  }
}
