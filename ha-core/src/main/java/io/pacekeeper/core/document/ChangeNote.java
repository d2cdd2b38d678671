package io.pacekeeper.core.document;

import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.api.internal.UserText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who changed a document, when and how.
 *
 * @param by who changed it
 * @param via the tool or API that was used
 * @param at when, by the changer's wall clock
 * @param node the node or host on which it was changed, or null if unknown
 * @param what what was changed, in a few words, or null if unknown
 */
public record ChangeNote(
    String by, String via, Instant at, @Nullable String node, @Nullable String what) {
  /** How many notes a document keeps. */
  public static final int LIMIT = 50;

  private static final int MAX_TEXT_LENGTH = 200;

  public ChangeNote {
    if (what != null && what.length() > MAX_TEXT_LENGTH) {
      what = what.substring(0, MAX_TEXT_LENGTH) + " ...";
    }
  }

  /** Creates a note without a place and a description. */
  public ChangeNote(String by, String via, Instant at) {
    this(by, via, at, null, null);
  }

  /** Returns a copy with this description. */
  public ChangeNote of(String described) {
    return new ChangeNote(by, via, at, node, UserText.line(described));
  }

  /**
   * Returns what was done, without the outcome that the last note of a move adds. So both notes of
   * a move have the same deed.
   */
  public @Nullable String deed() {
    for (String outcome : List.of(StoredText.DONE, StoredText.TAKEN_BACK)) {
      if (what != null && what.endsWith(outcome)) {
        return what.substring(0, what.length() - outcome.length());
      }
    }
    return what;
  }

  /** Returns these notes with one more, and without the oldest where there are too many. */
  static List<ChangeNote> with(List<ChangeNote> notes, ChangeNote note) {
    List<ChangeNote> all = new ArrayList<>(notes);
    all.add(note);
    return newest(all);
  }

  /** Returns the newest of these notes, as many as are kept. */
  static List<ChangeNote> newest(List<ChangeNote> notes) {
    return List.copyOf(notes.subList(Math.max(0, notes.size() - LIMIT), notes.size()));
  }

  /** Returns the newest note, or null if there is none. */
  static @Nullable ChangeNote last(List<ChangeNote> notes) {
    return notes.isEmpty() ? null : notes.getLast();
  }
}
