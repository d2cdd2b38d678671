package io.pacekeeper.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.RunJob;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.protocol.GroupName;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.engine.AwaitedRuns;
import io.pacekeeper.runtime.admin.ChangeExecution;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A change that a user has requested on the page, and the state of the cluster at that moment. */
final class PageChange {
  /** Longer than the default lease with its margin. */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(25);

  final Session session;
  final ClusterView before;
  private final List<ShownClaim> claims;
  private final Verb verb;
  private final Supplier<Preview> preview = Suppliers.memoize(this::newPreview);

  /**
   * An existing request for a standby, disable or pause (a "claim"), as the page shows it. Times
   * are in ISO 8601.
   */
  record ShownClaim(String owner, String reason, String since, @Nullable String until) {
    static ShownClaim of(ClusterStatus.Claim claim) {
      Instant until = claim.until();
      return new ShownClaim(
          claim.owner(),
          claim.reason(),
          claim.since().toString(),
          until == null ? null : until.toString());
    }
  }

  /**
   * What a change would do, shown to the user for confirmation.
   *
   * @param digest a hash of the lines and the claims. The browser sends it back with the
   *     confirmation, so that the server can refuse the change if the preview is out of date
   * @param claims the existing requests for the standby, disable or pause that the change would
   *     end, from all users; empty for other changes
   * @param owner the user whose request the change would end; null if it would end everybody's
   */
  record Preview(
      List<String> lines, String digest, List<ShownClaim> claims, @Nullable String owner) {}

  PageChange(Session session, JsonNode request) {
    this.session = session;
    Verb asked = PageVerbs.of(request);
    before = session.client.view();
    claims = asked instanceof EndClaims end ? claims(end, before) : List.of();
    verb =
        asked instanceof EndClaims end && request.path("suggestOwner").asBoolean()
            ? suggested(end)
            : asked;
  }

  private static List<ShownClaim> claims(EndClaims end, ClusterView view) {
    ClusterStatus status = view.status();
    String name = end.names().get(0);
    List<String> ids = GroupName.members(name, view.cib().resources());
    Stream<ClusterStatus.Claim> all =
        end.state() == Claimable.STANDBY
            ? status.nodes().stream()
                .filter(node -> node.name().equals(name))
                .flatMap(node -> node.details().standbyClaims().stream())
            : status.resources().stream()
                .filter(resource -> InstanceName.isOfAny(resource.id(), ids))
                .flatMap(resource -> resource.stoppedClaims().stream());
    return all.map(ShownClaim::of).distinct().toList();
  }

  /**
   * Several users can request the same standby, disable or pause. Chooses which requests the page
   * offers to end: the viewer's own, or everybody's if only other users have made one.
   */
  private EndClaims suggested(EndClaims end) {
    boolean own =
        claims.isEmpty()
            || claims.stream().anyMatch(claim -> claim.owner().equals(session.author()));
    return new EndClaims(end.state(), end.names(), own ? session.author() : null, !own);
  }

  Preview preview() {
    return preview.get();
  }

  private Preview newPreview() {
    List<String> lines = verb.preview(before, requester(null));
    String digest =
        Hashing.sha256().hashString(lines + " " + claims, StandardCharsets.UTF_8).toString();
    return new Preview(lines, digest, claims, verb instanceof EndClaims end ? end.owner() : null);
  }

  /** Returns the current preview. Throws if it differs from the one that the user has confirmed. */
  Preview requireSeen(String digest) {
    if (!preview().digest().equals(digest)) {
      throw new Refusal(HttpServletResponse.SC_PRECONDITION_FAILED, "outdatedPreview");
    }
    return preview();
  }

  /** Makes the change, and waits only as long as {@code pk} does without {@code --wait}. */
  void apply(Consumer<String> listener) {
    prepare(null, listener).run(verb);
  }

  /**
   * Returns a {@link ChangeExecution} that executes the {@linkplain #awaited command} and waits
   * until it has taken effect. The wait is skipped if no effect is expected. For example, a
   * resource that one user enables stays stopped if another user has disabled it too.
   */
  ChangeExecution awaiting(Duration timeout, Consumer<String> listener) {
    boolean stays =
        verb instanceof EndClaims end
            && (preview().lines().isEmpty()
                || (end.owner() != null
                    && claims.stream().anyMatch(claim -> !claim.owner().equals(end.owner()))));
    // A command such as a cleanup only sends a request to the nodes, and is finished when they
    // answer. It has its own, shorter timeout for that answer, so it needs no further wait.
    return prepare(stays || verb instanceof AskNodes ? null : timeout, listener);
  }

  /**
   * Returns the command to execute and wait for. A trigger of a job is replaced by a command that
   * also waits for the end of the run.
   */
  Verb awaited() {
    return verb instanceof AskNodes.Trigger trigger
        ? new RunJob(trigger.resource(), new AwaitedRuns.Watches())
        : verb;
  }

  ChangeExecution prepare(@Nullable Duration timeout, Consumer<String> listener) {
    return new ChangeExecution(
        session.client.store(), requester(timeout), CONFIRMATION_TIMEOUT, listener);
  }

  private Requester requester(@Nullable Duration timeout) {
    return new Requester(
        session.author(),
        "the web page",
        null,
        UUID.randomUUID().toString(),
        // The browser converts times to the viewer's time zone.
        ZoneId.of("UTC"),
        timeout);
  }
}
