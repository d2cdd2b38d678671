package io.pacekeeper.agents.tools;

import io.pacekeeper.agents.tools.Attribute.Scope;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.admin.BanResource;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.AgentMessages;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.external.AgentStore;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the store for the agents of a node, while that node has its lease.
 *
 * <p>Transient attributes are stored with the node's incarnation, so they expire when that
 * incarnation ends, and need not be deleted.
 *
 * <p>Changes of a permanent promotion score are not recorded in the cluster's history. Agents set
 * that score in every monitor, so the changes would flood the history.
 *
 * <p>See {@code docs/design/agents.md#pacemakers-tools}.
 */
record StoredAttributes(String node, AgentStore store) {
  private static final int MAX_ATTEMPTS = 20;
  private static final String AUTHOR = "an agent";

  /** Gives the next value of an attribute; null stands for none. */
  interface Change {
    @Nullable String of(@Nullable String stored);
  }

  private interface Writes {
    List<Transaction.Step> of(ClusterView view) throws ToolFailure;
  }

  KnownCluster read() throws ToolFailure {
    try {
      ClusterView view = view();
      return ClusterTexts.of(view).readBy(incarnation(view, node));
    } catch (HaException | IllegalArgumentException e) {
      throw notConnected(e);
    }
  }

  /** Changes a value in one step with reading it, and returns the new one. */
  @Nullable String write(Attribute attribute, Change change) throws ToolFailure {
    AtomicReference<@Nullable String> written = new AtomicReference<>();
    commit(view -> {
      String value = change.of(ClusterTexts.of(view).value(attribute));
      written.set(value);
      boolean cluster = attribute.scope() == Scope.CLUSTER;
      DocumentKey key = cluster ? DocumentKey.CONFIG : DocumentKey.node(attribute.node());
      Document changed = changed(view, attribute, value);
      return List.of(Transaction.write(key, stored(view, key), changed));
    });
    return written.get();
  }

  void ban(String resource, String from) throws ToolFailure {
    Requester agent =
        new Requester(
            AUTHOR, "crm_resource", node, UUID.randomUUID().toString(), ZoneOffset.UTC, null);
    commit(view -> {
      try {
        return new BanResource(resource, from, null).plan(view, agent).writes();
      } catch (HaException e) {
        throw new ToolFailure(ToolFailure.ERROR, String.valueOf(e.getMessage()));
      }
    });
  }

  private Document changed(ClusterView view, Attribute attribute, @Nullable String value)
      throws ToolFailure {
    String owner = attribute.node().isEmpty() ? "the cluster" : attribute.node();
    boolean message =
        attribute.name().startsWith(AgentMessages.WARNING)
            || attribute.name().startsWith(AgentMessages.NOTICE);
    // The history leaves out other values, which could be passwords.
    ChangeNote note =
        new ChangeNote(AUTHOR, "crm_attribute", view.now(), node, null)
            .of(message && value != null ? value : attribute.name() + " of " + owner);
    NodeDocument settings = settings(view, attribute.node());
    return switch (attribute.scope()) {
      case CLUSTER ->
          config(view).withAgentValues(attribute.set(config(view).agentValues(), value)).with(note);
      case PERMANENT -> {
        Map<String, String> after = attribute.set(settings.attributes(), value);
        NodeDocument.Transients transients = settings.transients();
        if (message && value == null) {
          yield settings.withScores(after); // The end of a message is no news.
        }
        // A transient score would hide this one.
        yield attribute.isScore()
            ? settings
                .withScores(after)
                .withTransients(
                    new NodeDocument.Transients(
                        transients.incarnation(), attribute.set(transients.values(), null)))
            : settings.withAttributes(new TreeMap<>(after), note);
      }
      case CAPACITY -> {
        Map<String, String> before = new TreeMap<>();
        settings.capacity().forEach((name, amount) -> before.put(name, amount.toString()));
        TreeMap<String, Integer> after = new TreeMap<>();
        attribute
            .set(before, value)
            .forEach((name, amount) -> after.put(name, Integer.parseInt(amount)));
        yield settings.withCapacity(after, note);
      }
      case TRANSIENT -> {
        // A node that has just left is no error: pgsql would repeat the call until its monitor
        // fails.
        String incarnation = incarnation(view, attribute.node());
        // The other node's report still has the score, so an empty one has to cover it.
        boolean covers = value == null && !attribute.node().equals(node) && attribute.isScore();
        yield settings.withTransients(
            incarnation.isEmpty()
                ? NodeDocument.Transients.NONE
                : new NodeDocument.Transients(
                    incarnation,
                    attribute.set(settings.transients().of(incarnation), covers ? "" : value)));
      }
    };
  }

  private void commit(Writes writes) throws ToolFailure {
    try {
      for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        ClusterView view = view();
        List<Transaction.Step> steps = new ArrayList<>(writes.of(view));
        // A primary that was replaced meanwhile must not say whose data are good.
        Stored lease = Objects.requireNonNull(stored(view, DocumentKey.lease(node)));
        steps.add(new Transaction.Check(lease.key(), lease.version()));
        if (store.commit(new Transaction(steps).restingOn(lease))) {
          return;
        }
      }
    } catch (HaException | IllegalArgumentException e) {
      throw notConnected(e);
    } catch (IllegalStateException e) {
      throw new ToolFailure(ToolFailure.ERROR, String.valueOf(e.getMessage()));
    }
    throw new ToolFailure(ToolFailure.ERROR, "others keep changing the cluster: try again");
  }

  private ClusterView view() {
    ClusterView view = store.read();
    String current = incarnation(view, node);
    if (current.isEmpty() || !current.equals(store.incarnation())) {
      throw new HaException("the lease of " + node + " is over");
    }
    return view;
  }

  private static ToolFailure notConnected(RuntimeException cause) {
    return ToolFailure.outage("not connected: " + cause.getMessage());
  }

  private static @Nullable Stored stored(ClusterView view, DocumentKey key) {
    return view.stored().stream().filter(one -> one.key().equals(key)).findFirst().orElse(null);
  }

  static ConfigDocument config(ClusterView view) {
    ConfigDocument config = view.document(DocumentKey.CONFIG, ConfigDocument.class);
    if (config == null) {
      throw new HaException("the cluster's configuration is missing");
    }
    return config;
  }

  static NodeDocument settings(ClusterView view, String node) {
    return Objects.requireNonNullElse(
        view.document(DocumentKey.node(node), NodeDocument.class), NodeDocument.EMPTY);
  }

  /** Returns the incarnation that has the lease of a node; empty if none has. */
  static String incarnation(ClusterView view, String node) {
    LeaseDocument lease = view.document(DocumentKey.lease(node), LeaseDocument.class);
    return lease == null || lease.state().isOver() ? "" : lease.incarnation();
  }
}
