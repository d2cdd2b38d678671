package io.pacekeeper.api.internal;

import io.pacekeeper.api.Resource;
import java.util.List;

/**
 * Finds the jobs in the class of a service. It is a service provider, because jobs are optional.
 */
public interface ServiceJobs {
  /** Returns a job for each method of the service with {@code @HaJob}. */
  List<Resource> of(Object service);
}
