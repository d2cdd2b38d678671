package io.pacekeeper.simulator.release;

import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.release.Step.Check;
import io.pacekeeper.simulator.release.Step.Ending;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Draws a life: rollouts that are finished, stay partial, are taken back, or lose their nodes. */
final class RandomSteps {
  private static final int DEPLOYMENTS = 3;

  /** A node that has joined so long ago cannot be taken for the successor of one that is lost. */
  private static final Duration LONG_AGO = Duration.ofMinutes(6);

  private final SeededRandom random;
  private final RandomReleases releases;
  private final boolean newNames;
  private final int places;
  private final List<Step> steps = new ArrayList<>();
  private final List<Release> shipped = new ArrayList<>();
  private final Map<Integer, Node> running = new TreeMap<>();
  private int names;

  private RandomSteps(long seed) {
    random = new SeededRandom(seed).fork();
    releases = new RandomReleases(random);
    newNames = random.chance(0.4);
    places = random.pick(List.of(2, 3, 3, 3, 4));
  }

  static List<Step> of(long seed) {
    RandomSteps life = new RandomSteps(seed);
    Release release = life.ship(life.releases.first());
    life.rollOut(release);
    if (life.random.chance(0.2)) {
      String first = life.random.pick(List.copyOf(release.services().keySet()));
      life.steps.add(new Step.Start(Node.neighbour(first)));
    }
    life.steps.add(Check.SETTLE);
    for (int i = 0; i < DEPLOYMENTS; i++) {
      release = life.deploy(release);
      life.steps.add(Check.REST);
    }
    return life.shipped.stream().anyMatch(RandomSteps::leaseIsNoProof)
        ? withCompanions(life.steps)
        : life.steps;
  }

  /** Under these properties, a node that falls silent may have to wait for an administrator. */
  private static boolean leaseIsNoProof(Release release) {
    return release.properties().containsKey("fencing")
        || release.properties().containsKey("no-quorum-policy");
  }

  /** Returns the same life with only such losses as a companion confirms. */
  private static List<Step> withCompanions(List<Step> steps) {
    return steps.stream()
        .filter(step -> !(step instanceof Step.CutOff))
        .map(step ->
            step instanceof Step.End end && end.how() == Ending.LOSES_HOST
                ? new Step.End(end.node(), Ending.IS_KILLED)
                : step)
        .toList();
  }

  private Release ship(Release release) {
    shipped.add(release);
    return release;
  }

  /** Returns the release that all nodes have afterwards. */
  private Release deploy(Release former) {
    rollOut(former); // The places of lost nodes are filled again.
    Release earlier = random.pick(shipped);
    Release next =
        !earlier.equals(former) && random.chance(0.4) ? earlier : ship(releases.after(former));
    int what = random.below(10);
    if (what == 0) {
      shuffledPlaces().forEach(place -> end(place, ending()));
    }
    if (what < 3) {
      return rollOut(next);
    }
    if (what >= 7 && random.chance(0.3)) {
      steps.add(new Step.Pass(LONG_AGO));
    }
    List<Integer> canaries = shuffledPlaces().subList(0, 1 + random.below(places - 1));
    canaries.forEach(place -> replace(place, next));
    if (random.chance(0.85)) {
      steps.add(Check.SETTLE);
    }
    if (what < 7) {
      return goOn(former, next);
    }
    canaries.forEach(place -> end(place, random.chance(0.25) ? Ending.LEAVES : crash()));
    steps.add(Check.SETTLE);
    return random.chance(0.4) ? former : goOn(former, next);
  }

  /** Finishes a partial rollout, takes it back, or rolls a fix out over both releases. */
  private Release goOn(Release former, Release next) {
    int what = random.below(5);
    if (what > 0) {
      return rollOut(what < 3 ? next : former);
    }
    Release fix = ship(releases.after(next));
    replace(1 + random.below(places), fix);
    steps.add(Check.SETTLE);
    return rollOut(fix);
  }

  private Release rollOut(Release release) {
    for (int place : shuffledPlaces()) {
      Node node = running.get(place);
      if (node == null || !node.release().equals(release)) {
        replace(place, release);
      }
    }
    return release;
  }

  private void replace(int place, Release release) {
    Node former = running.get(place);
    Node other = running.get(1 + random.below(places));
    if (other != null && other.place() != place && random.chance(0.06)) {
      steps.add(new Step.CutOff(other.name()));
    }
    Node node = new Node("node" + (newNames ? ++names : place), place, release);
    if (former != null && newNames && random.chance(0.5)) {
      steps.add(new Step.Start(node));
      pause();
      end(place, ending());
    } else {
      end(place, ending());
      steps.add(new Step.Start(node));
      pause();
    }
    running.put(place, node);
  }

  private void end(int place, Ending how) {
    if (running.containsKey(place)) {
      steps.add(new Step.End(Objects.requireNonNull(running.remove(place)).name(), how));
      pause();
    }
  }

  private Ending ending() {
    return random.chance(0.85) ? Ending.LEAVES : crash();
  }

  private Ending crash() {
    return random.chance(0.4) ? Ending.LOSES_HOST : Ending.IS_KILLED;
  }

  private void pause() {
    if (random.chance(0.6)) {
      steps.add(new Step.Pass(Duration.ofMillis(random.logBetween(100, 15_000))));
    }
  }

  private List<Integer> shuffledPlaces() {
    List<Integer> shuffled = new ArrayList<>();
    IntStream.rangeClosed(1, places).forEach(place -> shuffled.add(random.below(place), place));
    return shuffled;
  }
}
