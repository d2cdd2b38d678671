package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.BanResource;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.ClearMoves;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.MoveResource;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Rebalance;
import io.pacekeeper.core.admin.Refusals;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.ResetCheckpoints;
import io.pacekeeper.core.admin.RestartResource;
import io.pacekeeper.core.admin.RunJob;
import io.pacekeeper.core.admin.SetProperties;
import io.pacekeeper.core.admin.SetTicket;
import io.pacekeeper.core.admin.Switchover;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.operation.RunningOperations;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@link ClusterAdmin} of nodes, tools and tests. It only turns calls into verbs. */
public final class Administration implements ClusterAdmin {
  /** Lends a connection for one change. */
  public interface Connections {
    <T> T use(Function<StoreConnection, T> work);

    /** Runs work beside the caller, and gives it the connections to use there. */
    default void fork(Consumer<Connections> work) {
      ChangeThreads.start(() -> work.accept(this));
    }
  }

  private final Connections connections;
  private final String cluster;
  private final String author;
  private final @Nullable String host;
  private final DeadlockGuard guard;

  /**
   * Creates an administrator.
   *
   * @param host the node or host that the history names, or null
   */
  public Administration(
      Connections connections, String cluster, String author, @Nullable String host) {
    this(connections, cluster, author, host, RunningOperations.NONE);
  }

  /** Creates the administrator of a node that runs these operations. */
  public Administration(
      Connections connections,
      String cluster,
      String author,
      @Nullable String host,
      RunningOperations operations) {
    this.guard = new DeadlockGuard(operations);
    this.connections = connections;
    this.cluster = cluster;
    this.author = author;
    this.host = host;
  }

  List<String> preview(Verb verb) {
    Requester caller = caller(null);
    return connections.use(store ->
        new ChangeExecution(store, caller, null, message -> {}, guard)
            .preview(new OnExisting(verb, cluster)));
  }

  Change.Outcome run(Verb verb, @Nullable Duration timeout) {
    Requester caller = caller(timeout);
    try {
      return connections.use(store ->
          new ChangeExecution(store, caller, timeout, message -> {}, guard)
              .run(new OnExisting(verb, cluster)));
    } catch (DeadlockGuard.WaitEnded ended) {
      throw new HaException(
          "%s; %s; on a thread of a service, use applyAsync"
              .formatted(ended.getMessage(), handOver(ended.rest, caller)),
          ended);
    }
  }

  /** Leaves the rest of a change to another thread, and returns what the caller can count on. */
  private String handOver(Verb rest, Requester caller) {
    try {
      var _ = detached(rest, caller);
      return "the change goes on";
    } catch (ChangeRefusedException noThread) {
      return "what was stored stays in force";
    }
  }

  CompletionStage<Change.Outcome> start(Verb verb, @Nullable Duration timeout) {
    try {
      return detached(new OnExisting(verb, cluster), caller(timeout));
    } catch (ChangeRefusedException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  private CompletionStage<Change.Outcome> detached(Verb verb, Requester caller) {
    return ChangeThreads.run(
        connections,
        store -> new ChangeExecution(store, caller, caller.timeout(), message -> {}).run(verb));
  }

  /** A change must not come before the first node or the setup, which write the configuration. */
  private record OnExisting(Verb verb, String cluster) implements Verb {
    @Override
    public boolean isEarly(ClusterView view) {
      // The first node writes the configuration just after it has joined.
      boolean beingCreated =
          !hasConfig(view)
              && view.stored().stream()
                  .anyMatch(one -> one.key().kind() == DocumentKey.Kind.MEMBER);
      return beingCreated || verb.isEarly(view);
    }

    @Override
    public boolean needsCheckpoints() {
      return verb.needsCheckpoints();
    }

    @Override
    public Set<String> needsCheckpointsOf() {
      return verb.needsCheckpointsOf();
    }

    @Override
    public Plan plan(ClusterView view, Requester caller) {
      return verb.plan(existing(view), caller);
    }

    @Override
    public List<String> preview(ClusterView view, Requester caller) {
      return verb.preview(existing(view), caller);
    }

    private static boolean hasConfig(ClusterView view) {
      return view.stored().stream().anyMatch(one -> one.key().equals(DocumentKey.CONFIG));
    }

    private ClusterView existing(ClusterView view) {
      if (!hasConfig(view)) {
        throw new ChangeRefusedException(
            Reason.NOT_POSSIBLE,
            "there is no cluster " + cluster + " yet: check its name, or start a node first");
      }
      return view;
    }
  }

  private Requester caller(@Nullable Duration timeout) {
    return new Requester(
        author,
        "ClusterAdmin",
        host,
        UUID.randomUUID().toString(),
        ZoneId.systemDefault(),
        timeout);
  }

  @Override
  public ClusterAdmin as(String other) {
    Objects.requireNonNull(other, "author");
    return new Administration(
        connections, cluster, Refusals.requireName("author", other), host, guard.operations());
  }

  @Override
  public Change.Move move(String resource, String node) {
    return new Changes.OfMove(
        this, new MoveResource(resource, Objects.requireNonNull(node, "node"), false, null));
  }

  @Override
  public Change.Move move(String resource) {
    return new Changes.OfMove(this, new MoveResource(resource, null, false, null));
  }

  @Override
  public Change.Move switchover(String resource, String node) {
    return new Changes.OfSwitchover(
        this, new Switchover(resource, Objects.requireNonNull(node, "node"), false, null));
  }

  @Override
  public Change.Move switchover(String resource) {
    return new Changes.OfSwitchover(this, new Switchover(resource, null, false, null));
  }

  @Override
  public Change.Ban ban(String resource, String node) {
    return new Changes.OfBan(
        this, new BanResource(resource, Objects.requireNonNull(node, "node"), null));
  }

  @Override
  public Change clear(String resource) {
    return new Changes.Plain(this, new ClearMoves(resource, null));
  }

  @Override
  public Change clear(String resource, String node) {
    return new Changes.Plain(this, new ClearMoves(resource, Objects.requireNonNull(node, "node")));
  }

  @Override
  public Change trigger(String resource) {
    return new Changes.Plain(this, new AskNodes.Trigger(resource));
  }

  @Override
  public Change.Run runJob(String job) {
    return new Changes.OfRun(
        this, new RunJob(Objects.requireNonNull(job, "job"), AftermathWait.runs()));
  }

  @Override
  public Change restart(String resource) {
    return new Changes.Plain(this, new RestartResource(resource));
  }

  @Override
  public Change.Cleanup cleanup(String resource) {
    return new Changes.OfCleanup(
        this, AskNodes.cleanup(Objects.requireNonNull(resource, "resource"), null));
  }

  @Override
  public Change.Cleanup cleanupAll() {
    return new Changes.OfCleanup(this, AskNodes.cleanup(null, null));
  }

  @Override
  public Change.Hold disable(String resource) {
    return hold(Claimable.DISABLED, resource);
  }

  @Override
  public Change.Release enable(String resource) {
    return release(Claimable.DISABLED, resource);
  }

  @Override
  public Change.Hold standby(String node) {
    return hold(Claimable.STANDBY, node);
  }

  @Override
  public Change.Release endStandby(String node) {
    return release(Claimable.STANDBY, node);
  }

  @Override
  public Change.Hold resourceMaintenance(String resource) {
    return hold(Claimable.RESOURCE_MAINTENANCE, resource);
  }

  @Override
  public Change.Release endResourceMaintenance(String resource) {
    return release(Claimable.RESOURCE_MAINTENANCE, resource);
  }

  @Override
  public Change.Hold nodeMaintenance(String node) {
    return hold(Claimable.NODE_MAINTENANCE, node);
  }

  @Override
  public Change.Release endNodeMaintenance(String node) {
    return release(Claimable.NODE_MAINTENANCE, node);
  }

  @Override
  public Change.Hold clusterMaintenance() {
    return hold(Claimable.CLUSTER_MAINTENANCE, cluster);
  }

  @Override
  public Change.Release endClusterMaintenance() {
    return release(Claimable.CLUSTER_MAINTENANCE, cluster);
  }

  private Change.Hold hold(Claimable state, String name) {
    return new Changes.OfHold(this, new AddClaim(state, List.of(name), null, "", null));
  }

  private Change.Release release(Claimable state, String name) {
    return new Changes.OfRelease(this, new EndClaims(state, List.of(name), null, false));
  }

  @Override
  public Change.Ticket grantTicket(String ticket) {
    return new Changes.OfTicket(this, new SetTicket(ticket, TicketStatus.GRANTED, false));
  }

  @Override
  public Change standbyTicket(String ticket) {
    return new Changes.Plain(this, new SetTicket(ticket, TicketStatus.STANDBY, false));
  }

  @Override
  public Change.Ticket revokeTicket(String ticket) {
    return new Changes.OfTicket(this, new SetTicket(ticket, TicketStatus.REVOKED, false));
  }

  @Override
  public Change setProperty(String name, String value) {
    return new Changes.Plain(this, new SetProperties(new TreeMap<>(Map.of(name, value))));
  }

  @Override
  public Change unsetProperty(String name) {
    return setProperty(name, "");
  }

  @Override
  public Change rebalance(int maxMoves) {
    return new Changes.Plain(this, new Rebalance(maxMoves));
  }

  @Override
  public List<SavedCheckpoints> checkpoints() {
    return connections.use(store -> store.checkpoints(null));
  }

  @Override
  public List<SavedCheckpoints> checkpoints(String resource) {
    Objects.requireNonNull(resource, "resource");
    return connections.use(store -> store.checkpoints(resource));
  }

  @Override
  public Change resetCheckpoints(String resource) {
    return new Changes.Plain(this, new ResetCheckpoints(resource));
  }
}
