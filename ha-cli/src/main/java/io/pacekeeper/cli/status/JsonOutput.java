package io.pacekeeper.cli.status;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.StatusJson;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON output of {@code pk status} and {@code pk history}. The number {@code schema} is raised
 * when an existing field changes its name or its meaning; new fields may be added at any time.
 * {@code docs/json.md} describes the formats, and {@link ClusterStatus} the fields of the status.
 */
final class JsonOutput {
  private static final int SCHEMA = 2;

  record History(int schema, String cluster, List<ClusterHistory.Event> events) {}

  record Members(int schema, String cluster, List<Member> nodes) {}

  record Member(
      @Nullable Integer id,
      int votes,
      String name,
      boolean local,
      ClusterStatus.Membership membership,
      @Nullable String session,
      @Nullable String host,
      @Nullable Long pid,
      @Nullable Instant since,
      @Nullable String waitsFor) {}

  private JsonOutput() {}

  /** Returns the status of a cluster, on one line or on as many as are readable. */
  static String status(String cluster, ClusterStatus status, boolean readable) {
    JsonObject output =
        new JsonObject()
            .put("schema", SCHEMA)
            .put("cluster", cluster)
            .putAll(StatusJson.fields(status));
    return readable ? StatusJson.pretty(output) : StatusJson.line(output);
  }

  static String history(String cluster, List<ClusterHistory.Event> events) {
    return StatusJson.pretty(new History(SCHEMA, cluster, events));
  }

  /**
   * Returns who is a member of a cluster.
   *
   * @param localHost the host whose nodes are local
   */
  static String membership(String cluster, ClusterStatus status, String localHost) {
    List<Member> members = status.nodes().stream().map(node -> member(node, localHost)).toList();
    return StatusJson.pretty(new Members(SCHEMA, cluster, members));
  }

  private static Member member(ClusterStatus.NodeStatus node, String localHost) {
    ClusterStatus.NodeDetails details = node.details();
    return new Member(
        details.id(),
        0,
        node.name(),
        localHost.equals(node.host()),
        node.membership(),
        details.session(),
        node.host(),
        node.pid(),
        details.since(),
        details.waitsFor());
  }
}
