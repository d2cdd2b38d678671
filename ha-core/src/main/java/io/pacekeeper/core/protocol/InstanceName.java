package io.pacekeeper.core.protocol;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How orders and reports name an instance: by the id of its resource and, for a globally unique
 * clone, a colon and the number of the instance, as in {@code shard:2}. Instances of an anonymous
 * clone have the plain id, because a node has at most one.
 */
public final class InstanceName {
  private static final char SEPARATOR = ':';

  private InstanceName() {}

  /** Returns the name of a numbered instance. */
  public static String of(String resource, int instance) {
    return resource + SEPARATOR + instance;
  }

  /** Returns a string that sorts after a resource's id and the names of all its instances. */
  public static String afterInstancesOf(String resource) {
    return resource + (char) (SEPARATOR + 1);
  }

  /** Returns the id of the resource that this is, or is an instance of. */
  public static String resource(String name) {
    int separator = name.indexOf(SEPARATOR);
    return separator < 0 ? name : name.substring(0, separator);
  }

  /** Returns the number of the instance, or 0 if it has none. */
  public static int instance(String name) {
    int separator = name.indexOf(SEPARATOR);
    if (separator < 0) {
      return 0;
    }
    try {
      return Integer.parseInt(name.substring(separator + 1));
    } catch (NumberFormatException notOne) {
      return 0;
    }
  }

  /** Returns whether a name is this one, or that of one of its instances. */
  public static boolean isOf(String name, String resourceOrInstance) {
    return name.equals(resourceOrInstance) || resource(name).equals(resourceOrInstance);
  }

  /** Returns the same for any of several resources or instances. */
  public static boolean isOfAny(String name, Collection<String> resourcesOrInstances) {
    return resourcesOrInstances.contains(name) || resourcesOrInstances.contains(resource(name));
  }

  /**
   * Returns the resource ids of the numbered instances among {@code names}, such as {@code mail}
   * for {@code mail:3}.
   */
  public static Set<String> numberedResources(Stream<@Nullable String> names) {
    return names
        .flatMap(
            name -> name != null && isNumbered(name) ? Stream.of(resource(name)) : Stream.empty())
        .collect(Collectors.toSet());
  }

  /** Returns whether it names a numbered instance. */
  public static boolean isNumbered(String name) {
    return name.indexOf(SEPARATOR) >= 0;
  }
}
