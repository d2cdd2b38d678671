package io.pacekeeper.store.backup;

import com.google.common.collect.Maps;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.core.document.Transfer.Stage;
import io.pacekeeper.store.ClusterClient;
import java.util.Map;
import java.util.Set;

/**
 * The store that a cluster moves away from. Only it can prove that nothing has run since a backup,
 * and it proves that to one restore.
 */
record RetiredSource(ClusterClient client, Backup backup) {
  /** What administrators can still change in a retired cluster. */
  private static final Set<Kind> CHANGEABLE =
      Set.of(Kind.CONFIG, Kind.TERM, Kind.NODE, Kind.DIRECTIVES, Kind.CHECKPOINTS);

  /** Throws unless this restore may take the cluster over. */
  void check(Transfer restore) {
    Stored stored = client.read(DocumentKey.CONFIG);
    ConfigDocument config = stored == null ? null : stored.as(ConfigDocument.class);
    boolean handedOver =
        moved(config == null ? ConfigDocument.EMPTY : config, restore).equals(config);
    if (!handedOver && !settings(backup).equals(settings(Backup.take(client, restore.at())))) {
      throw new HaException(
          "nothing was restored: the cluster in the old store was changed after this backup; take a new one");
    }
  }

  /** Throws unless the store has the cluster, and lets this client retire it and close it. */
  void checkRights() {
    if (client.read(DocumentKey.CONFIG) == null) {
      throw new HaException(
          "nothing was restored: the old store has no cluster %s; correct --from"
              .formatted(client.cluster()));
    }
    if (!client.mayWrite(
        new Transaction.Set(
            DocumentKey.CONFIG, Transaction.Set.MAX_VERSION, ConfigDocument.EMPTY))) {
      throw new HaException(
          "nothing was restored: permission denied in the old store, where a move needs the role admin; give such credentials with --from-credentials-file");
    }
  }

  /** Returns whether some restore has taken the cluster over with this backup. */
  boolean hasHandedOver() {
    Stored stored = client.read(DocumentKey.CONFIG);
    Transfer found =
        stored != null && stored.document() instanceof ConfigDocument config
            ? config.transfer()
            : null;
    return found != null
        && found.stage() == Stage.MOVED
        && found.id().startsWith(backup.retirement() + "/");
  }

  private static Map<DocumentKey, Document> settings(Backup of) {
    return Maps.filterKeys(of.documents(), key -> CHANGEABLE.contains(key.kind()));
  }

  /** Closes the store for good. */
  void handOver(Transfer restore) {
    client.change(DocumentKey.CONFIG, ConfigDocument.EMPTY, config -> moved(config, restore));
  }

  private ConfigDocument moved(ConfigDocument config, Transfer restore) {
    String move = backup.retirement() + "/" + restore.id();
    Transfer found = config.transfer();
    if (found != null && found.stage() == Stage.MOVED) {
      if (!found.id().equals(move)) {
        throw new HaException(
            found.describe() + " or, if it is lost and its nodes are dead, restore without --from");
      }
      return config;
    }
    if (found == null || !found.id().equals(backup.retirement())) {
      throw new HaException(
          "the cluster in the old store may have run since this backup: run pk cluster retire there, and take a new backup");
    }
    return config.withTransfer(new Transfer(Stage.MOVED, move, restore.by(), restore.at()));
  }
}
