package io.pacekeeper.core.admin;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ClaimNote;
import io.pacekeeper.core.document.ClaimNote.State;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A state that lasts as long as anybody claims it, and the document that holds those claims. */
public enum Claimable {
  DISABLED("disabled", State.DISABLED),
  RESOURCE_MAINTENANCE("in maintenance", State.MAINTENANCE),
  STANDBY("in standby", State.STANDBY),
  NODE_MAINTENANCE("in maintenance", State.MAINTENANCE),
  CLUSTER_MAINTENANCE("in maintenance", State.MAINTENANCE);

  private final String adjective;
  private final State noted;

  Claimable(String adjective, State noted) {
    this.adjective = adjective;
    this.noted = noted;
  }

  /** Returns the word for something in this state. */
  String adjective(ClusterView view, String subject) {
    ResourceDefinition resource = this == DISABLED ? view.cib().resources().get(subject) : null;
    return resource != null && resource.handling().job() ? "paused" : adjective;
  }

  boolean isOfNodes() {
    return this == STANDBY || this == NODE_MAINTENANCE;
  }

  private boolean isOfResources() {
    return this == DISABLED || this == RESOURCE_MAINTENANCE;
  }

  /** Checks the names, and replaces each group by its members. */
  List<String> subjects(ClusterView view, List<String> names) {
    return checked(view, names, ResourceTarget::ids);
  }

  /** Checks the names, and returns those under which claims are stored. */
  List<String> holders(ClusterView view, List<String> names) {
    return checked(view, names, target -> target.holders(view));
  }

  private List<String> checked(
      ClusterView view, List<String> names, Function<ResourceTarget, List<String>> replaced) {
    if (isOfNodes()) {
      names.forEach(node -> ClusterLookup.requireNode(view.stored(), node));
      return names.stream().distinct().toList();
    }
    return this == CLUSTER_MAINTENANCE
        ? names
        : names.stream()
            .flatMap(name -> replaced.apply(ResourceTarget.of(view, name)).stream())
            .distinct()
            .toList();
  }

  /** Returns the groups that count for this state: a node may have the name of one. */
  GroupSettings groups(ClusterView view) {
    return isOfResources() ? view.groups() : GroupSettings.of(ConfigDocument.EMPTY);
  }

  /** Returns the claims that hold for something, with those on its group. */
  List<Claim> holding(ClusterView view, String subject) {
    Edits stored = new Edits(view);
    String group = groups(view).groupOf(subject);
    List<Claim> ofGroup = group == null ? List.of() : read(stored, group);
    return Claim.holding(Claim.longest(read(stored, subject), ofGroup), view.now());
  }

  /** Returns whether a resource or group has left claims, which hold again if it comes back. */
  boolean isClaimedButGone(ClusterView view, String name) {
    return isOfResources()
        && ResourceTarget.orNull(view, name) == null
        && !holding(view, name).isEmpty();
  }

  /** Returns the words for the history. */
  String deed(String subject, boolean claims) {
    return new ClaimNote(noted, this == CLUSTER_MAINTENANCE ? ClaimNote.CLUSTER : subject, claims)
        .format();
  }

  List<Claim> read(Edits edits, String subject) {
    return switch (this) {
      case DISABLED -> DirectivesDocument.of(directives(edits).stopped(), subject);
      case RESOURCE_MAINTENANCE ->
          DirectivesDocument.of(directives(edits).resourceMaintenance(), subject);
      case STANDBY -> node(edits, subject).standby();
      case NODE_MAINTENANCE -> node(edits, subject).maintenance();
      case CLUSTER_MAINTENANCE -> directives(edits).maintenance();
    };
  }

  void write(Edits edits, String subject, List<Claim> claims, ChangeNote note) {
    switch (this) {
      case DISABLED -> edits.directives(all -> all.withStopped(subject, claims, note));
      case RESOURCE_MAINTENANCE ->
          edits.directives(all -> all.withResourceMaintenance(subject, claims, note));
      case STANDBY -> change(edits, subject, node -> node.withStandby(claims, note));
      case NODE_MAINTENANCE -> change(edits, subject, node -> node.withMaintenance(claims, note));
      case CLUSTER_MAINTENANCE -> edits.directives(all -> all.withMaintenance(claims, note));
    }
  }

  /** Returns the owner, reason and end of each claim. */
  static String describe(List<Claim> claims, Requester caller) {
    List<String> all = new ArrayList<>();
    for (Claim claim : claims) {
      List<String> details = new ArrayList<>();
      if (!claim.reason().isEmpty()) {
        details.add(claim.reason());
      }
      if (claim.until() != null) {
        details.add("until " + caller.time(claim.until()));
      }
      all.add(claim.owner() + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")"));
    }
    return String.join(", ", all);
  }

  private static DirectivesDocument directives(Edits edits) {
    return edits.get(DocumentKey.DIRECTIVES, DirectivesDocument.class, DirectivesDocument.EMPTY);
  }

  private static NodeDocument node(Edits edits, String node) {
    return edits.get(DocumentKey.node(node), NodeDocument.class, NodeDocument.EMPTY);
  }

  private static void change(Edits edits, String node, UnaryOperator<NodeDocument> change) {
    edits.change(DocumentKey.node(node), NodeDocument.class, NodeDocument.EMPTY, change);
  }
}
