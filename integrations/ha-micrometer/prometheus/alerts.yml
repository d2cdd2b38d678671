# Alerts for Prometheus. docs/monitoring.md says what to do about each.
groups:
  - name: pacekeeper
    rules:
      - alert: PacekeeperNotExactlyOneActive
        # Too few count only if a node misses them, because they may run on nodes that are not scraped.
        expr: |
          (
            sum by (cluster, resource, role) (pacekeeper_resource_active)
              > max by (cluster, resource, role) (pacekeeper_resource_wanted >= 0)
          ) or (
            sum by (cluster, resource, role) (pacekeeper_resource_active)
              < max by (cluster, resource, role) (pacekeeper_resource_wanted >= 0)
            unless on (cluster, resource, role) pacekeeper_resource_missing == 0
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.resource }} has {{ $value }} {{ $labels.role }} instances in {{ $labels.cluster }}'
          description: The cluster wants another number. pk resource explain {{ $labels.resource }} says why.

      - alert: PacekeeperClusterFailed
        expr: min by (cluster) (pacekeeper_cluster_health{health="failed"} >= 0) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Something that should run in {{ $labels.cluster }} does not'
          description: pk status names it, and the remedy.

      - alert: PacekeeperClusterNotHealthy
        expr: max by (cluster) (pacekeeper_cluster_health{health="healthy"} >= 0) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }} is not healthy'
          description: pk status says why.

      # A member without any lease left is lost. A scrape that shows it as online has read its meters
      # before and after it joined or left.
      - alert: PacekeeperLeaseRunningOut
        expr: |
          pacekeeper_lease_remaining_seconds < 0.5 * pacekeeper_lease_length_seconds
            and on (cluster, node)
          (
            pacekeeper_node_state{state="lost"} == 1
              or
            pacekeeper_node_state{state=~"online|leaving"} == 1
              and on (cluster, node)
            pacekeeper_lease_remaining_seconds > 0
          )
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} of {{ $labels.cluster }} has {{ $value | humanizeDuration }} left of its lease'
          description: It cannot reach ZooKeeper, or its JVM pauses. It stops its resources before the lease ends.

      - alert: PacekeeperResourceBlocked
        expr: pacekeeper_resource_blocked == 1
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.resource }} is blocked on {{ $labels.node }} of {{ $labels.cluster }}'
          description: >-
            Its stop has failed, so nobody knows whether it is active. Make sure that it is not, and run
            pk resource cleanup {{ $labels.resource }}.

      - alert: PacekeeperNoDc
        # The DC itself may not be scraped. Nodes of version 0.2.0 have only the second meter.
        expr: max by (cluster) (pacekeeper_node_dc_known or pacekeeper_node_dc) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }} has no DC'
          description: Nothing is moved or restarted. Is there a node that can reach ZooKeeper?

      - alert: PacekeeperRestarts
        # A deployment starts each instance of a clone. So its starts count per instance, unless it keeps failing.
        expr: |
          60 * sum by (cluster, resource) (
            rate(pacekeeper_operation_seconds_count{operation="start", outcome="success"}[5m])
          ) > 1
          unless on (cluster, resource) (
            60 * sum by (cluster, resource) (
              rate(pacekeeper_operation_seconds_count{operation="start", outcome="success"}[5m])
            ) <= max by (cluster, resource) (pacekeeper_resource_wanted >= 0)
            unless on (cluster, resource) rate(pacekeeper_resource_failures_total[2m]) > 0
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.resource }} of {{ $labels.cluster }} starts {{ $value | humanize }} times a minute'
          description: pk history tells what failed.
