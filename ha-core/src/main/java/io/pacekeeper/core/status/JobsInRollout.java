package io.pacekeeper.core.status;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The jobs that a release adds to the class of a service, or removes from it, while that service is
 * on no node that has the job. Such a job must not move its service, so it waits for the rollout.
 *
 * @param services the service of each such job
 */
record JobsInRollout(SortedMap<String, String> services) {
  static JobsInRollout of(Cib cib, DocumentSet documents, Map<String, List<Activity>> places) {
    Supplier<SetMultimap<String, String>> homes = Suppliers.memoize(() -> homes(cib, places));
    SortedMap<String, String> services = new TreeMap<>();
    for (ResourceDefinition job : cib.resources().values()) {
      String service = job.handling().service();
      if (service != null
          && job.targetRole() != TargetRole.STOPPED
          && places.getOrDefault(job.id(), List.of()).isEmpty()
          && homes.get().get(service).stream().noneMatch(node -> has(node, job.id(), documents))
          && releasesDiffer(job.id(), service, cib, documents)) {
        services.put(job.id(), service);
      }
    }
    return new JobsInRollout(services);
  }

  /** Returns the nodes on which each service could run its jobs. */
  private static SetMultimap<String, String> homes(Cib cib, Map<String, List<Activity>> places) {
    SetMultimap<String, String> homes = HashMultimap.create();
    places.forEach((name, all) -> {
      ResourceDefinition service = cib.resources().get(InstanceName.resource(name));
      for (Activity place : all) {
        if (service != null && (!service.isPromotable() || place.role() == Role.PROMOTED)) {
          homes.put(service.id(), place.node());
        }
      }
    });
    return homes;
  }

  private static boolean has(String node, String job, DocumentSet documents) {
    DeclaredDocument declared = documents.get(DocumentKey.declared(node), DeclaredDocument.class);
    return declared != null && declares(declared, job);
  }

  /** Returns whether one application has nodes with the job, and nodes with only its service. */
  private static boolean releasesDiffer(
      String job, String service, Cib cib, DocumentSet documents) {
    SetMultimap<String, Boolean> hasJob = HashMultimap.create();
    cib.nodes().keySet().stream()
        .map(node -> documents.get(DocumentKey.declared(node), DeclaredDocument.class))
        .filter(Objects::nonNull)
        .filter(declared -> declares(declared, service))
        .forEach(declared -> hasJob.put(declared.application(), declares(declared, job)));
    return hasJob.size() > hasJob.keySet().size();
  }

  private static boolean declares(DeclaredDocument declared, String id) {
    return declared.declarations().resources().containsKey(id);
  }

  void addTo(Warnings warnings) {
    services.forEach((job, service) ->
        warnings.add(
            Kind.ROLLOUT,
            null,
            "job %s does not run, because its service %s is on no node that has the job"
                .formatted(job, service),
            "finish the rollout"));
  }
}
