package io.pacekeeper.simulator.release;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Effect.RunOperation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.simulator.release.ObservedCalls.Instance;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Code runs only as the kind that its node declares, and never beside another kind of its id. So a
 * singleton is alone, and has a token of its own. Each call is judged before {@link ObservedCalls}
 * notes it.
 */
final class KindJudge implements Invariant {
  private final Fleet fleet;
  private final ObservedCalls observed;

  /** The tokens that the activations of each id had, and whether a singleton had it. */
  private final Map<Token, Boolean> tokens = new HashMap<>();

  /** The number of instances that the last start of each id was told. */
  private final Map<String, Integer> numbers = new HashMap<>();

  private record Token(String id, long value) {}

  KindJudge(Fleet fleet, ObservedCalls observed) {
    this.fleet = fleet;
    this.observed = observed;
  }

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Called called) {
      RunOperation call = called.operation();
      if (call.operation() == Operation.START || call.operation() == Operation.PROMOTE) {
        Node node = fleet.node(world.nodeOf(called.process()));
        Service code = node.service(InstanceName.resource(call.resource()));
        if (code == null) {
          throw wrong("%s starts %s without its code".formatted(node, call.resource()));
        }
        if (call.operation() == Operation.START) {
          requireNoOtherKind(call, node, code);
        } else {
          requireNoOtherPromoted(node, code);
        }
        requireOwnKind(call, node, code);
        requireOwnToken(call, node, code);
      }
    }
  }

  private void requireOwnKind(RunOperation call, Node node, Service code) {
    Kind kind = code.kind();
    if (call.operation() == Operation.PROMOTE && !kind.promotable()) {
      throw wrong("%s promotes %s, which it declares as a %s".formatted(node, code.id(), kind));
    }
    int number = InstanceName.instance(call.resource());
    if (InstanceName.isNumbered(call.resource()) != kind.numbered()
        || (kind.numbered()
            && fleet.numbers(node.release(), code).stream().allMatch(n -> n > 0 && n <= number))) {
      throw wrong("%s starts %s, but declares %s".formatted(node, call.resource(), code));
    }
  }

  private void requireNoOtherKind(RunOperation call, Node node, Service code) {
    Integer number = call.grant().numbers();
    boolean renumbered = !number.equals(numbers.put(code.id(), number));
    for (Instance other : observed.active(code.id())) {
      Node peer = fleet.node(other.node);
      Service theirs = Objects.requireNonNull(peer.service(code.id()));
      boolean fits =
          code.kind().cloned()
              && code.kind().equals(theirs.kind())
              && !(code.kind().numbered()
                  && (other.name.equals(call.resource())
                      || renumbered
                      || Collections.disjoint(
                          fleet.numbers(node.release(), code),
                          fleet.numbers(peer.release(), theirs))));
      if (!fits) {
        throw wrong(
            "%s starts %s as a %s, while %s has %s active as a %s"
                .formatted(node, call.resource(), text(code), peer, other.name, text(theirs)));
      }
    }
  }

  private void requireNoOtherPromoted(Node node, Service code) {
    boolean onlyOne =
        fleet.shipped().stream()
            .flatMap(release -> release.services().values().stream())
            .noneMatch(one -> one.has(Option.PROMOTED_MAX));
    for (Instance other : observed.active(code.id())) {
      if (other.promoted && onlyOne) {
        throw wrong("%s promotes %s, while %s is promoted".formatted(node, code.id(), other));
      }
    }
  }

  private static String text(Service code) {
    return code.kind() + (code.kind().numbered() ? " of " + code.max() : "");
  }

  private void requireOwnToken(RunOperation call, Node node, Service code) {
    boolean single = !code.kind().cloned();
    long token = call.grant().fencingToken();
    if (token != 0) {
      Boolean ofSingleton = tokens.put(new Token(code.id(), token), single);
      if (ofSingleton != null && (single || ofSingleton)) {
        throw wrong("%s gets the token %s of %s again".formatted(node, token, code.id()));
      }
    } else if (single) {
      throw wrong("%s starts the singleton %s with the token 0".formatted(node, code.id()));
    }
  }

  private static AssertionError wrong(String what) {
    return new AssertionError("Kind: " + what);
  }
}
