package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.Operation;
import java.util.Map;
import java.util.TreeMap;

/**
 * A resource runs on at most one node at a time, and so does each instance of a globally unique
 * clone. Of a promotable clone, at most one instance is promoted.
 *
 * <p>A resource counts as active from the beginning of its start until a successful stop has ended
 * or its process is gone. A failed start counts as active, too, since it may have opened something.
 * The same holds for promotions. {@link World#canAct} says when a paused process counts, and {@link
 * World#isDormant} when a job does not.
 *
 * <p>Only one case is excused: a fencing device reported that a host was off, and it was not.
 */
public final class AtMostOneActive implements Invariant {
  private final Map<String, Map<String, Long>> active = new TreeMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.OperationBegan began && began.grantsExclusively()) {
      starts(began, world);
    } else if (happening instanceof Happening.OperationEnded ended
        && (ended.operation() == Operation.STOP || ended.operation() == Operation.DEMOTE)
        && ended.failure() == null) {
      processes(ended.resource()).remove(ended.process());
    } else if (happening instanceof Happening.ProcessEnded ended) {
      active.values().forEach(processes -> processes.remove(ended.process()));
    } else if (happening instanceof Happening.ProcessResumed resumed) {
      goesOn(resumed.process(), world);
    }
  }

  private void starts(Happening.OperationBegan began, World world) {
    String does = began.operation() == Operation.START ? "starts" : "promotes";
    requireAlone(began.resource(), began.process(), does, world);
    if (processes(began.resource()).put(began.process(), began.token()) != null) {
      throw new InvariantViolation(
          AtMostOneActive.class,
          began.process() + " " + does + " " + began.resource() + ", which it has active");
    }
  }

  private void goesOn(String process, World world) {
    for (Map.Entry<String, Map<String, Long>> entry : active.entrySet()) {
      if (entry.getValue().containsKey(process) && !world.isDormant(entry.getKey(), process)) {
        requireAlone(entry.getKey(), process, "goes on with", world);
      }
    }
  }

  private void requireAlone(String resource, String process, String does, World world) {
    for (Map.Entry<String, Long> other : processes(resource).entrySet()) {
      if (other.getKey().equals(process)
          || !world.canAct(other.getKey())
          || world.isDormant(resource, other.getKey())) {
        continue;
      }
      if (!isExcused(process, world) && !isExcused(other.getKey(), world)) {
        throw new InvariantViolation(
            AtMostOneActive.class,
            process
                + " "
                + does
                + " "
                + resource
                + " while "
                + other.getKey()
                + " has it active with token "
                + other.getValue());
      }
    }
  }

  private static boolean isExcused(String process, World world) {
    return world.wasLiedAbout(world.incarnationOf(process));
  }

  private Map<String, Long> processes(String resource) {
    return active.computeIfAbsent(resource, id -> new TreeMap<>());
  }
}
