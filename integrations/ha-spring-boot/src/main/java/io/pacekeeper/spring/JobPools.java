package io.pacekeeper.spring;

import io.pacekeeper.api.internal.RunLimits;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds how many transactional runs fit into each pool of connections beside the application. */
final class JobPools {
  private static final Logger LOG = LoggerFactory.getLogger(JobPools.class);
  private static final int LEFT_FREE = 2;

  /** Older versions of Hikari show their default only once they have started. */
  private static final int HIKARI_DEFAULT = 10;

  private final IdentityHashMap<Object, RunLimits.Pool> bySource = new IdentityHashMap<>();
  private final Map<String, RunLimits.Pool> byJob = new ConcurrentHashMap<>();

  /** Notes the data source of a job's transactions. One without a known size sets no limit. */
  synchronized void add(String job, Object source) {
    Object pool = DataSourceWrappers.pool(source);
    number(pool, "maximumPoolSize")
        .map(size -> size < 1 ? HIKARI_DEFAULT : size)
        .or(() -> number(pool, "maxActive", "maxTotal", "maxPoolSize"))
        .filter(size -> size > 0)
        .ifPresent(size -> byJob.put(job, bySource.computeIfAbsent(pool, key -> limit(job, size))));
  }

  private static Optional<Integer> number(Object pool, String... names) {
    return DataSourceLogin.read(pool, names)
        .filter(Integer.class::isInstance)
        .map(Integer.class::cast);
  }

  private static RunLimits.Pool limit(String firstJob, int size) {
    int runs = Math.max(1, size - LEFT_FREE);
    LOG.info(
        "At most {} transactional jobs such as {} run at once, because their pool has {} connections: to change that, set pacekeeper.job-threads",
        runs,
        firstJob,
        size);
    return new RunLimits.Pool(firstJob, runs);
  }

  /** Returns a view of the pools, by the ids of their jobs. */
  Map<String, RunLimits.Pool> byJob() {
    return Collections.unmodifiableMap(byJob);
  }
}
