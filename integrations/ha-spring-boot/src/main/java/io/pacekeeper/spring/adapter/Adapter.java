package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Starts and stops the parts of one resource. All its activations use the same objects. */
final class Adapter {
  private final List<Part> named;
  private final @Nullable LeaderRole role;
  private final int maxPrefetch;
  private final ReentrantLock lock = new ReentrantLock();

  /** The agent that has begun a start, and has not finished a stop. */
  private @Nullable Agent owner;

  Adapter(List<Part> named, @Nullable LeaderRole role, int maxPrefetch) {
    this.maxPrefetch = maxPrefetch;
    this.named = named;
    this.role = role;
  }

  /** Returns the parts in the order of their start. */
  List<Part> parts() {
    return (role == null ? named : role.parts())
        .stream().sorted(Comparator.comparingInt(part -> part.lifecycle.getPhase())).toList();
  }

  ResourceAgent newAgent() {
    return new Agent();
  }

  /** Stops what runs although the resource is not active here. */
  void stopStrays() {
    if (lock.tryLock()) {
      try {
        for (Part part : owner == null ? parts() : List.<Part>of()) {
          if (part.isStray()) {
            Part.warnOfStray(part.name);
            part.beginStop();
          }
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /** Stops the parts by falling phase, and those of one phase together, as Spring does. */
  private void stopParts(StopDeadline deadline) throws InterruptedException {
    Map<Integer, List<Part>> phases = new TreeMap<>(Comparator.reverseOrder());
    for (Part part : parts()) {
      phases.computeIfAbsent(part.lifecycle.getPhase(), phase -> new ArrayList<>()).add(0, part);
    }
    for (List<Part> phase : phases.values()) {
      phase.forEach(Part::beginStop);
      for (Part part : phase) {
        part.awaitEnd(deadline);
      }
    }
  }

  private void startParts() throws InterruptedException {
    for (Part part : parts()) {
      if (!part.startsByHand) {
        part.start();
      }
    }
  }

  private final class Agent implements ResourceAgent {
    private @Nullable Activation granted;

    @Override
    public void start(Activation activation) throws InterruptedException {
      lock.lockInterruptibly();
      try {
        if (owner != null) {
          throw new IllegalStateException(
              activation.resource()
                  + " has not stopped on this node, and its beans can run only once: restart the application");
        }
        owner = this;
        granted = activation;
        // Something else may have started a part a moment ago.
        stopParts(new StopDeadline(null));
        for (Part part : parts()) {
          part.prepare();
          part.limitPrefetch(maxPrefetch); // The application may have raised it since.
        }
        if (role == null) {
          startParts();
        } else {
          role.grant(activation, Adapter.this::startParts);
        }
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void stop() throws InterruptedException {
      lock.lockInterruptibly();
      try {
        if (owner == this) {
          stopParts(new StopDeadline(granted));
          if (role != null) {
            role.revoke();
          }
          owner = null;
        }
      } finally {
        lock.unlock();
      }
    }

    @Override
    public boolean monitor() {
      for (Part part : parts()) {
        if (!part.startsByHand && !part.works()) {
          throw new IllegalStateException(part.name + " does not run any more");
        }
      }
      return true;
    }
  }
}
