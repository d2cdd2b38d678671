package io.pacekeeper.simulator.release;

import io.pacekeeper.simulator.cluster.SeededRandom;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Draws the releases of an application, each from the one before. */
final class RandomReleases {
  private static final List<String> IDS = List.of("db", "pool", "api", "job", "mail");
  private static final List<String> APPLICATIONS = List.of("default", "billing", "shop");
  private static final List<Option> OPTIONS =
      Stream.of(Option.values())
          .flatMap(option -> Collections.nCopies(option.weight, option).stream())
          .toList();

  private final SeededRandom random;
  private int drawn;
  private long highestVersion = 1;

  RandomReleases(SeededRandom random) {
    this.random = random;
  }

  Release first() {
    Release release = Release.EMPTY;
    for (int services = 2 + random.below(3); release.services().size() < services; ) {
      release = release.with(new Service(random.pick(IDS), Map.of()));
    }
    return changed(release, random.below(7)).named(nextName(), release.application(), 1);
  }

  Release after(Release former) {
    String application = random.chance(0.15) ? random.pick(APPLICATIONS) : former.application();
    long version = random.chance(0.4) ? ++highestVersion : former.version();
    return changed(former, 1 + random.below(3)).named(nextName(), application, version);
  }

  private String nextName() {
    return Character.toString('A' + drawn++);
  }

  private Release changed(Release release, int changes) {
    Release result = release;
    for (int done = 0; done < changes; ) {
      Release candidate = change(result);
      if (!candidate.equals(result) && Plausibility.holdsFor(candidate)) {
        result = candidate;
        done++;
      }
    }
    return result;
  }

  private Release change(Release release) {
    Service service = random.pick(List.copyOf(release.services().values()));
    int what = random.below(100);
    if (what < 10) {
      return add(release);
    } else if (what < 14) {
      return remove(release, service);
    } else if (what < 17) {
      return rename(release, service);
    } else if (what < 24) {
      return setProperty(release);
    } else if (what < 25) {
      return release.withOfNodes(Release.TIER, random.pick(List.of("", "blue", "green")));
    } else if (what < 26) {
      return release.withOfNodes(Release.CAPACITY, random.pick(List.of("", "1000", "2000")));
    }
    return set(release, service, random.pick(OPTIONS));
  }

  /** Adds a service: alone, to a group, or as something that an existing one needs. */
  private Release add(Release release) {
    Service added = new Service(random.pick(IDS), Map.of());
    if (release.services().containsKey(added.id())) {
      return release;
    }
    Service other = random.pick(List.copyOf(release.services().values()));
    Option tie = random.pick(List.of(Option.AFTER, Option.WITH));
    return switch (random.below(4)) {
      case 0 -> release.with(added);
      case 1 -> release.with(added.with(tie, other.id()));
      case 2 -> release.with(added).with(other.with(tie, added.id()));
      default -> {
        String group = other.has(Option.GROUP) ? other.get(Option.GROUP) : "front";
        Service member = other.with(Option.GROUP, group);
        yield release.with(member).with(clonedLike(member, added).with(Option.GROUP, group));
      }
    };
  }

  private static Release remove(Release release, Service service) {
    return retied(release.withServices(all -> all.remove(service.id())), service.id(), "");
  }

  private Release rename(Release release, Service service) {
    String id = random.pick(IDS);
    if (release.services().containsKey(id)) {
      return release;
    }
    Release without = release.withServices(all -> all.remove(service.id()));
    return retied(without.with(new Service(id, service.settings())), service.id(), id);
  }

  private static Release retied(Release release, String from, String to) {
    return release.withServices(all -> {
      for (Option tie : List.of(Option.AFTER, Option.WITH)) {
        all.replaceAll((id, one) -> one.get(tie).equals(from) ? one.with(tie, to) : one);
      }
    });
  }

  private Release setProperty(Release release) {
    // These two change what the services need, so they come more often.
    String name =
        random.chance(0.35)
            ? random.pick(List.of("symmetric-cluster", "placement-strategy"))
            : random.pick(PropertyValues.ALL.keySet().asList());
    String value = draw(release.properties().containsKey(name), PropertyValues.ALL.get(name));
    Release changed = release.withProperty(name, value);
    return switch (name) {
      case "placement-strategy" -> changed.withOfNodes(Release.CAPACITY, "1000");
      case "shutdown-lock" -> changed.withProperty("shutdown-lock-limit", "10s");
      default -> changed;
    };
  }

  private Release set(Release release, Service service, Option option) {
    String value = draw(service.has(option), option.values);
    Service changed = service.with(option, value);
    if (option == Option.KIND && changed.kind().numbered() && random.chance(0.8)) {
      changed = changed.with(Option.MAX, random.pick(Option.MAX.values));
      changed = changed.with(Option.NODE_MAX, random.pick(Option.NODE_MAX.values));
    }
    if (option == Option.LOCATION && value.startsWith(Release.TIER)) {
      // Its nodes get the attribute that it asks for.
      String tier = value.substring(value.lastIndexOf(' ') + 1);
      return release.with(changed).withOfNodes(Release.TIER, tier);
    } else if (option == Option.GROUP && !release.find(value).isEmpty() && changed.has(option)) {
      return release.with(clonedLike(release.find(value).get(0), changed));
    }
    Release result = release.with(changed);
    if (option.isOfGroup() && random.chance(0.85)) {
      for (Service member : result.groupOf(changed)) {
        result = result.with(clonedLike(changed, member));
      }
    }
    return result;
  }

  private String draw(boolean isSet, List<String> values) {
    return isSet && random.chance(0.4) ? "" : random.pick(values);
  }

  private static Service clonedLike(Service model, Service service) {
    Service result = service;
    for (Option option : Option.values()) {
      result = option.isOfGroup() ? result.with(option, model.get(option)) : result;
    }
    return result;
  }
}
