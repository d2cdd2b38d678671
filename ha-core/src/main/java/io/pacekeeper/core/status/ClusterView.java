package io.pacekeeper.core.status;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.MemberDocument.LeftAlone;
import io.pacekeeper.core.document.ReportDocument.Spared;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.node.EarlierReadings;
import io.pacekeeper.core.node.NodeReading;
import io.pacekeeper.core.node.SparedResources;
import io.pacekeeper.core.protocol.GroupName;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Inspection;
import io.pacekeeper.core.scheduler.RecentDecisions;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.explain.Findings;
import io.pacekeeper.core.scheduler.explain.ScoreWords;
import io.pacekeeper.core.whatif.PlayedDecision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster at one moment, as its documents show it: its information base, its status,
 * and why a resource is where it is. Made for tools that read the documents and take no part.
 *
 * <p>Membership is an estimate. A held lease counts as renewed if its node has a member document,
 * unless the view is made with the times of the leases.
 */
public final class ClusterView {
  private final String stack;
  private final Cib cib;
  private final Instant now;
  private final DocumentSet documents;
  private final EffectiveResources effective;
  private final Observations observed;

  /** Shared with the views that are derived from this one. */
  private final RecentDecisions decisions;

  /** Made on demand, because it takes several decisions, and commands do not need it. */
  private final Supplier<Shown> shown;

  private final Supplier<Forecast> forecast = Suppliers.memoize(() -> forecast(cib()));
  private final Supplier<Cib> atRest = Suppliers.memoize(() -> atRest(cib()));

  private record Shown(ClusterStatus status, @Nullable Instant nextWarning) {}

  private ClusterView(
      String stack,
      Collection<Stored> stored,
      LeaseTimes times,
      Instant now,
      @Nullable ClusterView earlier) {
    LeaseAges ages = new LeaseAges(stored, times);
    this.stack = stack;
    this.now = now;
    this.documents = new DocumentSet(ages.withoutLostMembers(stored));
    this.decisions = earlier == null ? new RecentDecisions() : earlier.decisions;
    this.effective =
        earlier != null && earlier.hasResourcesOf(config(), directives(), now)
            ? earlier.effective
            : EffectiveResources.of(config(), directives(), now);
    ConfigDocument read = documents.get(DocumentKey.CONFIG, ConfigDocument.class);
    SortedMap<String, NodeReading> nodes = new TreeMap<>();
    SortedMap<String, NodeFacts> facts = new TreeMap<>();
    for (String node : documents.nodes()) {
      NodeReading reading =
          NodeReading.of(
              documents, node, read, effective.definitions().keySet(), EarlierReadings.NONE);
      nodes.put(node, reading);
      facts.put(node, reading.facts());
    }
    this.cib = CibAssembly.assemble(effective, facts, now);
    this.observed = new Observations(documents, nodes, cib, now);
    this.shown =
        Suppliers.memoize(() ->
            show(
                stack,
                new StatusAssembly(
                    documents, ages, config(), effective, nodes, cib, now, observed)));
  }

  /** Returns whether this view's resources also hold for these documents at a later time. */
  private boolean hasResourcesOf(
      ConfigDocument config, DirectivesDocument directives, Instant later) {
    Instant end = effective.nextEnd();
    return !later.isBefore(now)
        && (end == null || later.isBefore(end))
        && directives.equals(directives())
        && config.equals(config());
  }

  /** Creates the view of a cluster in ZooKeeper. See {@link #of(String, Collection, Instant)}. */
  public static ClusterView of(Collection<Stored> documents, Instant now) {
    return of("ZooKeeper", documents, now);
  }

  /**
   * Creates the view of a cluster.
   *
   * @param stack the kind of its store, which the status shows
   * @param documents all its documents, read in one session after a sync
   * @param now when that was
   */
  public static ClusterView of(String stack, Collection<Stored> documents, Instant now) {
    return of(stack, documents, LeaseTimes.NONE, now);
  }

  /**
   * Creates the view that people are shown, in which a node is unclean if its lease is too old.
   * Nothing may be decided by it, because it rests on wall clocks.
   */
  public static ClusterView of(
      String stack, Collection<Stored> documents, LeaseTimes times, Instant now) {
    return new ClusterView(stack, documents, times, now, /* earlier= */ null);
  }

  /** Returns the view of a later read of the cluster. It reuses what has not changed since. */
  public ClusterView followedBy(Collection<Stored> read, Instant later) {
    return new ClusterView(stack, read, LeaseTimes.NONE, later, this);
  }

  private static Shown show(String stack, StatusAssembly assembly) {
    DocumentSet set = assembly.documents();
    Cib cib = assembly.cib();
    Instant now = assembly.now();
    StandbyWarnings standbys =
        new StandbyWarnings(cib, set.get(DocumentKey.HISTORY, HistoryDocument.class), now);
    List<LostRuns.Run> lostRuns = LostRuns.of(set, cib, now);
    Progress progress = new Progress(set, assembly.ages(), assembly.config(), cib, now);
    ClusterStatus status = assembly.assemble(stack, progress, standbys, lostRuns);
    Instant nextWarning =
        Stream.concat(
                Stream.concat(
                    Stream.ofNullable(standbys.nextDue()),
                    Stream.ofNullable(progress.trustedUntil())),
                lostRuns.stream().map(LostRuns.Run::until))
            .min(Instant::compareTo)
            .orElse(null);
    return new Shown(status, nextWarning);
  }

  /** Returns the information base that the scheduler would decide from. */
  public Cib cib() {
    return cib;
  }

  /** Returns the groups under whose names commands are stored. */
  public GroupSettings groups() {
    return GroupSettings.of(config());
  }

  private ConfigDocument config() {
    ConfigDocument config = documents.get(DocumentKey.CONFIG, ConfigDocument.class);
    return config == null ? ConfigDocument.EMPTY : config;
  }

  private DirectivesDocument directives() {
    DirectivesDocument read = documents.get(DocumentKey.DIRECTIVES, DirectivesDocument.class);
    return read == null ? DirectivesDocument.EMPTY : read;
  }

  /** Returns what to do instead if a name is that of a fencing device and no resource, or null. */
  public @Nullable String mistakenDevice(String name) {
    if (config().applications().values().stream()
            .noneMatch(one -> one.fencing().devices().containsKey(name))
        || !cib.graph().groups().named(name).isEmpty()) {
      return null;
    }
    return name
        + " is a fencing device, which is no resource here and needs no constraint, because the DC calls it: pk stonith config shows it, pk verify checks it, and pk fence device changes it";
  }

  /** Returns what lost JVMs of a node may still run, or null if nothing. */
  public @Nullable Spared sparedOn(String node) {
    return SparedResources.of(documents, node, config());
  }

  /** Returns the status. */
  public ClusterStatus status() {
    return shown.get().status();
  }

  /** Returns what is active and what has failed, which costs much less than the status. */
  public Observations observed() {
    return observed;
  }

  /** Returns a member's coverage as in the status, without computing the rest of that. */
  public ClusterStatus.@Nullable Coverage coverage(String node, MemberDocument member) {
    return NodeCoverage.of(node, member, documents);
  }

  /** Returns when the status changes although no document does, or null. */
  public @Nullable Instant nextWarning() {
    return shown.get().nextWarning();
  }

  /** Returns what has happened, as far as the documents tell. */
  public ClusterHistory history() {
    return ClusterHistory.of(documents.all(), now);
  }

  /** Returns all documents, with their versions. */
  public List<Stored> stored() {
    return List.copyOf(documents.all());
  }

  /** Returns a document with its version, or null if it does not exist. */
  public @Nullable Stored stored(DocumentKey key) {
    return documents.get(key);
  }

  DocumentSet documents() {
    return documents;
  }

  /** Returns when the documents were read. */
  public Instant now() {
    return now;
  }

  /**
   * Returns the content of a document, or null if it does not exist.
   *
   * @throws IllegalArgumentException if it is there and cannot be read
   */
  public <D extends Document> @Nullable D document(DocumentKey key, Class<D> type) {
    String problem = documents.problem(key);
    if (problem != null) {
      throw new IllegalArgumentException(key.path() + " cannot be read: " + problem);
    }
    return documents.get(key, type);
  }

  /** Returns the scheduler's next decision. */
  public Transition transition() {
    return decisions.schedule(cib, now);
  }

  /** Returns what the scheduler would do now. */
  public Forecast forecast() {
    return forecast.get();
  }

  /** Returns what the scheduler would do in another state of this cluster. */
  public Forecast forecast(Cib supposed) {
    return Forecast.of(decisions.schedule(supposed, now));
  }

  /** Returns the cluster after the scheduler has done all that it would do. */
  public Cib atRest() {
    return atRest.get();
  }

  /** Returns where the cluster would come to rest from another state. */
  public Cib atRest(Cib supposed) {
    return Iterables.getLast(play(supposed)).played().cib();
  }

  /** Returns the decisions that would follow in another state of this cluster. */
  public Iterable<PlayedDecision> play(Cib supposed) {
    return PlayedDecision.sequence(supposed, now, decisions::schedule);
  }

  /** Returns the next decision in another state of this cluster, without its scores. */
  public Inspection inspect(Cib supposed, ScoreWords words) {
    return decisions.inspect(supposed, now, words);
  }

  /** Returns the view of the same cluster with one document changed. */
  public ClusterView with(DocumentKey key, Document changed) {
    List<Stored> all = new ArrayList<>();
    Stored before = null;
    for (Stored stored : documents.all()) {
      if (stored.key().equals(key)) {
        before = stored;
      } else {
        all.add(stored);
      }
    }
    all.add(
        before == null
            ? new Stored(key, 0, 0, 0, 0, changed, null)
            : new Stored(
                key,
                before.version(),
                before.modified(),
                before.owner(),
                before.created(),
                changed,
                null));
    return followedBy(all, now);
  }

  /**
   * Returns why a resource, a shard, or the last member of a group, is where it is.
   *
   * @throws IllegalArgumentException if there is no such resource, or the configuration cannot be
   *     read
   */
  public Explanation explain(String name) {
    String whole = InstanceName.resource(name);
    String resource = GroupName.last(whole, cib.resources()) + name.substring(whole.length());
    String problem = documents.problem(DocumentKey.CONFIG);
    if (problem != null) {
      throw new IllegalArgumentException(
          "nothing can be explained, because config cannot be read: " + problem);
    }
    for (ConfigDocument.Application application : config().applications().values()) {
      String refusal = application.refused().get(whole);
      if (refusal != null && !cib.resources().containsKey(whole)) {
        throw new IllegalArgumentException(whole + " is refused, because " + refusal);
      }
    }
    String device = mistakenDevice(name);
    if (device != null) {
      throw new IllegalArgumentException(device);
    }
    LeftAlone leftAlone = documents.leftAlone();
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    boolean held = term != null && !term.hold().isZero();
    if ((held || leftAlone.everything())
        && (cib.resources().containsKey(resource)
            || ShardPlacement.isShard(resource, cib.resources()))) {
      return LeftAloneExplanation.undecided(
          cib,
          InstanceName.resource(resource),
          held ? "the store went back to an earlier state" : "the DC cannot decide");
    }
    OutageCauses causes = new OutageCauses(documents, config(), cib, status().instances(), now);
    // A resource that is no longer declared can be explained, but has no definition.
    LeadingReasons reasons =
        cib.resources().containsKey(InstanceName.resource(resource))
            ? new LeadingReasons(documents, groups(), cib, resource, now)
            : null;
    Findings why = causes.explain(resource, reasons == null || reasons.isEmpty());
    if (leftAlone.restless().contains(why.resource())) {
      why = LeftAloneExplanation.restless(why, causes.decide(Set.of()).of(resource));
    }
    why = SaidOnce.of(why);
    return reasons == null ? why.toExplanation() : why.toExplanation(reasons.before(why.summary()));
  }
}
