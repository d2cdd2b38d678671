package io.pacekeeper.spring;

import static org.springframework.boot.actuate.endpoint.web.WebEndpointResponse.STATUS_NOT_FOUND;
import static org.springframework.boot.actuate.endpoint.web.WebEndpointResponse.STATUS_NO_CONTENT;
import static org.springframework.boot.actuate.endpoint.web.WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.jobs.engine.JobHistory;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.runtime.StillLeavingException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * The actuator endpoint {@code pacekeeper}. It shows the status of the node and its cluster, and
 * {@code pacekeeper/ID} explains the placement of a resource. It also shows the history of a job,
 * with the job's state in the field {@code job}, and its runs and open due times in {@code ledger}.
 * If the node cannot read the cluster, the status contains only what the node knows locally.
 *
 * <p>The field {@code problem} names the cause of an error. The HTTP status codes are:
 *
 * <ul>
 *   <li>404: the resource is unknown.
 *   <li>405: a change was requested, but {@link #ACCESS} is not set to {@code unrestricted}.
 *   <li>429: more than 4 requests for histories are in progress.
 *   <li>503 for a GET of one resource: the node cannot read the cluster.
 *   <li>503 for a POST: the node is closing or closed.
 * </ul>
 */
@Endpoint(id = "pacekeeper", defaultAccess = Access.READ_ONLY)
final class PacekeeperEndpoint {
  static final String ACCESS = "management.endpoint.pacekeeper.access";

  private static final String JSON = "application/json";

  /** A request that succeeds has no body, so it must not depend on what its caller accepts. */
  private static final String ANY = "*/*";

  private final HaNode node;

  /**
   * Whether {@link #ACCESS} is set to {@code unrestricted}, which every change requires. Spring's
   * own check is too weak, because it also allows changes if only {@code enabled=true} or the
   * default access of all endpoints is set.
   */
  private final boolean unrestricted;

  private final CompletableFuture<Void> closed;
  private final RecentEvents events = new RecentEvents();

  /** Whether the last request was to join. */
  private boolean wanted;

  PacekeeperEndpoint(HaNode node, Access own) {
    this.node = node;
    this.unrestricted = own == Access.UNRESTRICTED;
    this.closed = node.whenClosed().toCompletableFuture();
    node.addListener(events);
  }

  /** Returns the status. What only the store can tell is missing if it does not answer. */
  @ReadOperation
  public Map<String, @Nullable Object> status() {
    ClusterStatus status = null;
    String unknown = null;
    try {
      status = node.status();
    } catch (HaException | IllegalStateException e) {
      unknown = whyUnknown(e);
    }
    LocalStatus local = node.localStatus();
    Map<String, Object> result =
        new LinkedHashMap<>(NodeHealth.diagnosis(node, Optional.ofNullable(status)));
    result.put("cluster", local.cluster());
    result.put("node", local.node());
    result.put("state", local.state());
    node.joinProblem().ifPresent(problem -> result.put("joining", problem));
    NodeHealth.peers(local).ifPresent(peers -> result.put("peers", peers));
    result.put("resources", local.resources());
    if (status != null) {
      result.put("health", status.health());
      result.put("problems", status.problems());
      // The format differs from that of pk, but must stay as it is, because clients rely on it.
      result.put("status", status);
    } else {
      result.put("problem", String.valueOf(unknown));
    }
    result.put("history", events.newestFirst());
    return PlainValues.ofMap(result);
  }

  /** Returns why a resource is where it is, or null if there is no such resource. */
  @ReadOperation
  public @Nullable Map<String, @Nullable Object> explain(@Selector String resource) {
    try {
      return PlainValues.ofRecord(node.explain(resource));
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  private Optional<JobHistory> history(String id) {
    ClusterStatus status = node.status();
    return status.resources().stream()
        .filter(resource -> resource.id().equals(id))
        .findFirst()
        .flatMap(resource ->
            node.admin().checkpoints(id).stream()
                .filter(saved -> saved.problem() != null || JobStatus.isIn(saved.values()))
                .findFirst()
                .map(saved -> JobHistory.of(resource, saved, status)));
  }

  /** Has the node join its cluster again, as soon as it has left. Returns at once. */
  @WriteOperation(produces = {JSON, ANY})
  public synchronized WebEndpointResponse<Object> join() {
    if (!unrestricted) {
      return readOnly();
    }
    wanted = true;
    // Only start() knows whether the node can start: the status and whenClosed() lag behind.
    try {
      node.start();
    } catch (StillLeavingException e) {
      var _ = node.leave().thenRun(this::startIfWanted);
    } catch (IllegalStateException e) {
      return problem(STATUS_SERVICE_UNAVAILABLE, whyClosed());
    }
    return new WebEndpointResponse<>(STATUS_NO_CONTENT);
  }

  private synchronized void startIfWanted() {
    if (wanted) {
      node.start();
    }
  }

  /** Has the node leave its cluster, after its services have moved. Returns at once. */
  @DeleteOperation(produces = {JSON, ANY})
  public synchronized WebEndpointResponse<Object> leave() {
    if (!unrestricted) {
      return readOnly();
    }
    wanted = false;
    node.leave();
    return new WebEndpointResponse<>(STATUS_NO_CONTENT);
  }

  /** Gives up a resource on this node, so that another one gets a turn. */
  @DeleteOperation(produces = {JSON, ANY})
  public WebEndpointResponse<Object> release(@Selector String resource) {
    if (!unrestricted) {
      return readOnly();
    }
    try {
      node.release(resource);
      return new WebEndpointResponse<>(STATUS_NO_CONTENT);
    } catch (IllegalArgumentException e) {
      return problem(STATUS_NOT_FOUND, String.valueOf(e.getMessage()));
    }
  }

  private static WebEndpointResponse<Object> readOnly() {
    return problem(
        405,
        "nothing changed, because this endpoint is read-only: set %s=unrestricted; if you have management.endpoint.pacekeeper.enabled, replace that, because Spring rejects both together"
            .formatted(ACCESS));
  }

  /** Returns why the node could not tell what is in the cluster, as one sentence. */
  private String whyUnknown(RuntimeException failure) {
    if (closed.isDone()) {
      return whyClosed();
    }
    if (node.localStatus().state() == LocalStatus.State.OFFLINE) {
      return node.name() + " has left the cluster, or is not started yet: ask another node";
    }
    return node.connectionProblem()
        .map(cause -> node.name() + " cannot read the cluster: " + cause)
        .orElse(String.valueOf(failure.getMessage()));
  }

  private String whyClosed() {
    return node.name() + " is closed: restart the application";
  }

  static WebEndpointResponse<Object> problem(int status, String sentence) {
    return new WebEndpointResponse<>(Map.of("problem", sentence), status);
  }

  /** Over HTTP, a cluster that cannot be read is a status and no exception. */
  @EndpointWebExtension(endpoint = PacekeeperEndpoint.class)
  static final class Web {
    /** Each read of a ledger has a session of its own. */
    private static final int MAX_READS = 4;

    private final PacekeeperEndpoint endpoint;
    private final Semaphore reads = new Semaphore(MAX_READS);

    Web(PacekeeperEndpoint endpoint) {
      this.endpoint = endpoint;
    }

    /** Returns why a resource is where it is. */
    @ReadOperation
    public WebEndpointResponse<Object> explain(@Selector String resource) {
      try {
        Map<String, @Nullable Object> found = endpoint.explain(resource);
        return found == null
            ? new WebEndpointResponse<>(STATUS_NOT_FOUND)
            : new WebEndpointResponse<>(found);
      } catch (HaException | IllegalStateException e) {
        return problem(STATUS_SERVICE_UNAVAILABLE, endpoint.whyUnknown(e));
      }
    }

    /** Returns the runs and the open due times of a job, at {@code pacekeeper/ID/history}. */
    @ReadOperation
    public WebEndpointResponse<Object> history(@Selector String resource, @Selector String part) {
      if (!part.equals("history")) {
        return new WebEndpointResponse<>(STATUS_NOT_FOUND);
      } else if (!reads.tryAcquire()) {
        return problem(429, MAX_READS + " histories are being read on this node: try again later");
      }
      try {
        return endpoint
            .history(resource)
            .map(history -> new WebEndpointResponse<Object>(PlainValues.ofRecord(history)))
            .orElseGet(() -> problem(STATUS_NOT_FOUND, resource + " is no job that has started"));
      } catch (HaException | IllegalStateException e) {
        return problem(STATUS_SERVICE_UNAVAILABLE, endpoint.whyUnknown(e));
      } finally {
        reads.release();
      }
    }
  }
}
