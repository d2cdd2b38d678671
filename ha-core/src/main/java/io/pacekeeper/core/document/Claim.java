package io.pacekeeper.core.document;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One owner's request for a state, such as the standby of a node, until a given time or until the
 * owner withdraws the request. The state lasts as long as any claim does, so one owner cannot undo
 * what another still needs. The manual calls a claim a <em>request</em>.
 *
 * @param owner who made the claim; each owner has at most one claim on the same thing
 * @param reason why; may be empty
 * @param since when the claim was made, by the owner's wall clock
 * @param until when the claim expires, or null for never
 * @param outlived true if the claim stops a resource, and that resource was removed from the
 *     declarations after the owner last made the claim. If the resource is declared again, the
 *     status warns that this old claim keeps it stopped
 */
public record Claim(
    String owner, String reason, Instant since, @Nullable Instant until, boolean outlived) {
  /** The owner of a claim that an older version wrote without an owner. */
  public static final String UNNAMED = "administrator";

  /** A restart stops its resource by a claim whose owner has this prefix. */
  public static final String RESTART = "restart by ";

  /** How many claims there may be on one thing. */
  public static final int LIMIT = 20;

  public Claim(String owner, String reason, Instant since, @Nullable Instant until) {
    this(owner, reason, since, until, /* outlived= */ false);
  }

  public Claim asOutlived() {
    return new Claim(owner, reason, since, until, /* outlived= */ true);
  }

  /** Returns whether it holds at this time. */
  public boolean holds(Instant now) {
    return until == null || now.isBefore(until);
  }

  public boolean isOfRestart() {
    return owner.startsWith(RESTART);
  }

  /** Returns the option of pk that names this claim, quoted for a shell. */
  public String ownerOption() {
    return "--owner '" + owner.replace("'", "'\\''") + "'";
  }

  /** Returns whether any of these holds at this time. */
  public static boolean anyHolds(Collection<Claim> claims, Instant now) {
    return !claims.isEmpty() && claims.stream().anyMatch(claim -> claim.holds(now));
  }

  /** Returns those that hold at this time. */
  public static List<Claim> holding(Collection<Claim> claims, Instant now) {
    return claims.stream().filter(claim -> claim.holds(now)).toList();
  }

  /** Returns when the first of the claims that hold now expires, or null for never. */
  public static @Nullable Instant nextEnd(Collection<Claim> claims, Instant now) {
    Instant first = null;
    for (Claim claim : claims) {
      first = claim.holds(now) ? earlier(first, claim.until()) : first;
    }
    return first;
  }

  /** Returns the earlier of two moments, null being never. */
  public static @Nullable Instant earlier(@Nullable Instant one, @Nullable Instant other) {
    return one == null || (other != null && other.isBefore(one)) ? other : one;
  }

  /** Returns these claims with one more, in place of the same owner's. */
  public static List<Claim> with(Collection<Claim> claims, Claim claim) {
    List<Claim> all = new ArrayList<>(without(claims, claim.owner()));
    all.add(claim);
    return sorted(all);
  }

  /** Returns the claims of both lists by owner; of two with one owner the one that ends later. */
  public static List<Claim> longest(List<Claim> some, List<Claim> others) {
    SortedMap<String, Claim> all = new TreeMap<>();
    some.forEach(claim -> all.put(claim.owner(), claim));
    others.forEach(claim -> all.merge(claim.owner(), claim, Claim::longer));
    return List.copyOf(all.values());
  }

  private Claim longer(Claim other) {
    return until != null && other.holds(until) ? other : this;
  }

  /** Returns these claims but for an owner's. */
  public static List<Claim> without(Collection<Claim> claims, String owner) {
    return claims.stream().filter(claim -> !claim.owner().equals(owner)).toList();
  }

  /** Returns claims in the order in which they are kept: by owner. */
  static List<Claim> sorted(Collection<Claim> claims) {
    if (claims.size() > LIMIT) {
      throw new IllegalArgumentException(
          "there are " + claims.size() + " claims on one thing, but may be " + LIMIT);
    }
    return claims.stream().sorted(Comparator.comparing(Claim::owner)).toList();
  }
}
