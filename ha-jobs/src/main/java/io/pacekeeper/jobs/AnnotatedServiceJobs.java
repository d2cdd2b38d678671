package io.pacekeeper.jobs;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.ServiceJobs;
import io.pacekeeper.api.internal.ToolApi;
import java.util.List;

/** Gives a node the jobs of a service, together with that service. */
@ToolApi
public final class AnnotatedServiceJobs implements ServiceJobs {
  /** For {@link java.util.ServiceLoader}. */
  public AnnotatedServiceJobs() {}

  @Override
  public List<Resource> of(Object service) {
    return JobMethod.resourcesOf(service);
  }
}
