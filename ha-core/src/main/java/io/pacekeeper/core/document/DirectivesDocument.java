package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The temporary requests of operators: moves, bans, maintenance and stops. They are separate from
 * the configuration, so that operators need no permission to change the configuration.
 *
 * @param maintenance the claims that put every resource in maintenance
 * @param resourceMaintenance the claims that put one resource in maintenance, by resource or group
 * @param stopped the claims that stop a resource, by resource or group
 * @param locations the constraints of moves and bans
 * @param changes who changed this document, newest last, at most {@link ChangeNote#LIMIT} entries
 * @param crashes how often a JVM has died while a service was starting or had just failed. The
 *     nodes write these records, and an operator's cleanup resets them
 * @param lastPrimaries the last primaries of the services that set promotion scores. The DC writes
 *     these records
 * @param replicaScores what the DC remembers of the replicas of those services
 * @param actions what people did, on its way into the history
 */
public record DirectivesDocument(
    List<Claim> maintenance,
    SortedMap<String, List<Claim>> resourceMaintenance,
    SortedMap<String, List<Claim>> stopped,
    List<ResourceLocation> locations,
    List<ChangeNote> changes,
    List<CrashedStart> crashes,
    List<LastPrimary> lastPrimaries,
    List<ReplicaScores> replicaScores,
    ActionLog.Inbox actions)
    implements Document {
  /** Nothing wanted. */
  public static final DirectivesDocument EMPTY =
      new DirectivesDocument(
          List.of(), ImmutableSortedMap.of(), ImmutableSortedMap.of(), List.of(), List.of());

  public DirectivesDocument {
    maintenance = Claim.sorted(maintenance);
    resourceMaintenance = copy(resourceMaintenance);
    stopped = copy(stopped);
    locations = List.copyOf(locations);
    changes = ChangeNote.newest(changes);
    crashes = List.copyOf(crashes);
    lastPrimaries = List.copyOf(lastPrimaries);
    replicaScores = List.copyOf(replicaScores);
  }

  public DirectivesDocument(
      List<Claim> maintenance,
      SortedMap<String, List<Claim>> resourceMaintenance,
      SortedMap<String, List<Claim>> stopped,
      List<ResourceLocation> locations,
      List<ChangeNote> changes) {
    this(
        maintenance,
        resourceMaintenance,
        stopped,
        locations,
        changes,
        List.of(),
        List.of(),
        List.of(),
        ActionLog.Inbox.EMPTY);
  }

  private static SortedMap<String, List<Claim>> copy(SortedMap<String, List<Claim>> claims) {
    ImmutableSortedMap.Builder<String, List<Claim>> copy = ImmutableSortedMap.naturalOrder();
    claims.forEach((resource, all) -> {
      if (!all.isEmpty()) {
        copy.put(resource, Claim.sorted(all));
      }
    });
    return copy.build();
  }

  /** Returns the claims on one resource. */
  public static List<Claim> of(SortedMap<String, List<Claim>> claims, String resource) {
    return claims.getOrDefault(resource, List.of());
  }

  /** Returns when the next claim, constraint or delay of a start expires, or null for never. */
  public @Nullable Instant nextEnd(Instant now) {
    List<Claim> all = new ArrayList<>(maintenance);
    resourceMaintenance.values().forEach(all::addAll);
    stopped.values().forEach(all::addAll);
    Instant first = Claim.nextEnd(all, now);
    for (ResourceLocation location : locations) {
      first = location.holds(now) ? Claim.earlier(first, location.until()) : first;
    }
    for (CrashedStart crash : crashes) {
      first = Claim.earlier(first, crash.heldUntil(now));
      first = Claim.earlier(first, crash.avoidedUntil(now));
    }
    return first;
  }

  /** Returns a copy without what has expired; equal to this document if nothing has. */
  public DirectivesDocument without(Instant now) {
    return new DirectivesDocument(
        Claim.holding(maintenance, now),
        holding(resourceMaintenance, now),
        holding(stopped, now),
        locations.stream().filter(location -> location.holds(now)).toList(),
        changes,
        crashes,
        lastPrimaries,
        replicaScores,
        actions);
  }

  private static SortedMap<String, List<Claim>> holding(
      SortedMap<String, List<Claim>> claims, Instant now) {
    SortedMap<String, List<Claim>> holding = new TreeMap<>();
    claims.forEach((resource, all) -> holding.put(resource, Claim.holding(all, now)));
    return holding;
  }

  /** Returns who changed it last, or null if nobody has. */
  public @Nullable ChangeNote change() {
    return ChangeNote.last(changes);
  }

  /** Returns the same with other claims on the maintenance of every resource. */
  public DirectivesDocument withMaintenance(List<Claim> claims, ChangeNote note) {
    return new DirectivesDocument(
        claims,
        resourceMaintenance,
        stopped,
        locations,
        ChangeNote.with(changes, note),
        crashes,
        lastPrimaries,
        replicaScores,
        actions);
  }

  /** Returns the same with other claims on the maintenance of a resource. */
  public DirectivesDocument withResourceMaintenance(
      String resource, List<Claim> claims, ChangeNote note) {
    SortedMap<String, List<Claim>> all = new TreeMap<>(resourceMaintenance);
    all.put(resource, claims);
    return new DirectivesDocument(
        maintenance,
        all,
        stopped,
        locations,
        ChangeNote.with(changes, note),
        crashes,
        lastPrimaries,
        replicaScores,
        actions);
  }

  /** Returns the same with other claims that a resource be stopped. */
  public DirectivesDocument withStopped(String resource, List<Claim> claims, ChangeNote note) {
    SortedMap<String, List<Claim>> all = new TreeMap<>(stopped);
    all.put(resource, claims);
    return new DirectivesDocument(
        maintenance,
        resourceMaintenance,
        all,
        locations,
        ChangeNote.with(changes, note),
        crashes,
        lastPrimaries,
        replicaScores,
        actions);
  }

  /** Returns a copy with {@code stopped} replaced. Adds no entry to {@code changes}. */
  public DirectivesDocument withStopped(SortedMap<String, List<Claim>> others) {
    return new DirectivesDocument(
        maintenance,
        resourceMaintenance,
        others,
        locations,
        changes,
        crashes,
        lastPrimaries,
        replicaScores,
        actions);
  }

  /** Returns the same with the note of a command that leaves no other trace, for the history. */
  public DirectivesDocument with(ChangeNote note) {
    return withLocations(locations, note);
  }

  /** Returns the same with other constraints. */
  public DirectivesDocument withLocations(List<ResourceLocation> others, ChangeNote note) {
    return new DirectivesDocument(
        maintenance,
        resourceMaintenance,
        stopped,
        others,
        ChangeNote.with(changes, note),
        crashes,
        lastPrimaries,
        replicaScores,
        actions);
  }

  /** Returns the same without what is wanted for a resource; equal to this if nothing is. */
  public DirectivesDocument without(String resource, ChangeNote note) {
    SortedMap<String, List<Claim>> kept = new TreeMap<>(resourceMaintenance);
    SortedMap<String, List<Claim>> stops = new TreeMap<>(stopped);
    List<ResourceLocation> others =
        locations.stream().filter(one -> !InstanceName.isOf(one.resource(), resource)).toList();
    kept.remove(resource);
    stops.remove(resource);
    boolean any =
        kept.size() < resourceMaintenance.size()
            || stops.size() < stopped.size()
            || others.size() < locations.size();
    return any
        ? new DirectivesDocument(
            maintenance,
            kept,
            stops,
            others,
            ChangeNote.with(changes, note),
            crashes,
            lastPrimaries,
            replicaScores,
            actions)
        : this;
  }

  public DirectivesDocument withCrashes(List<CrashedStart> others) {
    return new DirectivesDocument(
        maintenance,
        resourceMaintenance,
        stopped,
        locations,
        changes,
        others,
        lastPrimaries,
        replicaScores,
        actions);
  }

  public DirectivesDocument withPrimaries(List<LastPrimary> last, List<ReplicaScores> scores) {
    return new DirectivesDocument(
        maintenance,
        resourceMaintenance,
        stopped,
        locations,
        changes,
        crashes,
        last,
        scores,
        actions);
  }

  public DirectivesDocument withActions(ActionLog.Inbox others) {
    return new DirectivesDocument(
        maintenance,
        resourceMaintenance,
        stopped,
        locations,
        changes,
        crashes,
        lastPrimaries,
        replicaScores,
        others);
  }
}
