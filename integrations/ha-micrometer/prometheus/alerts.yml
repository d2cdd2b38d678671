# Alerts for Prometheus. docs/monitoring.md lists them, and says how to set Prometheus up.
# If a target has a label cluster or node, Prometheus renames ours to exported_cluster or exported_node.
# A JVM may be scraped twice, and two may have one node name. So each sum takes one value for each node and instance.
groups:
  - name: pacekeeper
    rules:
      - alert: PacekeeperNotExactlyOneActive
        # Too few count only if a node misses them, because they may run on nodes that are not scraped.
        # The last term finds an instance that keeps failing: it is active between its restarts, but all nodes miss it.
        # The nodes miss a recovered instance for one more minute, so that term waits a minute longer.
        expr: |
          (
            sum by (namespace, cluster, exported_cluster, resource, role) (
              max by (namespace, cluster, exported_cluster, resource, role, node, exported_node, instance) (pacekeeper_resource_active)
            ) > max by (namespace, cluster, exported_cluster, resource, role) (pacekeeper_resource_wanted >= 0)
          ) or (
            sum by (namespace, cluster, exported_cluster, resource, role) (
              max by (namespace, cluster, exported_cluster, resource, role, node, exported_node, instance) (pacekeeper_resource_active)
            ) < max by (namespace, cluster, exported_cluster, resource, role) (pacekeeper_resource_wanted >= 0)
            unless on (namespace, cluster, exported_cluster, resource, role) pacekeeper_resource_missing == 0
          ) or (
            max by (namespace, cluster, exported_cluster, resource, role) (pacekeeper_resource_wanted >= 0)
              - (min by (namespace, cluster, exported_cluster, resource, role) (pacekeeper_resource_missing >= 0) > 0)
            and on (namespace, cluster, exported_cluster, resource, role) pacekeeper_resource_missing offset 1m > 0
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.resource }} has {{ $value }} {{ $labels.role }} instances in {{ or $labels.exported_cluster $labels.cluster }}'
          description: The cluster wants another number. pk resource explain {{ $labels.resource }} says why.

      - alert: PacekeeperClusterFailed
        expr: min by (namespace, cluster, exported_cluster) (pacekeeper_cluster_health{health="failed"} >= 0) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Something that should run in {{ or $labels.exported_cluster $labels.cluster }} does not'
          description: pk status names it, and the remedy.

      - alert: PacekeeperClusterNotHealthy
        expr: max by (namespace, cluster, exported_cluster) (pacekeeper_cluster_health{health="healthy"} >= 0) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ or $labels.exported_cluster $labels.cluster }} is not healthy'
          description: pk status says why.

      # The cluster forgets a node that has shut down, and is then healthy again. A node that is not online may count wrongly.
      - alert: PacekeeperSingleNode
        expr: |
          max by (namespace, cluster, exported_cluster) (
            pacekeeper_node_members and ignoring (state) pacekeeper_node_state{state="online"} == 1
          ) < 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ or $labels.exported_cluster $labels.cluster }} has only one node'
          description: Nothing takes over if it fails. Start a second node. pk history shows which nodes have left.

      # A member without any lease left is lost. A scrape that shows it as online has read its meters
      # before and after it joined or left.
      - alert: PacekeeperLeaseRunningOut
        expr: |
          pacekeeper_lease_remaining_seconds < 0.5 * pacekeeper_lease_length_seconds
            and ignoring (state)
          (
            pacekeeper_node_state{state="lost"} == 1
              or
            pacekeeper_node_state{state=~"online|leaving"} == 1
              and ignoring (state)
            pacekeeper_lease_remaining_seconds > 0
          )
        labels:
          severity: warning
        annotations:
          summary: '{{ or $labels.exported_node $labels.node }} of {{ or $labels.exported_cluster $labels.cluster }} has {{ $value | humanizeDuration }} left of its lease'
          description: It cannot reach the store, or its JVM pauses. It stops its resources before the lease ends.

      # A short outage of the store, such as an election in ZooKeeper, is over within 30 s.
      - alert: PacekeeperRunsOnPromises
        expr: pacekeeper_promises_remaining_seconds > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ or $labels.exported_node $labels.node }} of {{ or $labels.exported_cluster $labels.cluster }} stops its resources in {{ $value | humanizeDuration }} at the latest'
          description: It cannot renew its lease, so nothing starts or is recovered there. Bring the store back, and restart no node until then.

      - alert: PacekeeperNoWitness
        expr: |
          pacekeeper_peers_witnesses == 0
            and pacekeeper_node_members > 1
            and ignoring (state) pacekeeper_node_state{state="online"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'An outage of the store would stop {{ or $labels.exported_node $labels.node }} of {{ or $labels.exported_cluster $labels.cluster }}'
          description: It has no witness. pk status says which peers it does not reach.

      - alert: PacekeeperResourceBlocked
        expr: pacekeeper_resource_blocked == 1
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.resource }} is blocked on {{ or $labels.exported_node $labels.node }} of {{ or $labels.exported_cluster $labels.cluster }}'
          description: >-
            Its stop has failed, so nobody knows whether it is active. Make sure that it is not, and run
            pk resource cleanup {{ $labels.resource }}.

      - alert: PacekeeperNoDc
        # The DC itself may not be scraped. Nodes of version 0.2.0 have only the second meter.
        expr: max by (namespace, cluster, exported_cluster) (pacekeeper_node_dc_known or pacekeeper_node_dc) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ or $labels.exported_cluster $labels.cluster }} has no DC'
          description: Nothing is moved or restarted. Is there a node that can reach the store?

      - record: pacekeeper:starts_per_minute
        # Nodes up to version 0.3.0 have only the second meter, which misses the first start in each JVM.
        expr: |
          60 * sum by (namespace, cluster, exported_cluster, resource) (
            max by (namespace, cluster, exported_cluster, resource, node, exported_node, instance) (
              rate(pacekeeper_resource_starts_total[5m])
                or
              rate(pacekeeper_operation_seconds_count{operation="start", outcome="success"}[5m])
            )
          )

      - alert: PacekeeperRestarts
        # A deployment starts each instance of a clone. So its starts count per instance, unless it keeps failing.
        expr: |
          pacekeeper:starts_per_minute > 1
          unless (
            pacekeeper:starts_per_minute
              <= max by (namespace, cluster, exported_cluster, resource) (pacekeeper_resource_wanted >= 0)
            unless on (namespace, cluster, exported_cluster, resource) rate(pacekeeper_resource_failures_total[2m]) > 0
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.resource }} of {{ or $labels.exported_cluster $labels.cluster }} starts {{ $value | humanize }} times a minute'
          description: pk history tells what failed.

      # A job that is active nowhere raises PacekeeperNotExactlyOneActive instead.
      - alert: PacekeeperJobOverdue
        expr: max by (namespace, cluster, exported_cluster, resource) (pacekeeper_job_overdue_seconds > 300)
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.resource }} of {{ or $labels.exported_cluster $labels.cluster }} is overdue'
          description: pk job list shows whether an earlier run still goes on.

      - alert: PacekeeperJobFailed
        expr: max by (namespace, cluster, exported_cluster, resource) (pacekeeper_job_failures > 0)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'The last run of {{ $labels.resource }} in {{ or $labels.exported_cluster $labels.cluster }} has not succeeded'
          description: pk job history {{ $labels.resource }} says why. Without exactlyOnce, the earlier attempt may have done some or all of the work, so check that first. If the due time is open, pk job run {{ $labels.resource }} --due TIME runs it again.

      # The next run may close a due time. If that is due within five minutes, it has five more to end.
      - alert: PacekeeperJobOpen
        expr: max by (namespace, cluster, exported_cluster, resource) (pacekeeper_job_open > 0)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.resource }} of {{ or $labels.exported_cluster $labels.cluster }} has open due times'
          description: pk job history {{ $labels.resource }} shows them. Without exactlyOnce, an earlier attempt may have done some or all of the work, so check that first. A job with another id may have done missed ones. If none of them is withheld or in the future, pk job run {{ $labels.resource }} --open runs them.
