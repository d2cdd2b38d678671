package io.pacekeeper.jobs;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.ServiceJobs;
import io.pacekeeper.api.internal.ToolApi;
import java.util.List;

/**
 * Finds the {@link HaJob} methods of an annotated service, so that a node adds those jobs together
 * with the service.
 */
@ToolApi
public final class AnnotatedServiceJobs implements ServiceJobs {
  /** Called by {@link java.util.ServiceLoader}. */
  public AnnotatedServiceJobs() {}

  @Override
  public List<Resource> of(Object service) {
    return JobMethod.resourcesOf(service);
  }
}
