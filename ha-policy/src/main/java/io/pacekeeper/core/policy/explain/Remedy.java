package io.pacekeeper.core.policy.explain;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an administrator can do about a {@link Cause}.
 *
 * <p>The scheduler does not know every command. It sees that {@code ledger} is disabled, but not
 * whether an operator's request or a target role has done that. So it advises {@link Enable}, and
 * the status, which knows the requests, {@linkplain #map replaces} that step with a command.
 */
public sealed interface Remedy {
  /** The most alternatives that are named. */
  int MAX_CHOICES = 5;

  /** Returns the remedy as a part of a sentence. */
  String words();

  /** Returns the single steps that it names. */
  default Stream<Remedy> steps() {
    return Stream.of(this);
  }

  /** Returns the remedy with each single step replaced. */
  default Remedy map(UnaryOperator<Remedy> step) {
    return step.apply(this);
  }

  /** Returns whether it names every step of another remedy. */
  default boolean includes(Remedy other) {
    return steps().toList().containsAll(other.steps().toList());
  }

  /** Returns whether it is a single step that runs a command. */
  default boolean isCommand() {
    return switch (this) {
      case Command _, Enable _, EndMaintenance _ -> true;
      case Text _, EndClusterMaintenance _, Joined _, OneOf _ -> false;
    };
  }

  /** Joins remedies that are all needed. There must be at least one. */
  static Remedy all(Collection<Remedy> parts) {
    return joined(", and ", parts);
  }

  /** Returns advice in words, which another remedy has to follow. */
  static Remedy after(String first, Remedy then) {
    return all(List.of(new Text(first), then));
  }

  /** Joins remedies with a conjunction. There must be at least one. */
  static Remedy joined(String conjunction, Collection<Remedy> parts) {
    return parts.size() == 1
        ? parts.iterator().next()
        : new Joined(conjunction, List.copyOf(parts));
  }

  /** Joins remedies of which each is enough. There must be at least one. */
  static Remedy oneOf(Collection<Remedy> choices) {
    List<Remedy> distinct = choices.stream().distinct().limit(MAX_CHOICES).toList();
    return distinct.size() == 1 ? distinct.getFirst() : new OneOf(distinct);
  }

  /** Advice that no code looks into. */
  record Text(String words) implements Remedy {}

  /** A command line to run. */
  record Command(String line) implements Remedy {
    @Override
    public String words() {
      return "run " + line;
    }
  }

  /** Lets a disabled resource run. */
  record Enable(String resource) implements Remedy {
    @Override
    public String words() {
      return "run pk resource enable %s, or set its target-role to Started".formatted(resource);
    }
  }

  /**
   * Ends the maintenance of a resource.
   *
   * @param subject the name for the command: that of the resource's group, if it has one
   */
  record EndMaintenance(String resource, String subject) implements Remedy {
    @Override
    public String words() {
      return "run pk resource unmaintenance " + subject + " --everybody";
    }
  }

  /** Ends the maintenance of the whole cluster. */
  record EndClusterMaintenance() implements Remedy {
    @Override
    public String words() {
      return "end the maintenance of the cluster";
    }
  }

  /** Remedies with a conjunction between them. */
  record Joined(String conjunction, List<Remedy> parts) implements Remedy {
    @Override
    public String words() {
      return parts.stream().map(Remedy::words).collect(Collectors.joining(conjunction));
    }

    @Override
    public Stream<Remedy> steps() {
      return parts.stream().flatMap(Remedy::steps);
    }

    @Override
    public Remedy map(UnaryOperator<Remedy> step) {
      return new Joined(conjunction, parts.stream().map(part -> part.map(step)).toList());
    }
  }

  /** Remedies of which each is enough. */
  record OneOf(List<Remedy> choices) implements Remedy {
    @Override
    public String words() {
      return choices.stream().map(Remedy::words).collect(Collectors.joining("; ", "one of: ", ""));
    }

    @Override
    public Stream<Remedy> steps() {
      return choices.stream().flatMap(Remedy::steps);
    }

    @Override
    public Remedy map(UnaryOperator<Remedy> step) {
      return new OneOf(choices.stream().map(choice -> choice.map(step)).toList());
    }
  }
}
