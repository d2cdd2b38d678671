package io.pacekeeper.web;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Refusals;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.RunJob;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.admin.WouldNotStay;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.protocol.GroupName;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.engine.AwaitedRuns;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.runtime.admin.ChangeExecution;
import io.pacekeeper.store.json.JsonObject;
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
  private final ZoneId zone;
  private final Supplier<List<String>> lines = Suppliers.memoize(this::lines);
  private final Supplier<List<JobLedger.Span>> dropped = Suppliers.memoize(this::dropped);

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
   * @param digest a hash of what the change would do. The browser sends it back with the
   *     confirmation, so that the server can refuse the change if the preview is out of date
   * @param claims the existing requests for the standby, disable or pause that the change would
   *     end, from all users; empty for other changes
   * @param warnings the runs that it would interrupt. They are not part of the digest, because a
   *     frequent job would outdate each preview before it is confirmed
   * @param owner the user whose request the change would end; null if it would end everybody's
   * @param dropped the open due times that a cleanup would drop, oldest first
   */
  record Preview(
      List<String> lines,
      String digest,
      List<ShownClaim> claims,
      List<String> warnings,
      @Nullable String owner,
      List<JobLedger.Span> dropped) {}

  PageChange(Session session, JsonObject request) {
    this.session = session;
    zone = zone(request);
    Verb asked = PageVerbs.of(request);
    before = session.client.view();
    claims = asked instanceof EndClaims end ? claims(end, before) : List.of();
    verb =
        asked instanceof EndClaims end
                && PageJson.flag(request, "suggestOwner", /* absent= */ false)
            ? suggested(end)
            : asked;
  }

  private static List<ShownClaim> claims(EndClaims end, ClusterView view) {
    ClusterStatus status = view.status();
    String name = end.names().get(0);
    List<String> ids = GroupName.members(name, view.cib().resources());
    Stream<ClusterStatus.Claim> all =
        end.state() != Claimable.DISABLED
            ? status.nodes().stream()
                .filter(node -> node.name().equals(name))
                .map(ClusterStatus.NodeStatus::details)
                .map(node ->
                    end.state() == Claimable.STANDBY
                        ? node.standbyClaims()
                        : node.maintenanceClaims())
                .flatMap(List::stream)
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
    return new Preview(
        lines.get(),
        digest(),
        claims,
        prepare(null, message -> {}).runWarnings(verb, before),
        verb instanceof EndClaims end ? end.owner() : null,
        dropped.get());
  }

  private String digest() {
    // The command says whose requests end.
    String shown =
        List.of(lines.get(), claims, verb instanceof EndClaims ? verb : "", dropped.get())
            .toString();
    return Hashing.sha256().hashString(shown, StandardCharsets.UTF_8).toString();
  }

  private List<String> lines() {
    try {
      return verb.preview(before, requester(null));
    } catch (ChangeRefusedException e) {
      if (e.getCause() instanceof WouldNotStay cause) {
        throw new Refusal(
            HttpServletResponse.SC_CONFLICT,
            "wouldNotStay",
            String.valueOf(cause.getMessage()),
            PageFiles.text("move.duration"));
      }
      throw e;
    }
  }

  /** Returns the due times that a cleanup would drop. It reaches only a job that is active. */
  private List<JobLedger.Span> dropped() {
    if (!(verb instanceof AskNodes asked) || asked.kind() != NodeRequest.Kind.CLEANUP) {
      return List.of();
    }
    return JobOverview.histories(
            before.status(),
            Maps.filterKeys(before.cib().resources(), id -> id.equals(asked.resource())),
            () -> session.client.store().checkpoints(asked.resource()))
        .stream()
        .filter(history -> history.job().node() != null)
        .flatMap(history -> openTimes(history.ledger()))
        .toList();
  }

  private static Stream<JobLedger.Span> openTimes(JobLedger ledger) {
    return Stream.concat(
        Stream.ofNullable(ledger.unlisted())
            .map(times -> new JobLedger.Span(times.first(), times.last(), times.count())),
        ledger.open().stream()
            .map(times -> new JobLedger.Span(times.first(), times.last(), times.count())));
  }

  /** Throws if the current preview differs from the one that the user has confirmed. */
  void requireSeen(String digest) {
    if (!digest().equals(digest)) {
      throw new Refusal(HttpServletResponse.SC_PRECONDITION_FAILED, "outdatedPreview");
    }
  }

  /**
   * Returns a {@link ChangeExecution} that executes the {@linkplain #awaited command} and waits
   * until it has taken effect. The wait is skipped if no effect is expected. For example, a
   * resource that one user enables stays stopped if another user has disabled it too. If failed
   * starts are why nothing is expected, the wait reports them at once.
   */
  ChangeExecution awaiting(Duration timeout, Consumer<String> listener) {
    boolean stays =
        verb instanceof EndClaims end
            && ((lines.get().isEmpty() && !end.meetsFailedStart(before))
                || (end.owner() != null
                    && claims.stream().anyMatch(claim -> !claim.owner().equals(end.owner()))));
    // A command such as a cleanup only sends a request to the nodes, and is finished when they
    // answer. It has its own, shorter timeout for that answer, so it needs no further wait.
    return prepare(stays || verb instanceof AskNodes ? null : timeout, listener);
  }

  /**
   * Returns the command to execute and wait for. A trigger of a job is replaced by a command that
   * also waits for the end of the run. The cluster can still change after {@link #requireSeen}, so
   * a command that removes something is limited to what the preview has listed.
   */
  Verb awaited() {
    return switch (verb) {
      case AskNodes.Trigger trigger -> new RunJob(trigger.resource(), new AwaitedRuns.Watches());
      case AskNodes asked when asked.kind() == NodeRequest.Kind.CLEANUP ->
          asked.droppingAtMost(dropped.get().stream().mapToLong(JobLedger.Span::count).sum());
      case EndClaims end -> (view, caller) -> planIfShown(end, view, caller);
      default -> verb;
    };
  }

  /** The plan is written only if the claims are still those of this view. */
  private Plan planIfShown(EndClaims end, ClusterView view, Requester caller) {
    if (!claims.containsAll(claims(end, view))) {
      throw Refusals.nothingChanged(PageFiles.text("unseenRequest"));
    }
    return end.plan(view, caller);
  }

  private ChangeExecution prepare(@Nullable Duration timeout, Consumer<String> listener) {
    return new ChangeExecution(
            session.client.store(), requester(timeout), CONFIRMATION_TIMEOUT, listener)
        .following(before);
  }

  private Requester requester(@Nullable Duration timeout) {
    return new Requester(
        session.author(), "the web page", null, UUID.randomUUID().toString(), zone, timeout);
  }

  /** Returns the viewer's time zone, or UTC if the browser names none that this JVM knows. */
  private static ZoneId zone(JsonObject request) {
    String name = request.text("zone");
    return ZoneId.of(ZoneId.getAvailableZoneIds().contains(name) ? name : "UTC");
  }
}
