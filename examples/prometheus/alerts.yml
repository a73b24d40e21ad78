# Alerts for the metrics of @raft/observability, with the prefix raft_.
groups:
  - name: raft
    rules:
      - alert: RaftNoLeader
        expr: max by (cluster) (raft_is_leader) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#no-leader"
          summary: "Cluster {{ $labels.cluster }} has no leader: nothing can be written"
          next: "Run raft why on any node. Check that a majority of the voters are up and can reach each other"
      - alert: RaftFrequentElections
        expr: max by (cluster) (increase(raft_leader_changes_total[10m])) > 5
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#frequent-elections"
          summary: "Cluster {{ $labels.cluster }} changes its leader frequently"
          next: "Look at event_loop_delay_seconds, storage_sync_seconds and the network between the nodes"
      - alert: RaftQuorumAtRisk
        expr: >-
          max by (cluster) (raft_cluster_healthy_nodes)
          <= floor(max by (cluster) (raft_cluster_size) / 2) + 1
          and max by (cluster) (raft_cluster_size) > 2
        for: 1m
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#a-member-is-down-or-lags"
          summary: "Cluster {{ $labels.cluster }} stops when it loses one more node"
          next: "Restart the unreachable members, or replace them: raft member replace"
      - alert: RaftReplicationLag
        expr: raft_replication_lag_entries > 10000
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#a-member-is-down-or-lags"
          summary: "{{ $labels.peer }} is {{ $value }} entries behind its leader"
          next: "Is its disk or its network slower than the others'?"
      - alert: RaftSlowSync
        expr: histogram_quantile(0.99, sum by (le, cluster, node) (rate(raft_storage_sync_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#slow-disk"
          summary: "The disk of {{ $labels.node }} takes {{ $value }} s to make a write durable"
          next: "Check for other writers on that disk. Each write waits for the disks of a majority"
      - alert: RaftSnapshotFailing
        expr: increase(raft_snapshots_failed_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#snapshots-fail"
          summary: "{{ $labels.node }} cannot take snapshots: its log grows"
          next: "The node's log says why"
      - alert: RaftHighErrorRate
        expr: >-
          sum by (cluster) (rate(raft_proposals_rejected_total[5m]))
          > 0.05 * (sum by (cluster) (rate(raft_proposals_rejected_total[5m])) + max by (cluster) (rate(raft_operations_total[5m])))
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#writes-are-rejected"
          summary: "More than one write in twenty fails in cluster {{ $labels.cluster }}"
          next: "The label reason of raft_proposals_rejected_total says why"
      - alert: RaftMembersDiffer
        expr: max by (cluster) (raft_health_status{check="state-hashes"}) > 0
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#members-differ"
          summary: "Members of cluster {{ $labels.cluster }} have different states"
          next: "Pause any deploy. raft status names the members and the state machine"
      - alert: RaftDiskNearlyFull
        expr: raft_health_status{check="disk-space"} > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#disk-full"
          summary: "The disk of {{ $labels.node }} is nearly full"
          next: "Free some space: a full disk stops the node"
      - alert: RaftQuotaNearlyFull
        expr: max by (cluster) (raft_state_bytes / raft_quota_bytes) >= 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#the-map-is-full"
          summary: "The map of cluster {{ $labels.cluster }} takes {{ $value | humanizePercentage }} of its quota"
          next: "Delete keys, or give the members more heap. raft kv limits shows the size and the quota"
      # Writes are rejected before they exceed the quota, so a full map stays just below it.
      - alert: RaftQuotaFull
        expr: max by (cluster) (raft_state_bytes / raft_quota_bytes) >= 0.98
        for: 1m
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#the-map-is-full"
          summary: "The map of cluster {{ $labels.cluster }} is full: writes that grow it are rejected"
          next: "Delete keys, or give the members more heap. Reads and deletes go on"
      - alert: RaftCertificateExpiring
        expr: raft_health_status{check="certificates"} > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#tls-and-encryption"
          summary: "The certificate of {{ $labels.node }} expires soon"
          next: "raft certs renew; the node loads the new one without a restart"
      - alert: RaftSyncWritesOff
        expr: raft_sync_writes == 0
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#writes-are-not-synced"
          summary: "{{ $labels.node }} acknowledges writes that a power cut can lose"
          next: "Set storage.sync_writes to true"
  # Every member reports these. A member that is cut off has old figures, so gauges are taken from the leader.
  - name: raft-jobs
    rules:
      - alert: RaftQueueBacklog
        expr: max by (cluster, queue) (raft_queue_jobs{state="waiting"} and on (cluster, node) raft_is_leader == 1) > 10000
        for: 10m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Queue {{ $labels.queue }} has more than 10,000 waiting jobs"
          next: "Add workers, or raise the limits that raft queue show prints"
      - alert: RaftQueueStalled
        expr: max by (cluster, queue) (raft_queue_oldest_job_age_seconds and on (cluster, node) raft_is_leader == 1) > 600
        for: 1m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "A job of queue {{ $labels.queue }} has waited for more than 10 minutes"
          next: "Check that its workers run, with raft queue show"
      - alert: RaftQueueFailing
        expr: max by (cluster, queue) (rate(raft_queue_failures_total[5m])) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Jobs of queue {{ $labels.queue }} keep failing"
          next: "raft queue list NAME --state delayed shows the errors of those that will be retried"
      - alert: RaftQueueDeadLetters
        expr: max by (cluster, queue) (raft_queue_jobs{state="dead"} and on (cluster, node) raft_is_leader == 1) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Queue {{ $labels.queue }} has jobs that have used up their attempts"
          next: "See raft queue list NAME --state dead, then retry or remove them"
      - alert: RaftQueueRetentionShort
        expr: max by (cluster, queue, part) (increase(raft_queue_evictions_total[1h])) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "The map is full, so queue {{ $labels.queue }} loses {{ $labels.part }} before the end of their retention"
          next: "Raise the quota, or shorten the retention"
      - alert: RaftCronOverdue
        expr: max by (cluster, schedule) (raft_cron_overdue_seconds and on (cluster, node) raft_is_leader == 1) > 300
        for: 1m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "A tick of schedule {{ $labels.schedule }} is more than 5 minutes overdue"
          next: "Check that an instance runs it, and that no run hangs. If it is no longer used, run raft cron remove"
      - alert: RaftCronMissedTicks
        expr: max by (cluster, schedule) (increase(raft_cron_missed_ticks_total[1h])) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Schedule {{ $labels.schedule }} has left out ticks"
          next: "No instance was running, or a run took longer than the interval. raft cron run makes up for one"
      - alert: RaftCronFailing
        expr: max by (cluster, schedule) (increase(raft_cron_failures_total[1h])) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "A run of schedule {{ $labels.schedule }} has failed"
          next: "raft cron show has the error"
