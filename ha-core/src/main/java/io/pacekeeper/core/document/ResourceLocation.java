package io.pacekeeper.core.document;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Names;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A location constraint that an administrator made.
 *
 * @param id its id, unique among those of the cluster
 * @param resource the resource, group or shard that it is about
 * @param location where, and how much
 * @param until when it expires, or null for never
 */
public record ResourceLocation(
    String id, String resource, LocationConstraint location, @Nullable Instant until) {
  private static final Pattern NUMBER = Pattern.compile(":[0-9]{1,5}\\z");

  public ResourceLocation {
    Names.requireValid("constraint", id);
    Names.requireValid("resource", NUMBER.matcher(resource).replaceFirst(""));
  }

  /** Returns whether it holds at this time. */
  public boolean holds(Instant now) {
    return until == null || now.isBefore(until);
  }
}
