package io.pacekeeper.lab.audit;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.audit.Cause.Effect;
import io.pacekeeper.lab.evidence.EvidenceCheck;
import io.pacekeeper.lab.evidence.EvidenceCheck.Activation;
import io.pacekeeper.lab.evidence.EvidenceCheck.Death;
import java.time.Duration;
import java.util.List;

/**
 * All that the audit knows of a run of the lab.
 *
 * @param facts in the order of time
 * @param deaths when each JVM was last seen alive, or was frozen with its companion
 * @param exits the JVMs that ended other than by a clean shutdown
 * @param rests the moments at which the cluster had recovered
 */
public record History(
    Duration lease,
    List<Fact> facts,
    EvidenceCheck services,
    List<Death> deaths,
    List<Exit> exits,
    List<Cause> causes,
    List<Long> rests) {
  /** The end of a JVM, with its exit status and its last line. */
  public record Exit(String node, long nanos, String words) {}

  List<Fact> facts(Kind kind) {
    return facts.stream().filter(fact -> fact.kind() == kind).toList();
  }

  List<Fact> facts(Kind kind, String subject) {
    return facts(kind).stream().filter(fact -> fact.subject().equals(subject)).toList();
  }

  List<Activation> activations(String service) {
    return services.activations().stream().filter(it -> it.resource().equals(service)).toList();
  }

  boolean explains(Effect effect, String node, long nanos) {
    return explains(effect, node, nanos, nanos);
  }

  boolean explains(Effect effect, String node, long from, long to) {
    return causes.stream()
        .filter(cause -> cause.effect() == effect && cause.from() <= to && from <= cause.to())
        .anyMatch(cause -> cause.node().isEmpty() || cause.node().equals(node));
  }

  /** Returns the end of the JVM that wrote a fact. */
  long deathAfter(Fact fact) {
    return deaths.stream()
        .filter(death -> death.node().equals(fact.node()) && death.nanos() >= fact.nanos())
        .mapToLong(Death::nanos)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
