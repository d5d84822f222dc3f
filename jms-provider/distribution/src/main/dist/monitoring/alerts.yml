# Prometheus alert rules. Use one scrape job per cluster, with "corduroy" in its name.
groups:
  - name: corduroy
    rules:
      - alert: CorduroyNodeDown
        expr: up{job=~".*corduroy.*"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} cannot be scraped.'
          description: 'Check the process and its log.'
      # The severity comes from the metric. The kinds that are left out have rules of their own.
      - alert: CorduroyNodeProblem
        expr: max by (job, node_id, kind, severity) (corduroy_problem_active{kind!~"partition-offline|out-of-sync|disk-low|certificate-expiring"})
        for: 1m
        annotations:
          summary: 'Node {{ $labels.node_id }} has the problem {{ $labels.kind }}.'
          description: 'The console and "corduroy cluster problems" give the details and the remedy.'
      - alert: CorduroyPartitionsOffline
        expr: max by (job) (corduroy_node_offline_partitions) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} partitions have no leader.'
          description: 'Run "corduroy cluster partitions" and start the missing nodes.'
      - alert: CorduroyPartitionsUnderReplicated
        expr: max by (job) (corduroy_node_under_replicated_partitions) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} partitions have a replica that is not in sync.'
          description: 'Run "corduroy cluster partitions". Do not stop another node.'
      - alert: CorduroyPartitionsDependOnOneZone
        expr: max by (job) (corduroy_node_zone_risk_partitions) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} partitions would not survive the loss of a zone.'
          description: 'Run "corduroy cluster status". Start missing nodes, then run "corduroy cluster rebalance".'
      - alert: CorduroyMirrorBehind
        expr: corduroy_mirror_cut_age_ms / 1000 > 30
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The last recovery point of the mirror {{ $labels.instance }} is {{ $value | printf "%.0f" }} s old. A disaster would lose that much.'
          description: 'Run "corduroy mirror status" there.'
      - alert: CorduroyPartitionFailed
        expr: corduroy_partition_failed == 1
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: 'Partition {{ $labels.partition }} has stopped on {{ $labels.instance }}.'
          description: 'Check the log and the disk, then restart the node.'
      - alert: CorduroyNodeStalled
        expr: changes(corduroy_node_uptime_ms[3m]) == 0 and corduroy_node_uptime_ms
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} responds, but its metrics do not advance.'
          description: 'An event loop is blocked. Take a thread dump and check the disk.'
      - alert: CorduroyDiskLow
        expr: (corduroy_node_disk_free_bytes >= 0) < 2 * 1024 ^ 3
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} has less than 2 GiB of free disk space.'
          description: 'Free space or consume the backlog. A full disk rejects sends.'
      - alert: CorduroySlowFsync
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(corduroy_partition_fsync_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The 99th percentile of fsync latency on {{ $labels.instance }} exceeds 250 ms.'
          description: 'Check the load and health of the disk.'
      - alert: CorduroyHeapHigh
        expr: sum by (job, instance) (jvm_memory_used_bytes{area="heap"}) / sum by (job, instance) (jvm_memory_max_bytes{area="heap"} > 0) > 0.9 and on (job, instance) corduroy_node_uptime_ms
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} uses more than 90% of its heap.'
          description: 'Raise the maximum heap size.'
      - alert: CorduroyQueueNotMoving
        expr: max by (job, name) (corduroy_destination_oldest_message_age_ms{kind="queue", name!~"(DLQ|ActiveMQ[.]DLQ|EXP[.]|ExpiryQueue).*"} unless corduroy_destination_paused == 1) > 900000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The oldest message in {{ $labels.name }} is more than 15 minutes old.'
          description: 'Run "corduroy queue diagnose".'
      - alert: CorduroySubscriptionAbandoned
        expr: corduroy_subscription_messages > 10000 and corduroy_subscription_consumers == 0 and on (job, instance, partition) corduroy_partition_leader == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'Subscription {{ $labels.name }} has {{ $value }} messages and no consumer.'
          description: 'Start its consumer or delete the subscription.'
      - alert: CorduroyKafkaTransactionOpen
        expr: max by (job, partition) (corduroy_partition_kafka_transaction_oldest_age_ms) > 900000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'A Kafka transaction has delayed the consumers of its streams for more than 15 minutes.'
          description: 'Run "corduroy transaction list".'
      - alert: CorduroyDeadLetters
        expr: sum by (job) (increase(corduroy_partition_dead_lettered_total[10m])) > 0
        for: 0s
        labels:
          severity: warning
        annotations:
          summary: 'Messages were dead-lettered in the last 10 minutes.'
          description: 'Run "corduroy message retry DLQ --dry-run" to see their queues.'
      - alert: CorduroyCertificateExpiring
        expr: (corduroy_certificate_expiry_timestamp_seconds - time()) / 86400 < 14
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The {{ $labels.listener }} certificate of {{ $labels.instance }} expires in {{ $value | printf "%.0f" }} days.'
          description: 'Replace its files; no restart is needed. If you have, look for "cannot reload" in the log.'
