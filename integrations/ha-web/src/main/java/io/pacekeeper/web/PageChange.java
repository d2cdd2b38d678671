package io.pacekeeper.web;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.pacekeeper.runtime.admin.ChangeRun;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A change that somebody asks for on the page, and the cluster as it was at that moment. */
final class PageChange {
  /** Longer than the default lease with its margin. */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(25);

  final Session session;
  final ClusterView before;
  private final List<ShownClaim> claims;
  private final Verb verb;
  private final Supplier<Preview> preview = Suppliers.memoize(this::newPreview);

  /** Somebody's request for a standby, disable or pause, with its times in ISO 8601. */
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
   * What a change would do.
   *
   * @param digest stands for the lines and the claims; the confirmation has to repeat it
   * @param claims the requests of which the change would end some or all
   * @param owner whose request would end; null for everybody's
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
   * Suggests the viewer's own request, and those of others only if they are shown and it is not.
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

  /** Returns the preview, unless it differs from the one that the operator has seen. */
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

  /** Returns a run that also waits for the effect of {@link #awaited}, if one is to be expected. */
  ChangeRun awaiting(Duration timeout, Consumer<String> listener) {
    boolean stays =
        verb instanceof EndClaims end
            && (preview().lines().isEmpty()
                || (end.owner() != null
                    && claims.stream().anyMatch(claim -> !claim.owner().equals(end.owner()))));
    // A cleanup is over when the nodes have answered, and has a shorter timeout for that.
    return prepare(stays || verb instanceof AskNodes ? null : timeout, listener);
  }

  /** Returns the verb whose end is the result. For a job, that is the end of its run. */
  Verb awaited() {
    return verb instanceof AskNodes.Trigger trigger
        ? new RunJob(trigger.resource(), new AwaitedRuns.Watches())
        : verb;
  }

  ChangeRun prepare(@Nullable Duration timeout, Consumer<String> listener) {
    return new ChangeRun(
        session.client.store(), requester(timeout), CONFIRMATION_TIMEOUT, listener);
  }

  private Requester requester(@Nullable Duration timeout) {
    return new Requester(
        session.author(),
        "the web page",
        null,
        UUID.randomUUID().toString(),
        // The page puts times into the zone of its viewer.
        ZoneId.of("UTC"),
        timeout);
  }
}
