package io.pacekeeper.web;

import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.BanResource;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.ClearMoves;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.MoveResource;
import io.pacekeeper.core.admin.RestartResource;
import io.pacekeeper.core.admin.RunJob;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.jobs.engine.AwaitedRuns;
import io.pacekeeper.store.json.JsonObject;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/** Reads the change that somebody asks for on the page. */
final class PageVerbs {
  private PageVerbs() {}

  /**
   * Without {@code minutes}, a change lasts until somebody ends it. A move is sticky unless the
   * request says otherwise, because scripts rely on that; the dialog does say otherwise.
   */
  static Verb of(JsonObject request) {
    String resource = request.text("resource");
    String node = request.text("node");
    String reason = request.text("reason");
    String minutes = request.text("minutes");
    if (!minutes.matches("\\d{0,8}")) {
      throw new Refusal(HttpServletResponse.SC_BAD_REQUEST, "badRequest");
    }
    Duration length = minutes.matches("0*") ? null : Duration.ofMinutes(Long.parseLong(minutes));
    return switch (request.text("verb")) {
      case "move" ->
          new MoveResource(
              resource, node, PageJson.flag(request, "sticky", /* absent= */ true), length);
      case "ban" -> new BanResource(resource, node, length);
      case "clear" -> new ClearMoves(resource, null);
      case "disable" -> new AddClaim(Claimable.DISABLED, List.of(resource), null, reason, length);
      case "enable" -> end(Claimable.DISABLED, resource, request);
      case "restart" -> new RestartResource(resource);
      case "trigger" -> new AskNodes.Trigger(resource);
      case "runDue" ->
          new RunJob(resource, new AwaitedRuns.Watches()).ofOpen(time(request.text("due")));
      case "runOpen" -> new RunJob(resource, new AwaitedRuns.Watches()).ofOpen(null);
      case "cleanup" -> AskNodes.cleanup(resource, null);
      case "standby" -> new AddClaim(Claimable.STANDBY, List.of(node), null, reason, length);
      case "unstandby" -> end(Claimable.STANDBY, node, request);
      case "unmaintenance" -> end(Claimable.NODE_MAINTENANCE, node, request);
      default -> throw new Refusal(HttpServletResponse.SC_BAD_REQUEST, "badRequest");
    };
  }

  /**
   * Returns the command that ends a standby, maintenance, disable or pause. As in {@code pk}, it
   * ends only the caller's own request, unless the HTTP request names another owner or everybody.
   */
  private static Verb end(Claimable state, String name, JsonObject request) {
    String owner = request.text("owner");
    boolean everybody = PageJson.flag(request, "everybody", /* absent= */ false);
    if (everybody && !owner.isEmpty()) {
      throw new Refusal(HttpServletResponse.SC_BAD_REQUEST, "badRequest");
    }
    return new EndClaims(state, List.of(name), owner.isEmpty() ? null : owner, everybody);
  }

  private static Instant time(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new Refusal(HttpServletResponse.SC_BAD_REQUEST, "badRequest");
    }
  }
}
