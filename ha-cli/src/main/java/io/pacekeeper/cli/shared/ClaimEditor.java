package io.pacekeeper.cli.shared;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds and ends claims to a state that lasts as long as anybody claims it, such as the standby of a
 * node. Claims are stored in the cluster's documents, which are changed by compare and set.
 */
public final class ClaimEditor<D extends Document> {
  /** Writes other claims into a document. */
  private interface Writer<D> {
    D write(D document, List<Claim> claims, ChangeNote note);
  }

  private final DocumentKey key;
  private final D absent;
  private final Function<D, List<Claim>> reader;
  private final Writer<D> writer;
  private final String what;
  private final String state;

  private ClaimEditor(
      DocumentKey key,
      D absent,
      Function<D, List<Claim>> reader,
      Writer<D> writer,
      String what,
      String state) {
    this.key = key;
    this.absent = absent;
    this.reader = reader;
    this.writer = writer;
    this.what = what;
    this.state = state;
  }

  public static ClaimEditor<NodeDocument> standby(String node) {
    return new ClaimEditor<>(
        DocumentKey.node(node),
        NodeDocument.EMPTY,
        NodeDocument::standby,
        NodeDocument::withStandby,
        node,
        "in standby");
  }

  public static ClaimEditor<NodeDocument> maintenance(String node) {
    return new ClaimEditor<>(
        DocumentKey.node(node),
        NodeDocument.EMPTY,
        NodeDocument::maintenance,
        NodeDocument::withMaintenance,
        node,
        "in maintenance");
  }

  public static ClaimEditor<DirectivesDocument> clusterMaintenance(String cluster) {
    return new ClaimEditor<>(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY,
        DirectivesDocument::maintenance,
        DirectivesDocument::withMaintenance,
        cluster,
        "in maintenance");
  }

  public static ClaimEditor<DirectivesDocument> resourceMaintenance(String resource) {
    return new ClaimEditor<>(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY,
        directives -> DirectivesDocument.of(directives.resourceMaintenance(), resource),
        (directives, claims, note) -> directives.withResourceMaintenance(resource, claims, note),
        resource,
        "in maintenance");
  }

  public static ClaimEditor<DirectivesDocument> disabled(String resource) {
    return new ClaimEditor<>(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY,
        directives -> DirectivesDocument.of(directives.stopped(), resource),
        (directives, claims, note) -> directives.withStopped(resource, claims, note),
        resource,
        "disabled");
  }

  /** Adds a claim, and returns a sentence with the result. */
  public String claim(ZooKeeperClusterClient client, Claim wanted, ChangeNote note) {
    List<Claim> before = new ArrayList<>();
    List<Claim> after = new ArrayList<>();
    boolean changed =
        client.change(
            key,
            absent,
            document -> {
              before.clear();
              before.addAll(Claim.holding(reader.apply(document), wanted.since()));
              after.clear();
              after.addAll(CommandInput.checked(() -> with(before, wanted)));
              return after.equals(before) ? document : writer.write(document, after, note);
            });
    if (!changed) {
      return what + " is already " + state + "; nothing changed";
    }
    String until = wanted.until() == null ? "" : " until " + DisplayText.time(wanted.until());
    if (before.isEmpty()) {
      return what + " is now " + state + until;
    }
    return "%s was already %s; now requested by %s"
        .formatted(what, state, after.stream().map(ClaimEditor::describe).collect(joined()));
  }

  /** Returns the claims with one more; the same if its owner wants the same already. */
  private static List<Claim> with(List<Claim> claims, Claim wanted) {
    for (Claim claim : claims) {
      if (claim.owner().equals(wanted.owner())) {
        String reason = wanted.reason().isEmpty() ? claim.reason() : wanted.reason();
        boolean same =
            reason.equals(claim.reason()) && Objects.equals(claim.until(), wanted.until());
        return same
            ? claims
            : Claim.with(claims, new Claim(wanted.owner(), reason, claim.since(), wanted.until()));
      }
    }
    return Claim.with(claims, wanted);
  }

  /** Ends claims, and returns a sentence with the result. */
  public String release(ZooKeeperClusterClient client, ReleaseOptions options, ChangeNote note) {
    return release(client, options, note, () -> false);
  }

  /**
   * Ends claims and then another cause of the same state, and returns a sentence with the result.
   *
   * @param endOtherCause returns whether there was such a cause
   */
  public String release(
      ZooKeeperClusterClient client,
      ReleaseOptions options,
      ChangeNote note,
      BooleanSupplier endOtherCause) {
    String owner = options.owner();
    List<Claim> left = new ArrayList<>();
    boolean changed =
        client.change(
            key,
            absent,
            document -> {
              List<Claim> before = Claim.holding(reader.apply(document), note.at());
              left.clear();
              left.addAll(without(before, owner, options.isOwnerMissing()));
              if (left.equals(before) && !left.isEmpty()) {
                throw new HaException(
                    "%s stays %s: requested by %s; use --owner NAME or --everybody to end it"
                        .formatted(what, state, describe(left)));
              }
              return left.equals(before) ? document : writer.write(document, left, note);
            });
    changed |= endOtherCause.getAsBoolean();
    if (!left.isEmpty()) {
      return "%s stays %s: still requested by %s".formatted(what, state, describe(left));
    }
    return what
        + (changed ? " is no longer " : " is not ")
        + state
        + (changed ? "" : "; nothing changed");
  }

  /** Ends the claim of one owner, if there is one. */
  public void releaseOwn(ZooKeeperClusterClient client, String owner, ChangeNote note) {
    client.change(
        key,
        absent,
        document -> {
          List<Claim> before = reader.apply(document);
          List<Claim> left = Claim.without(before, owner);
          return left.equals(before) ? document : writer.write(document, left, note);
        });
  }

  private static List<Claim> without(
      List<Claim> claims, @Nullable String owner, boolean alsoUnnamed) {
    if (owner == null) {
      return List.of();
    }
    List<Claim> left = Claim.without(claims, owner);
    return alsoUnnamed ? Claim.without(left, Claim.UNNAMED) : left;
  }

  /** Returns the owner, reason and end of each claim. */
  static String describe(List<Claim> claims) {
    return claims.stream().map(ClaimEditor::describe).collect(joined());
  }

  private static String describe(Claim claim) {
    List<String> more = new ArrayList<>();
    if (!claim.reason().isEmpty()) {
      more.add(claim.reason());
    }
    if (claim.until() != null) {
      more.add("until " + DisplayText.time(claim.until()));
    }
    return claim.owner() + (more.isEmpty() ? "" : " (" + String.join(", ", more) + ")");
  }

  private static Collector<CharSequence, ?, String> joined() {
    return Collectors.joining(", ");
  }
}
