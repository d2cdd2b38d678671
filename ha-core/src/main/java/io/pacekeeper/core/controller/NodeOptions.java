package io.pacekeeper.core.controller;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.NodeHealth;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of a node that its application chooses and its controller needs. Each has its
 * default and its check here or in the part that it belongs to.
 *
 * @param lease the length of the lease, and what follows from it
 * @param application the application that declares the resources
 * @param timing how long the node waits for others
 * @param operationThreads how many starts, how many monitors and how many stops run at once
 * @param joining which clusters the node can join
 * @param attributes the node attributes that the application declares
 * @param capacity how much of each utilization attribute the node has
 * @param successionPlans for how many nodes this one keeps a plan while it is the DC
 * @param jobThreads how many jobs run at once
 */
public record NodeOptions(
    LeaseOptions lease,
    ApplicationVersion application,
    TimingOptions timing,
    int operationThreads,
    JoinOptions joining,
    SortedMap<String, String> attributes,
    SortedMap<String, Integer> capacity,
    int successionPlans,
    int jobThreads) {
  private static final int DEFAULT_JOB_THREADS = 100;

  private static final int DEFAULT_PLANS = 32;

  /** The default of every setting: 32 operation threads, no attributes and no capacity. */
  public static final NodeOptions DEFAULTS =
      new NodeOptions(
          LeaseOptions.ofLength(LeaseOptions.DEFAULT_LENGTH),
          ApplicationVersion.DEFAULT,
          TimingOptions.DEFAULTS,
          32,
          JoinOptions.DEFAULTS,
          ImmutableSortedMap.of(),
          ImmutableSortedMap.of());

  public NodeOptions {
    if (operationThreads < 1) {
      throw new IllegalArgumentException(
          "operationThreads must be 1 or more, but it is " + operationThreads);
    }
    if (jobThreads < 1) {
      throw new IllegalArgumentException("jobThreads must be 1 or more, but it is " + jobThreads);
    }
    if (successionPlans < 0) {
      throw new IllegalArgumentException(
          "successionPlans must be 0 or more, but it is " + successionPlans);
    }
    attributes.forEach(NodeHealth::requirePossible);
    try {
      capacity.forEach(ResourceNeeds::requireAmount);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("capacity: " + e.getMessage(), e);
    }
    attributes = ImmutableSortedMap.copyOfSorted(attributes);
    capacity = ImmutableSortedMap.copyOfSorted(capacity);
  }

  /** Creates options with the default number of succession plans. */
  public NodeOptions(
      LeaseOptions lease,
      ApplicationVersion application,
      TimingOptions timing,
      int operationThreads,
      JoinOptions joining,
      SortedMap<String, String> attributes,
      SortedMap<String, Integer> capacity) {
    this(
        lease,
        application,
        timing,
        operationThreads,
        joining,
        attributes,
        capacity,
        DEFAULT_PLANS,
        DEFAULT_JOB_THREADS);
  }

  /** Returns these options with another number of succession plans. */
  public NodeOptions withSuccessionPlans(int count) {
    return new NodeOptions(
        lease,
        application,
        timing,
        operationThreads,
        joining,
        attributes,
        capacity,
        count,
        jobThreads);
  }

  /** Returns these options with another number of jobs that run at once. */
  public NodeOptions withJobThreads(int count) {
    return new NodeOptions(
        lease,
        application,
        timing,
        operationThreads,
        joining,
        attributes,
        capacity,
        successionPlans,
        count);
  }

  /** Returns these options with another lease. */
  public NodeOptions withLease(LeaseOptions other) {
    return new NodeOptions(
        other,
        application,
        timing,
        operationThreads,
        joining,
        attributes,
        capacity,
        successionPlans,
        jobThreads);
  }

  /** Returns these options with another application. */
  public NodeOptions withApplication(String name, long version) {
    return withApplication(new ApplicationVersion(name, version, application.properties()));
  }

  /** Returns these options with another application and its cluster properties. */
  public NodeOptions withApplication(ApplicationVersion other) {
    return new NodeOptions(
        lease,
        other,
        timing,
        operationThreads,
        joining,
        attributes,
        capacity,
        successionPlans,
        jobThreads);
  }

  /** Returns these options with another timing. */
  public NodeOptions withTiming(TimingOptions other) {
    return new NodeOptions(
        lease,
        application,
        other,
        operationThreads,
        joining,
        attributes,
        capacity,
        successionPlans,
        jobThreads);
  }

  /** Returns these options with another number of operation threads. */
  public NodeOptions withOperationThreads(int count) {
    return new NodeOptions(
        lease,
        application,
        timing,
        count,
        joining,
        attributes,
        capacity,
        successionPlans,
        jobThreads);
  }

  /** Returns these options with other clusters that the node can join. */
  public NodeOptions withJoining(JoinOptions other) {
    return new NodeOptions(
        lease,
        application,
        timing,
        operationThreads,
        other,
        attributes,
        capacity,
        successionPlans,
        jobThreads);
  }

  /** Returns these options with one more attribute, or another value of one. */
  public NodeOptions withAttribute(String name, String value) {
    TreeMap<String, String> more = new TreeMap<>(attributes);
    more.put(name, value);
    return new NodeOptions(
        lease,
        application,
        timing,
        operationThreads,
        joining,
        more,
        capacity,
        successionPlans,
        jobThreads);
  }

  /** Returns these options with the capacity for one more utilization attribute, or another one. */
  public NodeOptions withCapacity(String name, int amount) {
    TreeMap<String, Integer> more = new TreeMap<>(capacity);
    more.put(name, amount);
    return new NodeOptions(
        lease,
        application,
        timing,
        operationThreads,
        joining,
        attributes,
        more,
        successionPlans,
        jobThreads);
  }

  /** Returns these options with one more declared cluster property, or another value of one. */
  public NodeOptions withClusterProperty(String name, String value) {
    TreeMap<String, String> more = new TreeMap<>(application.properties());
    more.put(name, DeclaredProperties.checked(name, value));
    return withApplication(new ApplicationVersion(application.name(), application.version(), more));
  }
}
