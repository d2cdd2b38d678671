package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the settings that mean something else than in Pacemaker, so that commands can say so. */
public final class OtherMeanings {
  private OtherMeanings() {}

  /** Returns a sentence for each such setting that a change brings. */
  public static List<String> between(ConfigDocument before, ConfigDocument after) {
    Set<String> sentences = of(after);
    sentences.removeAll(of(before));
    return List.copyOf(sentences);
  }

  private static Set<String> of(ConfigDocument config) {
    Set<String> sentences = new LinkedHashSet<>();
    NoQuorumPolicy policy = config.options().noQuorumPolicy();
    if (policy.spares()) {
      sentences.add(
          "unlike in Pacemaker, no-quorum-policy=%s keeps only anonymous clones running: a node that loses the store demotes them, and stops everything else"
              .formatted(AttributeValue.wordOf(policy)));
    }
    Map<String, String> defaults = config.overrides().get(ConfigDocument.ADMINISTRATOR);
    if (defaults != null && defaults.containsKey("op.start.timeout")) {
      sentences.add(
          "unlike with pcs, the default timeout=%s also replaces the timeouts that agents advise, if they are shorter or the usual 20s"
              .formatted(defaults.get("op.start.timeout")));
    }
    if (defaults != null && defaults.containsKey("op.start.on-fail")) {
      sentences.add(
          "unlike in Pacemaker, the default on-fail=%s does not apply to stops"
              .formatted(defaults.get("op.start.on-fail")));
    }
    config
        .overrides()
        .forEach((holder, settings) ->
            settings.forEach((name, value) -> {
              if (name.matches("op\\.(?!stop).*\\.on-fail")
                  && value.trim().equalsIgnoreCase("fence")) {
                String where =
                    holder.equals(ConfigDocument.ADMINISTRATOR)
                        ? "as a default"
                        : "on the " + name.split("\\.", -1)[1] + " of " + holder;
                sentences.add(
                    "unlike in Pacemaker, on-fail=fence %s acts as restart: only a failed stop has a node fenced"
                        .formatted(where));
              }
            }));
    return sentences;
  }
}
