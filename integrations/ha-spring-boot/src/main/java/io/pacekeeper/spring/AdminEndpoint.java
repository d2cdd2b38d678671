package io.pacekeeper.spring;

import static io.pacekeeper.spring.PacekeeperEndpoint.problem;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.admin.Change;
import java.security.Principal;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * The actuator endpoint {@code pacekeeperadmin}, through which an administrator changes the
 * cluster. It can stop every service, so it is off until its own access property is set.
 *
 * <p>A GET previews a change, and returns the field {@code preview}. A POST takes a flat JSON
 * object, applies the change, and returns the fields {@code changed} and {@code messages}. The
 * access {@code read-only} allows only GET.
 *
 * <p>These HTTP statuses mean that nothing was changed: 400 (bad parameter), 403 (not allowed), 404
 * (unknown name), 409 (not possible now) and 429 (8 requests are already in progress). After a 503,
 * the change may have been made: for example, the wait for its effect has timed out, or a start or
 * a job has failed.
 */
@WebEndpoint(id = AdminEndpoint.ID, defaultAccess = Access.NONE)
final class AdminEndpoint {
  static final String ID = "pacekeeperadmin";

  /** Each request has a session, and a ZooKeeper server allows 60 for a host by default. */
  private static final int MAX_REQUESTS = 8;

  private static final int MAX_AUTHOR = 64;

  private final HaNode node;
  private final Semaphore requests = new Semaphore(MAX_REQUESTS);

  AdminEndpoint(HaNode node) {
    this.node = node;
  }

  /**
   * Returns an advisor that hands all parameters to the operations below, as one map. The actuator
   * would drop a misspelled parameter, and so move a resource to another node than the one meant.
   */
  static OperationInvokerAdvisor allParameters() {
    return (endpoint, type, parameters, invoker) ->
        !endpoint.toString().equals(ID)
            ? invoker
            : context ->
                invoker.invoke(
                    new InvocationContext(
                        context.resolveArgument(SecurityContext.class),
                        Map.of("parameters", context.getArguments())));
  }

  /** Returns what the cluster would do after a change. */
  @ReadOperation
  public WebEndpointResponse<Object> preview(
      SecurityContext caller, Map<String, Object> parameters) {
    return answer(() -> Map.of("preview", change(new AdminRequest(parameters), caller).preview()));
  }

  /** Applies a change. With the parameter {@code wait}, it also waits for the result. */
  @WriteOperation
  public WebEndpointResponse<Object> apply(SecurityContext caller, Map<String, Object> parameters) {
    return answer(() -> {
      AdminRequest request = new AdminRequest(parameters);
      Duration timeout = request.duration("wait");
      Change change = change(request, caller);
      Change.Outcome outcome = timeout == null ? change.apply() : change.applyAndWait(timeout);
      return Map.of("changed", outcome.changed(), "messages", outcome.messages());
    });
  }

  private Change change(AdminRequest request, SecurityContext caller) {
    Principal user = caller.getPrincipal();
    return request.change(node.admin(), user == null ? null : shortened(user.getName()));
  }

  /**
   * The subject of a certificate may be too long for an author. The author owns what it disables,
   * so a hash keeps subjects apart that begin alike.
   */
  private static String shortened(String name) {
    String hash = "~" + HexFormat.of().toHexDigits(name.hashCode());
    return name.length() <= MAX_AUTHOR
        ? name
        : name.substring(0, MAX_AUTHOR - hash.length()) + hash;
  }

  private WebEndpointResponse<Object> answer(Supplier<Object> work) {
    if (!requests.tryAcquire()) {
      return problem(429, MAX_REQUESTS + " changes are in progress on this node: try again later");
    }
    try {
      return new WebEndpointResponse<>(PlainValues.of(work.get()));
    } catch (ChangeRefusedException e) {
      return problem(status(e.reason()), String.valueOf(e.getMessage()));
    } catch (HaException | IllegalStateException e) {
      return problem(503, String.valueOf(e.getMessage()));
    } finally {
      requests.release();
    }
  }

  private static int status(Reason reason) {
    return switch (reason) {
      case INVALID -> 400;
      case NOT_ALLOWED -> 403;
      case UNKNOWN_NAME -> 404;
      case NOT_POSSIBLE -> 409;
    };
  }
}
