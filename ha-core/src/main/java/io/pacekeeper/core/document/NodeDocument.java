package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node that administrators and external agents have made.
 *
 * @param standby the claims that put it in standby, so that it runs nothing
 * @param maintenance the claims that put its resources in maintenance
 * @param attributes node attributes, which replace those that the node declares
 * @param changes who changed it, newest last, at most {@link ChangeNote#LIMIT} of them
 * @param capacity the capacity of the node, which replaces what it declares
 * @param transients the attributes that agents have set for one incarnation
 */
public record NodeDocument(
    List<Claim> standby,
    List<Claim> maintenance,
    SortedMap<String, String> attributes,
    List<ChangeNote> changes,
    SortedMap<String, Integer> capacity,
    Transients transients)
    implements Document {
  /** Attributes that end with an incarnation. The agents of all nodes may set them. */
  public record Transients(String incarnation, Map<String, String> values) {
    /** With the name of an instance appended, the attribute that has its promotion score. */
    public static final String SCORE = "master-";

    /** No attributes. */
    public static final Transients NONE = new Transients("", Map.of());

    public Transients {
      values = ImmutableSortedMap.copyOf(values);
    }

    /** Returns the attributes of this incarnation. */
    public Map<String, String> of(String current) {
      return incarnation.equals(current) ? values : Map.of();
    }
  }

  /** No settings. */
  public static final NodeDocument EMPTY =
      new NodeDocument(
          List.of(), List.of(), ImmutableSortedMap.of(), List.of(), ImmutableSortedMap.of());

  public NodeDocument {
    standby = Claim.sorted(standby);
    maintenance = Claim.sorted(maintenance);
    attributes = ImmutableSortedMap.copyOfSorted(attributes);
    changes = ChangeNote.newest(changes);
    capacity = ImmutableSortedMap.copyOfSorted(capacity);
  }

  /** Creates settings without transient attributes. */
  public NodeDocument(
      List<Claim> standby,
      List<Claim> maintenance,
      SortedMap<String, String> attributes,
      List<ChangeNote> changes,
      SortedMap<String, Integer> capacity) {
    this(standby, maintenance, attributes, changes, capacity, Transients.NONE);
  }

  /** Makes one in which nobody is named who wants it so. */
  public NodeDocument(
      boolean standby,
      boolean maintenance,
      SortedMap<String, String> attributes,
      @Nullable ChangeNote change) {
    this(
        standby ? List.of(unnamed()) : List.of(),
        maintenance ? List.of(unnamed()) : List.of(),
        attributes,
        change == null ? List.of() : List.of(change),
        ImmutableSortedMap.of());
  }

  /** Returns a claim whose owner is unknown. */
  public static Claim unnamed() {
    return new Claim(Claim.UNNAMED, "", Instant.EPOCH, null);
  }

  /** Returns whether the node is in standby at this time. */
  public boolean isStandby(Instant now) {
    return Claim.anyHolds(standby, now);
  }

  /** Returns whether the node is in maintenance at this time. */
  public boolean isMaintenance(Instant now) {
    return Claim.anyHolds(maintenance, now);
  }

  /** Returns when one of these ends by itself, or null for never. */
  public @Nullable Instant nextEnd(Instant now) {
    return Claim.earlier(Claim.nextEnd(standby, now), Claim.nextEnd(maintenance, now));
  }

  /** Returns a copy without expired claims; equal to this document if none has expired. */
  public NodeDocument without(Instant now) {
    return new NodeDocument(
        Claim.holding(standby, now),
        Claim.holding(maintenance, now),
        attributes,
        changes,
        capacity,
        transients);
  }

  /** Returns who changed it last, or null if nobody says so. */
  public @Nullable ChangeNote change() {
    return ChangeNote.last(changes);
  }

  /** Returns the same with other claims on its standby. */
  public NodeDocument withStandby(List<Claim> claims, ChangeNote note) {
    return new NodeDocument(
        claims, maintenance, attributes, ChangeNote.with(changes, note), capacity, transients);
  }

  /** Returns the same with other claims on its maintenance. */
  public NodeDocument withMaintenance(List<Claim> claims, ChangeNote note) {
    return new NodeDocument(
        standby, claims, attributes, ChangeNote.with(changes, note), capacity, transients);
  }

  /** Returns the same with other attributes. */
  public NodeDocument withAttributes(SortedMap<String, String> others, ChangeNote note) {
    return new NodeDocument(
        standby, maintenance, others, ChangeNote.with(changes, note), capacity, transients);
  }

  /** Returns the same with other transient attributes. They change too often for the history. */
  public NodeDocument withTransients(Transients others) {
    return new NodeDocument(standby, maintenance, attributes, changes, capacity, others);
  }

  /** Returns all attributes of the node, as rules see them. */
  public Map<String, String> attributesWith(@Nullable MemberDocument member) {
    Map<String, String> all = new TreeMap<>();
    if (member != null) {
      all.putAll(member.attributes());
      all.putAll(transients.of(member.incarnation()));
    }
    all.putAll(attributes);
    return all;
  }

  /** Returns the same with another capacity. */
  public NodeDocument withCapacity(SortedMap<String, Integer> other, ChangeNote note) {
    return new NodeDocument(
        standby, maintenance, attributes, ChangeNote.with(changes, note), other, transients);
  }

  /** Returns the promotion scores that outlast an incarnation, by instance. */
  public Map<String, String> lastingScores() {
    Map<String, String> scores = new TreeMap<>();
    attributes.forEach((name, value) -> {
      if (name.startsWith(Transients.SCORE)) {
        scores.put(name.substring(Transients.SCORE.length()), value);
      }
    });
    return scores;
  }

  /**
   * Returns the same with attributes that differ in scores. Those change too often for the history.
   */
  public NodeDocument withScores(Map<String, String> allAttributes) {
    return new NodeDocument(
        standby, maintenance, new TreeMap<>(allAttributes), changes, capacity, transients);
  }

  /** Returns the same without what agents change with each move. */
  public NodeDocument withoutRatings() {
    return withScores(Maps.filterKeys(attributes, name -> !name.startsWith(Transients.SCORE)))
        .withTransients(Transients.NONE);
  }
}
