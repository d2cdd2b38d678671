package io.pacekeeper.core.document;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of a {@link ChangeNote} about a claim, such as {@code unstandby of node2}. Other
 * releases write and read these words too, so they must not change.
 *
 * @param subject a resource, group or node, or {@link #CLUSTER}
 * @param claims whether a claim was made; false if one was ended
 */
public record ClaimNote(State state, String subject, boolean claims) {
  /** The subject of the whole cluster's maintenance. */
  public static final String CLUSTER = "the cluster";

  private static final Pattern TEXT = Pattern.compile("(\\w+) of (\\S+|" + CLUSTER + ")");

  /** The states that can be claimed. */
  public enum State {
    DISABLED("disable", "enable"),
    MAINTENANCE("maintenance", "unmaintenance"),
    STANDBY("standby", "unstandby");

    private final String claiming;
    private final String releasing;

    State(String claiming, String releasing) {
      this.claiming = claiming;
      this.releasing = releasing;
    }

    /** Returns the command that makes a claim, or the one that ends it. */
    public String verb(boolean claims) {
      return claims ? claiming : releasing;
    }
  }

  public String format() {
    return state.verb(claims) + " of " + subject;
  }

  /** Returns what a note says about a claim, or null if it is about something else. */
  public static @Nullable ClaimNote parse(ChangeNote note) {
    Matcher text = TEXT.matcher(String.valueOf(note.what()));
    if (text.matches()) {
      for (State state : State.values()) {
        boolean claims = text.group(1).equals(state.claiming);
        if (claims || text.group(1).equals(state.releasing)) {
          return new ClaimNote(state, text.group(2), claims);
        }
      }
    }
    return null;
  }
}
