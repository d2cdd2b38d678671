# Unit tests of the alerts: promtool test rules alerts-test.yml
rule_files:
  - alerts.yml
evaluation_interval: 15s
tests:
  - name: a cluster at rest raises no alert
    interval: 15s
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x80'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node2", resource="ledger", role="started"}', values: '0x80'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x80'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node2", resource="ledger", role="started"}', values: '1x80'}
      - {series: 'pacekeeper_lease_remaining_seconds{cluster="shop", node="node1"}', values: '18x80'}
      - {series: 'pacekeeper_lease_length_seconds{cluster="shop", node="node1"}', values: '20x80'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node1", state="online"}', values: '1x80'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node1", state="lost"}', values: '0x80'}
      # A node that joins has no lease yet.
      - {series: 'pacekeeper_lease_remaining_seconds{cluster="shop", node="node3"}', values: '0x80'}
      - {series: 'pacekeeper_lease_length_seconds{cluster="shop", node="node3"}', values: '20x80'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node3", state="joining"}', values: '1x80'}
      - {series: 'pacekeeper_node_dc{cluster="shop", node="node1"}', values: '1x80'}
      - {series: 'pacekeeper_node_dc{cluster="shop", node="node2"}', values: '0x80'}
      - {series: 'pacekeeper_resource_blocked{cluster="shop", node="node1", resource="ledger"}', values: '0x80'}
      - {series: 'pacekeeper_operation_seconds_count{cluster="shop", node="node1", resource="ledger", operation="start", outcome="success"}', values: '1x80'}
    alert_rule_test:
      - {eval_time: 10m, alertname: PacekeeperNotExactlyOneActive, exp_alerts: []}
      - {eval_time: 10m, alertname: PacekeeperLeaseRunningOut, exp_alerts: []}
      - {eval_time: 10m, alertname: PacekeeperResourceBlocked, exp_alerts: []}
      - {eval_time: 10m, alertname: PacekeeperNoDc, exp_alerts: []}
      - {eval_time: 10m, alertname: PacekeeperRestarts, exp_alerts: []}

  - name: promises are reported after an election would be over
    interval: 15s
    input_series:
      - {series: 'pacekeeper_promises_remaining_seconds{cluster="shop", node="node1"}', values: '900-15x8'}
      - {series: 'pacekeeper_promises_remaining_seconds{cluster="shop", node="node2"}', values: '0 0 0 890 875 0'}
    alert_rule_test:
      - eval_time: 1m
        alertname: PacekeeperRunsOnPromises
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop, node: node1}
            exp_annotations:
              summary: node1 of shop stops its resources in 14m 0s at the latest
              description: It cannot renew its lease, so nothing starts or is recovered there. Bring the store back, and restart no node until then.

  - name: a node needs a witness unless it is alone
    interval: 15s
    input_series:
      - {series: 'pacekeeper_peers_witnesses{cluster="shop", node="node1"}', values: '0x30'}
      - {series: 'pacekeeper_node_members{cluster="shop", node="node1"}', values: '3x30'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node1", state="online"}', values: '1x30'}
      - {series: 'pacekeeper_peers_witnesses{cluster="shop", node="node2"}', values: '1x30'}
      - {series: 'pacekeeper_node_members{cluster="shop", node="node2"}', values: '3x30'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node2", state="online"}', values: '1x30'}
      - {series: 'pacekeeper_peers_witnesses{cluster="solo", node="node1"}', values: '0x30'}
      - {series: 'pacekeeper_node_members{cluster="solo", node="node1"}', values: '1x30'}
      - {series: 'pacekeeper_node_state{cluster="solo", node="node1", state="online"}', values: '1x30'}
    alert_rule_test:
      - eval_time: 6m
        alertname: PacekeeperNoWitness
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop, node: node1}
            exp_annotations:
              summary: An outage of the store would stop node1 of shop
              description: It has no witness. pk status says which peers it does not reach.

  - name: a single node is reported, but not during a restart of the other one
    interval: 1m
    input_series:
      - {series: 'pacekeeper_node_members{cluster="shop", node="node2"}', values: '2 1x10'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node2", state="online"}', values: '1x11'}
      # This JVM runs on after its node has left.
      - {series: 'pacekeeper_node_members{cluster="shop", node="node1"}', values: '2x11'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node1", state="online"}', values: '1 0x10'}
      - {series: 'pacekeeper_node_members{cluster="deployed", node="node1"}', values: '2 2 2 2 1 1 1 1 2 2'}
      - {series: 'pacekeeper_node_state{cluster="deployed", node="node1", state="online"}', values: '1x11'}
    alert_rule_test:
      - eval_time: 7m
        alertname: PacekeeperSingleNode
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop}
            exp_annotations:
              summary: shop has only one node
              description: Nothing takes over if it fails. Start a second node. pk history shows which nodes have left.

  - name: how many instances a clone has is left open
    interval: 15s
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="web", role="started"}', values: '1x8'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node2", resource="web", role="started"}', values: '1x8'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="web", role="started"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    alert_rule_test:
      - {eval_time: 2m, alertname: PacekeeperNotExactlyOneActive, exp_alerts: []}

  - name: a failover that takes 30 s raises no alert
    interval: 15s
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x8 stale'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node2", resource="ledger", role="started"}', values: '0x10 1x30'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node2", resource="ledger", role="started"}', values: '1x40'}
    alert_rule_test:
      - {eval_time: 2m30s, alertname: PacekeeperNotExactlyOneActive, exp_alerts: []}
      - {eval_time: 3m30s, alertname: PacekeeperNotExactlyOneActive, exp_alerts: []}

  - name: none is active, two are promoted, and one that is disabled runs
    interval: 15s
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="ledger", role="started"}', values: '0x40'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x40'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="db", role="promoted"}', values: '1x40'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node2", resource="db", role="promoted"}', values: '1x40'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node3", resource="db", role="unpromoted"}', values: '1x40'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="db", role="promoted"}', values: '1x40'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="old", role="started"}', values: '1x40'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="old", role="started"}', values: '0x40'}
    alert_rule_test:
      - eval_time: 2m
        alertname: PacekeeperNotExactlyOneActive
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop, resource: ledger, role: started}
            exp_annotations:
              summary: ledger has 0 started instances in shop
              description: The cluster wants another number. pk resource explain ledger says why.
          - exp_labels: {severity: critical, cluster: shop, resource: db, role: promoted}
            exp_annotations:
              summary: db has 2 promoted instances in shop
              description: The cluster wants another number. pk resource explain db says why.
          - exp_labels: {severity: critical, cluster: shop, resource: old, role: started}
            exp_annotations:
              summary: old has 1 started instances in shop
              description: The cluster wants another number. pk resource explain old says why.

  - name: a node joins in the middle of a scrape
    interval: 15s
    input_series:
      - {series: 'pacekeeper_lease_remaining_seconds{cluster="shop", node="node1"}', values: '0 18'}
      - {series: 'pacekeeper_lease_length_seconds{cluster="shop", node="node1"}', values: '20 20'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node1", state="online"}', values: '1 1'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node1", state="lost"}', values: '0 0'}
    alert_rule_test:
      - {eval_time: 0s, alertname: PacekeeperLeaseRunningOut, exp_alerts: []}

  - name: a node is cut off, and what it cannot stop is blocked
    interval: 15s
    input_series:
      - {series: 'pacekeeper_lease_remaining_seconds{cluster="shop", node="node1"}', values: '18 8 0'}
      - {series: 'pacekeeper_lease_length_seconds{cluster="shop", node="node1"}', values: '20 20 20'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node1", state="online"}', values: '1 1 0'}
      - {series: 'pacekeeper_node_state{cluster="shop", node="node1", state="lost"}', values: '0 0 1'}
      - {series: 'pacekeeper_resource_blocked{cluster="shop", node="node1", resource="ledger"}', values: '0 0 1'}
    alert_rule_test:
      - {eval_time: 0s, alertname: PacekeeperLeaseRunningOut, exp_alerts: []}
      - eval_time: 15s
        alertname: PacekeeperLeaseRunningOut
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop, node: node1}
            exp_annotations:
              summary: node1 of shop has 8s left of its lease
              description: It cannot reach the store, or its JVM pauses. It stops its resources before the lease ends.
      - eval_time: 30s
        alertname: PacekeeperLeaseRunningOut
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop, node: node1}
            exp_annotations:
              summary: node1 of shop has 0s left of its lease
              description: It cannot reach the store, or its JVM pauses. It stops its resources before the lease ends.
      - eval_time: 30s
        alertname: PacekeeperResourceBlocked
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop, node: node1, resource: ledger}
            exp_annotations:
              summary: ledger is blocked on node1 of shop
              description: Its stop has failed, so nobody knows whether it is active. Make sure that it is not, and run pk resource cleanup ledger.

  - name: no node is DC, and a service restarts every 20 s
    interval: 20s
    input_series:
      - {series: 'pacekeeper_node_dc{cluster="shop", node="node1"}', values: '1 0x60'}
      - {series: 'pacekeeper_node_dc{cluster="shop", node="node2"}', values: '0x60'}
      - {series: 'pacekeeper_operation_seconds_count{cluster="shop", node="node1", resource="ledger", operation="start", outcome="success"}', values: '0+1x60'}
      - {series: 'pacekeeper_operation_seconds_count{cluster="shop", node="node1", resource="mail", operation="start", outcome="success"}', values: '1x60'}
    alert_rule_test:
      - {eval_time: 1m, alertname: PacekeeperNoDc, exp_alerts: []}
      - eval_time: 2m
        alertname: PacekeeperNoDc
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop}
            exp_annotations:
              summary: shop has no DC
              description: Nothing is moved or restarted. Is there a node that can reach the store?
      - eval_time: 12m
        alertname: PacekeeperRestarts
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop, resource: ledger}
            exp_annotations:
              summary: ledger of shop starts 3 times a minute
              description: pk history tells what failed.

  - name: a rollout moves shards for ten minutes, while one instance of a clone keeps failing and all of another restart
    interval: 20s
    input_series:
      - {series: 'pacekeeper_operation_seconds_count{cluster="shop", node="node1", resource="shard", operation="start", outcome="success"}', values: '0+4x30'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="shard", role="started"}', values: '32x30'}
      - {series: 'pacekeeper_resource_failures_total{cluster="shop", node="node1", resource="shard"}', values: '0x10 1x19'}
      - {series: 'pacekeeper_operation_seconds_count{cluster="shop", node="node1", resource="queue", operation="start", outcome="success"}', values: '0+1x30'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="queue", role="started"}', values: '32x30'}
      - {series: 'pacekeeper_resource_failures_total{cluster="shop", node="node1", resource="queue"}', values: '0+1x30'}
      - {series: 'pacekeeper_operation_seconds_count{cluster="shop", node="node1", resource="web", operation="start", outcome="success"}', values: '0+2x30'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="web", role="started"}', values: '3x30'}
    alert_rule_test:
      - eval_time: 9m
        alertname: PacekeeperRestarts
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop, resource: queue}
            exp_annotations:
              summary: queue of shop starts 3 times a minute
              description: pk history tells what failed.
          - exp_labels: {severity: warning, cluster: shop, resource: web}
            exp_annotations:
              summary: web of shop starts 6 times a minute
              description: pk history tells what failed.

  - name: the DC and the active instance are on a node that is not scraped
    interval: 15s
    input_series:
      - {series: 'pacekeeper_node_dc{cluster="shop", node="node1"}', values: '0x40'}
      - {series: 'pacekeeper_node_dc_known{cluster="shop", node="node1"}', values: '1x20 0x20'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="ledger", role="started"}', values: '0x40'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x40'}
      - {series: 'pacekeeper_resource_missing{cluster="shop", node="node1", resource="ledger", role="started"}', values: '0x20 1x20'}
    alert_rule_test:
      - {eval_time: 4m, alertname: PacekeeperNoDc, exp_alerts: []}
      - {eval_time: 4m, alertname: PacekeeperNotExactlyOneActive, exp_alerts: []}
      - eval_time: 8m
        alertname: PacekeeperNoDc
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop}
            exp_annotations:
              summary: shop has no DC
              description: Nothing is moved or restarted. Is there a node that can reach the store?
      - eval_time: 8m
        alertname: PacekeeperNotExactlyOneActive
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop, resource: ledger, role: started}
            exp_annotations:
              summary: ledger has 0 started instances in shop
              description: The cluster wants another number. pk resource explain ledger says why.

  - name: the cluster has failed, and one node does not know its health
    interval: 2m
    input_series:
      - {series: 'pacekeeper_cluster_health{cluster="shop", node="node1", health="failed"}', values: '0 1 1 1 1 0'}
      - {series: 'pacekeeper_cluster_health{cluster="shop", node="node1", health="healthy"}', values: '1 0 0 0 0 1'}
      - {series: 'pacekeeper_cluster_health{cluster="shop", node="node2", health="failed"}', values: 'NaN NaN NaN NaN NaN NaN'}
      - {series: 'pacekeeper_cluster_health{cluster="shop", node="node2", health="healthy"}', values: 'NaN NaN NaN NaN NaN NaN'}
    alert_rule_test:
      - {eval_time: 1m, alertname: PacekeeperClusterFailed, exp_alerts: []}
      - eval_time: 4m
        alertname: PacekeeperClusterFailed
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop}
            exp_annotations:
              summary: Something that should run in shop does not
              description: pk status names it, and the remedy.
      - {eval_time: 4m, alertname: PacekeeperClusterNotHealthy, exp_alerts: []}
      - eval_time: 8m
        alertname: PacekeeperClusterNotHealthy
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop}
            exp_annotations:
              summary: shop is not healthy
              description: pk status says why.
      - {eval_time: 10m, alertname: PacekeeperClusterFailed, exp_alerts: []}
      - {eval_time: 10m, alertname: PacekeeperClusterNotHealthy, exp_alerts: []}

  - name: one cluster has failed, beside one in another namespace and one with the same target labels
    interval: 1m
    input_series:
      - {series: 'pacekeeper_resource_active{namespace="prod", cluster="eu1", exported_cluster="shop", resource="ledger", role="started"}', values: '0x10'}
      - {series: 'pacekeeper_resource_wanted{namespace="prod", cluster="eu1", exported_cluster="shop", resource="ledger", role="started"}', values: '1x10'}
      - {series: 'pacekeeper_resource_missing{namespace="prod", cluster="eu1", exported_cluster="shop", resource="ledger", role="started"}', values: '1x10'}
      - {series: 'pacekeeper_node_dc_known{namespace="prod", cluster="eu1", exported_cluster="shop"}', values: '0x10'}
      - {series: 'pacekeeper_cluster_health{namespace="prod", cluster="eu1", exported_cluster="shop", health="healthy"}', values: '0x10'}
      - {series: 'pacekeeper_cluster_health{namespace="prod", cluster="eu1", exported_cluster="shop", health="failed"}', values: '1x10'}
      - {series: 'pacekeeper_resource_active{namespace="staging", cluster="eu1", exported_cluster="shop", resource="ledger", role="started"}', values: '1x10'}
      - {series: 'pacekeeper_resource_wanted{namespace="staging", cluster="eu1", exported_cluster="shop", resource="ledger", role="started"}', values: '1x10'}
      - {series: 'pacekeeper_resource_missing{namespace="staging", cluster="eu1", exported_cluster="shop", resource="ledger", role="started"}', values: '0x10'}
      - {series: 'pacekeeper_node_dc_known{namespace="staging", cluster="eu1", exported_cluster="shop"}', values: '1x10'}
      - {series: 'pacekeeper_cluster_health{namespace="staging", cluster="eu1", exported_cluster="shop", health="healthy"}', values: '1x10'}
      - {series: 'pacekeeper_cluster_health{namespace="staging", cluster="eu1", exported_cluster="shop", health="failed"}', values: '0x10'}
      - {series: 'pacekeeper_resource_active{namespace="prod", cluster="eu1", exported_cluster="mail", resource="ledger", role="started"}', values: '1x10'}
      - {series: 'pacekeeper_resource_wanted{namespace="prod", cluster="eu1", exported_cluster="mail", resource="ledger", role="started"}', values: '1x10'}
      - {series: 'pacekeeper_resource_missing{namespace="prod", cluster="eu1", exported_cluster="mail", resource="ledger", role="started"}', values: '0x10'}
      - {series: 'pacekeeper_node_dc_known{namespace="prod", cluster="eu1", exported_cluster="mail"}', values: '1x10'}
      - {series: 'pacekeeper_cluster_health{namespace="prod", cluster="eu1", exported_cluster="mail", health="healthy"}', values: '1x10'}
      - {series: 'pacekeeper_cluster_health{namespace="prod", cluster="eu1", exported_cluster="mail", health="failed"}', values: '0x10'}
    promql_expr_test:
      - expr: count by (namespace, exported_cluster) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: [{labels: '{namespace="prod", exported_cluster="shop"}', value: 4}]

  - name: a service that keeps failing is missing, although each scrape finds it active
    interval: 1m
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x9'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x9'}
      - {series: 'pacekeeper_resource_missing{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x4 0x4'}
      - {series: 'pacekeeper_resource_missing{cluster="shop", node="node2", resource="ledger", role="started"}', values: '1x9'}
    alert_rule_test:
      - eval_time: 3m
        alertname: PacekeeperNotExactlyOneActive
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop, resource: ledger, role: started}
            exp_annotations:
              summary: ledger has 0 started instances in shop
              description: The cluster wants another number. pk resource explain ledger says why.
      - {eval_time: 8m, alertname: PacekeeperNotExactlyOneActive, exp_alerts: []}

  - name: a service that has failed for a few seconds raises no alert in the minute after its recovery
    interval: 15s
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x3 0 1x8'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", resource="ledger", role="started"}', values: '1x13'}
      - {series: 'pacekeeper_resource_missing{cluster="shop", node="node1", resource="ledger", role="started"}', values: '0x3 1x4 0x4'}
    alert_rule_test:
      - {eval_time: 2m, alertname: PacekeeperNotExactlyOneActive, exp_alerts: []}

  - name: a node that is scraped twice counts once
    interval: 1m
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", instance="shop-1:8080", service="shop", resource="ledger", role="started"}', values: '1x12'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", instance="shop-1:8080", service="shop", resource="ledger", role="started"}', values: '1x12'}
      - {series: 'pacekeeper_resource_starts_total{cluster="shop", node="node1", instance="shop-1:8080", service="shop", resource="ledger"}', values: '0+0.7x12'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="node1", instance="shop-1:8080", service="ledger", resource="ledger", role="started"}', values: '1x12'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="node1", instance="shop-1:8080", service="ledger", resource="ledger", role="started"}', values: '1x12'}
      - {series: 'pacekeeper_resource_starts_total{cluster="shop", node="node1", instance="shop-1:8080", service="ledger", resource="ledger"}', values: '0+0.7x12'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []

  - name: two JVMs of one node name count twice
    interval: 1m
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="local", instance="shop-1:8080", resource="ledger", role="started"}', values: '1x12'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="local", instance="shop-1:8080", resource="ledger", role="started"}', values: '1x12'}
      - {series: 'pacekeeper_resource_starts_total{cluster="shop", node="local", instance="shop-1:8080", resource="ledger"}', values: '0+0.7x12'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="local", instance="shop-2:8080", resource="ledger", role="started"}', values: '1x12'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="local", instance="shop-2:8080", resource="ledger", role="started"}', values: '1x12'}
      - {series: 'pacekeeper_resource_starts_total{cluster="shop", node="local", instance="shop-2:8080", resource="ledger"}', values: '0+0.7x12'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="PacekeeperNotExactlyOneActive"}', value: 1}
          - {labels: '{alertname="PacekeeperRestarts"}', value: 1}

  - name: two nodes on one host of Kubernetes count twice
    interval: 1m
    input_series:
      - {series: 'pacekeeper_resource_active{cluster="shop", node="host1", exported_node="node1", resource="ledger", role="started"}', values: '1x3'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="host1", exported_node="node1", resource="ledger", role="started"}', values: '1x3'}
      - {series: 'pacekeeper_resource_active{cluster="shop", node="host1", exported_node="node2", resource="ledger", role="started"}', values: '1x3'}
      - {series: 'pacekeeper_resource_wanted{cluster="shop", node="host1", exported_node="node2", resource="ledger", role="started"}', values: '1x3'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="PacekeeperNotExactlyOneActive"}', value: 1}]

  - name: a service crashes each JVM 30 s after its start
    interval: 15s
    input_series:
      - {series: 'pacekeeper_resource_starts_total{cluster="shop", node="node1", resource="ledger"}', values: '_x2 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale'}
      - {series: 'pacekeeper_resource_starts_total{cluster="shop", node="node2", resource="ledger"}', values: '_x4 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale'}
      - {series: 'pacekeeper_resource_starts_total{cluster="shop", node="node3", resource="ledger"}', values: '_x6 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale 0 0 0 1 1 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{alertname="PacekeeperRestarts"}', value: 1}]

  - name: one job hangs, and another has failed
    interval: 15s
    input_series:
      - {series: 'pacekeeper_job_overdue_seconds{cluster="shop", node="node1", resource="report"}', values: '0+15x80'}
      - {series: 'pacekeeper_job_overdue_seconds{cluster="shop", node="node1", resource="mail"}', values: '0x80'}
      - {series: 'pacekeeper_job_failures{cluster="shop", node="node1", resource="report"}', values: '0x80'}
      - {series: 'pacekeeper_job_failures{cluster="shop", node="node1", resource="mail"}', values: '1x80'}
    alert_rule_test:
      - {eval_time: 5m, alertname: PacekeeperJobOverdue, exp_alerts: []}
      - {eval_time: 14m, alertname: PacekeeperJobFailed, exp_alerts: []}
      - eval_time: 7m
        alertname: PacekeeperJobOverdue
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop, resource: report}
            exp_annotations:
              summary: report of shop is overdue
              description: pk job list shows whether an earlier run still goes on.
      - eval_time: 16m
        alertname: PacekeeperJobFailed
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop, resource: mail}
            exp_annotations:
              summary: The last run of mail in shop has not succeeded
              description: pk job history mail says why. Without exactlyOnce, the earlier attempt may have done some or all of the work, so check that first. If the due time is open, pk job run mail --due TIME runs it again.

  - name: a due time stays open, and the next run of another job closes its own
    interval: 15s
    input_series:
      - {series: 'pacekeeper_job_open{cluster="shop", node="node1", resource="billing"}', values: '1x80'}
      - {series: 'pacekeeper_job_open{cluster="shop", node="node1", resource="mail"}', values: '0x15 1x27 0x36'}
    alert_rule_test:
      - {eval_time: 9m, alertname: PacekeeperJobOpen, exp_alerts: []}
      - eval_time: 10m30s
        alertname: PacekeeperJobOpen
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop, resource: billing}
            exp_annotations:
              summary: billing of shop has open due times
              description: pk job history billing shows them. Without exactlyOnce, an earlier attempt may have done some or all of the work, so check that first. A job with another id may have done missed ones. If none of them is withheld or in the future, pk job run billing --open runs them.
