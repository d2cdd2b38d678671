package io.pacekeeper.core.admin;

import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.ResourceLocation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** The location constraints behind moves and bans. Every tool gives them the same ids. */
public final class Moves {
  private static final int MAX_ID = 128;

  /** How many moves and bans there may be. */
  private static final int MAX_MOVES = 1000;

  private Moves() {}

  /** Returns the id of the move of a resource or group. */
  public static String moveId(String name) {
    return shortened("cli-prefer-" + name);
  }

  /** Returns the id of the ban of a resource or group from a node. */
  public static String banId(String name, String node) {
    return shortened("cli-ban-" + name + "-on-" + node);
  }

  /** Returns an id that is valid, and not too long. */
  public static String shortened(String id) {
    String hash = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString();
    // No id may have the colon of a shard. The hash tells a:1 from a resource that is named a.1.
    String valid = id.contains(":") ? id.replace(':', '.') + "-" + hash.substring(0, 4) : id;
    return valid.length() <= MAX_ID
        ? valid
        : valid.substring(0, MAX_ID - hash.length() - 1) + "-" + hash;
  }

  /** Returns the directives with a constraint, in place of one with the same id. */
  public static DirectivesDocument with(
      DirectivesDocument directives, ResourceLocation location, ChangeNote note) {
    List<ResourceLocation> all = new ArrayList<>(directives.locations());
    all.removeIf(other -> other.id().equals(location.id()) && !areTwoBans(location, other));
    all.add(location);
    if (all.size() > MAX_MOVES) {
      throw Refusals.notPossible(
          "there can be at most %s moves and bans; remove some with pk resource clear"
              .formatted(MAX_MOVES));
    }
    return directives.withLocations(all, note);
  }

  /** The ban of "a" from "b-on-c" has the same id as that of "a-on-b" from "c". */
  private static boolean areTwoBans(ResourceLocation one, ResourceLocation other) {
    return one.location().score() < 0
        && !Objects.equals(one.location().node(), other.location().node());
  }
}
