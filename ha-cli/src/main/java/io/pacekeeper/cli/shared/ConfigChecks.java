package io.pacekeeper.cli.shared;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.FeatureNeeds;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.util.ArrayList;
import java.util.List;

/** Checks a configuration before it is written. */
public final class ConfigChecks {
  private ConfigChecks() {}

  /**
   * Returns the configuration.
   *
   * @throws HaException if its options would be wrong for the nodes that run
   */
  public static ConfigDocument options(ZooKeeperClusterClient client, ConfigDocument config) {
    return options(client.documents(), config);
  }

  public static ConfigDocument options(List<Stored> documents, ConfigDocument config) {
    features(config);
    for (Stored stored : documents) {
      LeaseDocument lease = stored.as(LeaseDocument.class);
      if (stored.key().kind() == DocumentKey.Kind.LEASE
          && lease != null
          && !lease.state().isOver()
          && lease.length().compareTo(config.options().maxLease()) > 0) {
        throw new HaException(
            "max-lease=%s is shorter than the lease of %s (%s): if that lease were deleted, the resources of %s could run twice"
                .formatted(
                    AttributeValue.durationOf(config.options().maxLease()),
                    stored.key().node(),
                    AttributeValue.durationOf(lease.length()),
                    stored.key().node()));
      }
    }
    return config;
  }

  /**
   * Returns a configuration in which nothing is said that nodes of an older version do not heed.
   *
   * @throws HaException if something is, with what has to be done
   */
  public static ConfigDocument features(ConfigDocument config) {
    int needed = FeatureNeeds.of(config);
    if (config.featureSet() < needed) {
      throw new HaException(
          "the cluster is at feature set %s, and this needs %s: upgrade all nodes first"
              .formatted(config.featureSet(), needed));
    }
    return config;
  }

  /** Complains if a change contradicts the rest of the configuration, or cannot hold. */
  public static ConfigDocument withoutNewWarnings(ConfigDocument before, ConfigDocument after) {
    List<String> warnings = new ArrayList<>(EffectiveResources.of(after).warnings());
    warnings.removeAll(EffectiveResources.of(before).warnings());
    if (!warnings.isEmpty()) {
      throw new HaException("nothing changed: " + warnings.get(0));
    }
    return after;
  }
}
