package io.pacekeeper.api.internal;

import io.pacekeeper.api.Resource;
import java.util.List;

/**
 * Finds the {@code @HaJob} methods of a service. The node loads the implementation with {@link
 * java.util.ServiceLoader}, because the module {@code ha-jobs} is optional.
 */
public interface ServiceJobs {
  /** Returns a job for each method of the service with {@code @HaJob}. */
  List<Resource> of(Object service);
}
