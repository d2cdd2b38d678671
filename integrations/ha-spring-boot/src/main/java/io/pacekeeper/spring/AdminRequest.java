package io.pacekeeper.spring;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns the parameters of an HTTP request into a {@link Change}. Each parameter is removed when it
 * is read, so that leftover parameters can be refused. Some parameters need explaining:
 *
 * <ul>
 *   <li>{@code verb} names a method of {@link ClusterAdmin}.
 *   <li>{@code lasting} is a duration such as {@code 2h}. A move accepts it only with {@code
 *       sticky}.
 *   <li>{@code node} limits a {@code cleanup} to one node.
 *   <li>{@code resource} names the job of a {@code runJob}.
 * </ul>
 *
 * <p>The verb is not part of the URL's path, because that would invite access rules by URL. A
 * caller could bypass such rules, since Spring lets a request's body override a path variable.
 */
final class AdminRequest {
  private final SortedMap<String, String> parameters = new TreeMap<>();
  private final List<String> known = new ArrayList<>();

  AdminRequest(Map<String, ?> given) {
    given.forEach((name, value) -> {
      if (!(value instanceof String text)) {
        throw invalid("the parameter " + name + " must have exactly one value");
      }
      parameters.put(name, text);
    });
  }

  /**
   * Returns the change. Call it last, because it refuses the parameters that nobody has taken.
   *
   * @param user the user who is logged in, or null. Only an anonymous caller may name an author
   */
  Change change(ClusterAdmin admin, @Nullable String user) {
    String verb = required("verb");
    if (user != null && parameters.containsKey("author")) {
      throw invalid("the history names the user who is logged in: leave out the parameter author");
    }
    String author = user == null ? optional("author") : user;
    Change change = withOptions(ofVerb(author == null ? admin : admin.as(author), verb));
    if (!parameters.isEmpty()) {
      throw invalid(
          "%s does not take the parameter %s here: use only %s"
              .formatted(verb, parameters.firstKey(), String.join(", ", known)));
    }
    return change;
  }

  private Change ofVerb(ClusterAdmin admin, String verb) {
    return switch (verb) {
      case "move" -> onNode(admin::move, admin::move);
      case "switchover" -> onNode(admin::switchover, admin::switchover);
      case "clear" -> onNode(admin::clear, admin::clear);
      case "ban" -> admin.ban(required("resource"), required("node"));
      case "disable" -> admin.disable(required("resource"));
      case "enable" -> admin.enable(required("resource"));
      case "trigger" -> admin.trigger(required("resource"));
      case "runJob" -> admin.runJob(required("resource"));
      case "restart" -> admin.restart(required("resource"));
      case "cleanup" -> admin.cleanup(required("resource"));
      case "resetCheckpoints" -> admin.resetCheckpoints(required("resource"));
      case "cleanupAll" -> admin.cleanupAll();
      case "standby" -> admin.standby(required("node"));
      case "endStandby" -> admin.endStandby(required("node"));
      case "resourceMaintenance" -> admin.resourceMaintenance(required("resource"));
      case "endResourceMaintenance" -> admin.endResourceMaintenance(required("resource"));
      case "nodeMaintenance" -> admin.nodeMaintenance(required("node"));
      case "endNodeMaintenance" -> admin.endNodeMaintenance(required("node"));
      case "clusterMaintenance" -> admin.clusterMaintenance();
      case "endClusterMaintenance" -> admin.endClusterMaintenance();
      case "grantTicket" -> admin.grantTicket(required("ticket"));
      case "standbyTicket" -> admin.standbyTicket(required("ticket"));
      case "revokeTicket" -> admin.revokeTicket(required("ticket"));
      case "setProperty" -> admin.setProperty(required("name"), required("value"));
      case "unsetProperty" -> admin.unsetProperty(required("name"));
      case "rebalance" -> admin.rebalance(number("maxMoves"));
      default ->
          throw invalid(
              "unknown verb '%s': use a method of ClusterAdmin, such as move or standby"
                  .formatted(verb));
    };
  }

  private Change onNode(
      Function<String, Change> withoutNode, BiFunction<String, String, Change> withNode) {
    String resource = required("resource");
    String node = optional("node");
    return node == null ? withoutNode.apply(resource) : withNode.apply(resource, node);
  }

  private Change withOptions(Change change) {
    if (change instanceof Change.Move move && flag("sticky")) {
      Duration length = duration("lasting");
      return length == null ? move.sticky() : move.sticky(length);
    } else if (change instanceof Change.Ban ban) {
      Duration length = duration("lasting");
      return length == null ? ban : ban.lasting(length);
    } else if (change instanceof Change.Hold hold) {
      Duration length = duration("lasting");
      String owner = optional("owner");
      Change.Hold result = hold.because(Objects.requireNonNullElse(optional("reason"), ""));
      result = length == null ? result : result.lasting(length);
      return owner == null ? result : result.ownedBy(owner);
    } else if (change instanceof Change.Release release) {
      if (flag("everybody")) {
        return release.ofEverybody();
      }
      String owner = optional("owner");
      return owner == null ? release : release.ownedBy(owner);
    } else if (change instanceof Change.Run run) {
      Instant due = time("due");
      boolean open = flag("open");
      if (due != null && open) {
        throw invalid("give either the parameter due for one due time, or open for all");
      }
      return due != null ? run.due(due) : open ? run.open() : run;
    } else if (change instanceof Change.Cleanup cleanup) {
      String node = optional("node");
      return node == null ? cleanup : cleanup.on(node);
    }
    return change instanceof Change.Ticket ticket && flag("forced") ? ticket.forced() : change;
  }

  @Nullable Duration duration(String name) {
    String text = optional(name);
    try {
      return text == null ? null : Durations.parse(text);
    } catch (IllegalArgumentException e) {
      throw invalid("the parameter " + name + " is invalid: " + e.getMessage());
    }
  }

  private @Nullable Instant time(String name) {
    String text = optional(name);
    try {
      return text == null ? null : Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw invalid("the parameter " + name + " must be a time such as 2026-03-01T02:00:00Z");
    }
  }

  private boolean flag(String name) {
    String text = Objects.requireNonNullElse(optional(name), "false");
    if (!text.matches("true|false")) {
      throw invalid("the parameter " + name + " must be true or false");
    }
    return text.equals("true");
  }

  private int number(String name) {
    String text = required(name);
    if (!text.matches("[0-9]{1,9}")) {
      throw invalid("the parameter " + name + " must be a whole number");
    }
    return Integer.parseInt(text);
  }

  private String required(String name) {
    String text = optional(name);
    if (text == null) {
      throw invalid("the parameter " + name + " is missing: add it to the request");
    }
    return text;
  }

  private @Nullable String optional(String name) {
    known.add(name);
    return parameters.remove(name);
  }

  private static ChangeRefusedException invalid(String message) {
    return new ChangeRefusedException(Reason.INVALID, message);
  }
}
