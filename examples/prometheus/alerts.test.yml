# promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: a healthy cluster is quiet
    interval: 15s
    input_series:
      - { series: 'raft_is_leader{cluster="c",node="a"}', values: "1x60" }
      - { series: 'raft_is_leader{cluster="c",node="b"}', values: "0x60" }
      - { series: 'raft_leader_changes_total{cluster="c",node="a"}', values: "1x60" }
      - { series: 'raft_cluster_healthy_nodes{cluster="c",node="a"}', values: "3x60" }
      - { series: 'raft_cluster_size{cluster="c",node="a"}', values: "3x60" }
      - { series: 'raft_replication_lag_entries{cluster="c",node="a",peer="b"}', values: "3x60" }
      - { series: 'raft_storage_sync_seconds_bucket{cluster="c",node="a",le="0.01"}', values: "0+100x60" }
      - { series: 'raft_storage_sync_seconds_bucket{cluster="c",node="a",le="+Inf"}', values: "0+100x60" }
      - { series: 'raft_snapshots_failed_total{cluster="c",node="a"}', values: "0x60" }
      - { series: 'raft_proposals_rejected_total{cluster="c",node="a",reason="RAFT_TIMEOUT"}', values: "0+1x60" }
      - { series: 'raft_operations_total{cluster="c",node="a"}', values: "0+1000x60" }
      - { series: 'raft_health_status{cluster="c",node="a",check="disk-space"}', values: "0x60" }
      - { series: 'raft_health_status{cluster="c",node="a",check="certificates"}', values: "0x60" }
      - { series: 'raft_sync_writes{cluster="c",node="a"}', values: "1x60" }
      - { series: 'raft_state_bytes{cluster="c",node="a"}', values: "79x60" }
      - { series: 'raft_quota_bytes{cluster="c",node="a"}', values: "100x60" }
    alert_rule_test:
      - { eval_time: 14m, alertname: RaftNoLeader, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftClusterUnreachable, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftFrequentElections, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftQuorumAtRisk, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftZoneHoldsQuorum, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftReplicationLag, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftMembersDiffer, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftSlowSync, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftSnapshotFailing, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftHighErrorRate, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftDiskNearlyFull, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftQuotaNearlyFull, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftQuotaFull, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftCertificateExpiring, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftChangeRejected, exp_alerts: [] }
      - { eval_time: 14m, alertname: RaftSyncWritesOff, exp_alerts: [] }
  - name: RaftNoLeader fires
    interval: 15s
    input_series:
      - { series: 'raft_is_leader{cluster="c",node="a"}', values: "0x60" }
      - { series: 'raft_is_leader{cluster="c",node="b"}', values: "0x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftNoLeader
        exp_alerts:
          - exp_labels: { cluster: c, severity: critical }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#no-leader"
              summary: "Cluster c has no leader: nothing can be written"
              next: "Run raft why on any node. Check that a majority of the voters are up and can reach each other"
  - name: RaftClusterUnreachable fires
    interval: 15s
    input_series:
      - { series: 'raft_is_leader{cluster="c",node="a"}', values: "1x20 stale" }
      - { series: 'raft_is_leader{cluster="c",node="b"}', values: "0x20 stale" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftClusterUnreachable
        exp_alerts:
          - exp_labels: { cluster: c, severity: critical }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#no-member-reports"
              summary: "No member of cluster c reports metrics"
              next: "Check that the members run. If they do, the page Targets of Prometheus says why its scrapes fail"
  - name: RaftFrequentElections fires
    interval: 15s
    input_series:
      - { series: 'raft_leader_changes_total{cluster="c",node="a"}', values: "0+1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftFrequentElections
        exp_alerts:
          - exp_labels: { cluster: c, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#frequent-elections"
              summary: "Cluster c changes its leader frequently"
              next: "Look at event_loop_delay_seconds, storage_sync_seconds and the network between the nodes"
  - name: RaftQuorumAtRisk fires
    interval: 15s
    input_series:
      - { series: 'raft_cluster_healthy_nodes{cluster="c",node="a"}', values: "2x60" }
      - { series: 'raft_cluster_size{cluster="c",node="a"}', values: "3x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQuorumAtRisk
        exp_alerts:
          - exp_labels: { cluster: c, severity: critical }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#a-member-is-down-or-lags"
              summary: "Cluster c stops when it loses one more node"
              next: "Start the members that are down. Before you restart or replace one, run raft backup FILE --stale, and copy the file to another machine"
  - name: RaftReplicationLag fires
    interval: 15s
    input_series:
      - { series: 'raft_replication_lag_entries{cluster="c",node="a",peer="b"}', values: "20000x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftReplicationLag
        exp_alerts:
          - exp_labels: { cluster: c, node: a, peer: b, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#a-member-is-down-or-lags"
              summary: "b is 20000 entries behind its leader"
              next: "Is its disk or its network slower than the others'?"
  - name: RaftSlowSync fires
    interval: 15s
    input_series:
      - { series: 'raft_storage_sync_seconds_bucket{cluster="c",node="a",le="0.1"}', values: "0x60" }
      - { series: 'raft_storage_sync_seconds_bucket{cluster="c",node="a",le="1"}', values: "0+100x60" }
      - { series: 'raft_storage_sync_seconds_bucket{cluster="c",node="a",le="+Inf"}', values: "0+100x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftSlowSync
        exp_alerts:
          - exp_labels: { cluster: c, node: a, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#slow-disk"
              summary: "The disk of a takes 0.991 s to make a write durable"
              next: "Check for other writers on that disk. Each write waits for the disks of a majority"
  - name: RaftSlowWrites fires, but not for a minute of slow writes
    interval: 15s
    input_series:
      - { series: 'raft_operation_duration_seconds_bucket{cluster="c",node="a",le="0.25"}', values: "0+50x60" }
      - { series: 'raft_operation_duration_seconds_bucket{cluster="c",node="a",le="0.5"}', values: "0+100x60" }
      - { series: 'raft_operation_duration_seconds_bucket{cluster="c",node="a",le="+Inf"}', values: "0+100x60" }
      - {
          series: 'raft_operation_duration_seconds_bucket{cluster="c",node="b",le="0.25"}',
          values: "0+100x32 3200x3 3300+100x23",
        }
      - { series: 'raft_operation_duration_seconds_bucket{cluster="c",node="b",le="0.5"}', values: "0+100x60" }
      - { series: 'raft_operation_duration_seconds_bucket{cluster="c",node="b",le="+Inf"}', values: "0+100x60" }
    alert_rule_test:
      - eval_time: 13m45s
        alertname: RaftSlowWrites
        exp_alerts:
          - exp_labels: { cluster: c, node: a, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#writes-are-slow"
              summary: "More than one write in ten through a takes over 250 ms"
              next: "Run raft health and raft check network: they name the member and the cause"
  - name: RaftEntriesNotApplied fires, but not for a busy or an idle member
    interval: 15s
    input_series:
      - { series: 'raft_commit_index{cluster="c",node="a"}', values: "8x60" }
      - { series: 'raft_last_applied{cluster="c",node="a"}', values: "7x60" }
      - { series: 'raft_commit_index{cluster="c",node="busy"}', values: "5000+100000x60" }
      - { series: 'raft_last_applied{cluster="c",node="busy"}', values: "0+100000x60" }
      - { series: 'raft_commit_index{cluster="c",node="idle"}', values: "8x60" }
      - { series: 'raft_last_applied{cluster="c",node="idle"}', values: "8x60" }
    alert_rule_test:
      - eval_time: 3m
        alertname: RaftEntriesNotApplied
        exp_alerts:
          - exp_labels: { cluster: c, node: a, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#writes-are-slow"
              summary: "a has not applied entries that were committed more than a minute ago"
              next: "Run raft health: it names the call of the state machine that is slow or has not returned"
  - name: RaftSnapshotFailing fires
    interval: 15s
    input_series:
      - { series: 'raft_snapshots_failed_total{cluster="c",node="a"}', values: "0+1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftSnapshotFailing
        exp_alerts:
          - exp_labels: { cluster: c, node: a, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#snapshots-fail"
              summary: "a cannot take snapshots: its log grows"
              next: "The node's log says why"
  - name: RaftHighErrorRate fires
    interval: 15s
    input_series:
      - { series: 'raft_proposals_rejected_total{cluster="c",node="a",reason="RAFT_TIMEOUT"}', values: "0+100x60" }
      - { series: 'raft_operations_total{cluster="c",node="a"}', values: "0+1000x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftHighErrorRate
        exp_alerts:
          - exp_labels: { cluster: c, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#writes-are-rejected"
              summary: "More than one write in twenty fails in cluster c"
              next: "The label reason of raft_proposals_rejected_total says why"
  - name: RaftZoneHoldsQuorum fires, also across a change of the leader
    interval: 15s
    input_series:
      - { series: 'raft_health_status{cluster="c",node="a",zone="x",check="zones"}', values: "1x12 stale" }
      - { series: 'raft_health_status{cluster="c",node="b",zone="y",check="zones"}', values: "_x13 1x47" }
      - { series: 'raft_zone_voters{cluster="c",node="a",zone="x",member_zone="x"}', values: "2x12 stale" }
      - { series: 'raft_zone_voters{cluster="c",node="b",zone="y",member_zone="x"}', values: "_x13 2x47" }
      - { series: 'raft_zone_voters{cluster="c",node="b",zone="y",member_zone="y"}', values: "_x13 1x47" }
      # This cluster has no zones, and a check of its own with that name.
      - { series: 'raft_health_status{cluster="d",node="a",check="zones"}', values: "1x60" }
    alert_rule_test:
      - { eval_time: 4m, alertname: RaftZoneHoldsQuorum, exp_alerts: [] }
      - eval_time: 6m
        alertname: RaftZoneHoldsQuorum
        exp_alerts:
          - exp_labels: { cluster: c, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#one-zone-has-too-many-voters"
              summary: "Cluster c stops when it loses one zone"
              next: "raft status names the zone and its voters. Run voters in three zones, with fewer than half of them in each"
  - name: RaftMembersDiffer fires
    interval: 15s
    input_series:
      - { series: 'raft_health_status{cluster="c",node="a",check="state-hashes"}', values: "1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftMembersDiffer
        exp_alerts:
          - exp_labels: { cluster: c, severity: critical }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#members-differ"
              summary: "Members of cluster c have different states"
              next: "Pause any deploy. raft status names the members and the state machine"
  - name: RaftDiskNearlyFull fires
    interval: 15s
    input_series:
      - { series: 'raft_health_status{cluster="c",node="a",check="disk-space"}', values: "1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftDiskNearlyFull
        exp_alerts:
          - exp_labels: { cluster: c, node: a, check: disk-space, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#disk-full"
              summary: "The disk of a is nearly full"
              next: "Free some space: a full disk stops the node"
  - name: RaftQuotaNearlyFull fires
    interval: 15s
    input_series:
      - { series: 'raft_state_bytes{cluster="c",node="a"}', values: "80x60" }
      - { series: 'raft_quota_bytes{cluster="c",node="a"}', values: "100x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQuotaNearlyFull
        exp_alerts:
          - exp_labels: { cluster: c, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#the-map-is-full"
              summary: "The map of cluster c takes 80% of its quota"
              next: "Make a backup and delete keys, or give the members more heap. raft kv limits shows the size and the quota"
  - name: RaftQuotaFull fires
    interval: 15s
    input_series:
      - { series: 'raft_state_bytes{cluster="c",node="a"}', values: "99x60" }
      - { series: 'raft_quota_bytes{cluster="c",node="a"}', values: "100x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQuotaFull
        exp_alerts:
          - exp_labels: { cluster: c, severity: critical }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#the-map-is-full"
              summary: "The map of cluster c is full: writes that grow it are rejected"
              next: "Make a backup and delete keys, or give the members more heap. Reads and deletes go on"
  - name: RaftCertificateExpiring fires
    interval: 15s
    input_series:
      - { series: 'raft_health_status{cluster="c",node="a",check="certificates"}', values: "1x60" }
    alert_rule_test:
      - { eval_time: 45s, alertname: RaftCertificateExpiring, exp_alerts: [] }
      - eval_time: 14m
        alertname: RaftCertificateExpiring
        exp_alerts:
          - exp_labels: { cluster: c, node: a, check: certificates, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#a-certificate-expires"
              summary: "A certificate of a expires soon"
              next: "raft health names it. Renew it; the node loads the new one without a restart"
  - name: RaftChangeRejected fires
    interval: 15s
    input_series:
      - { series: 'raft_health_status{cluster="c",node="a",check="config-reload"}', values: "1x60" }
    alert_rule_test:
      - { eval_time: 45s, alertname: RaftChangeRejected, exp_alerts: [] }
      - eval_time: 14m
        alertname: RaftChangeRejected
        exp_alerts:
          - exp_labels: { cluster: c, node: a, check: config-reload, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#a-change-is-rejected"
              summary: "a has rejected a changed configuration or secret, so a removed token may still be valid"
              next: "Correct the problem that its log names, then run raft config reload"
  - name: RaftSyncWritesOff fires
    interval: 15s
    input_series:
      - { series: 'raft_sync_writes{cluster="c",node="a"}', values: "0x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftSyncWritesOff
        exp_alerts:
          - exp_labels: { cluster: c, node: a, severity: critical }
            exp_annotations:
              runbook_url: "docs/guides/operations.md#writes-are-not-synced"
              summary: "a acknowledges writes that a power cut can lose"
              next: "Set storage.sync_writes to true"
  - name: RaftQueueBacklog fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_queue_jobs{cluster="c",node="a",queue="mail",state="waiting"}', values: "10001x60" }
      - { series: 'raft_queue_jobs{cluster="c",node="a",queue="fine",state="waiting"}', values: "10000x60" }
      - { series: 'raft_queue_jobs{cluster="c",node="b",queue="fine",state="waiting"}', values: "10001x60" }
      - { series: 'raft_is_leader{cluster="c",node="b"}', values: "0x60" }
      - { series: 'raft_is_leader{cluster="c",node="a"}', values: "1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQueueBacklog
        exp_alerts:
          - exp_labels: { cluster: c, queue: mail, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "Queue mail has more than 10,000 waiting jobs"
              next: "Add workers, or raise the limits that raft queue show prints"
  - name: RaftQueueStalled fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_queue_oldest_job_age_seconds{cluster="c",node="a",queue="mail"}', values: "601x60" }
      - { series: 'raft_queue_oldest_job_age_seconds{cluster="c",node="a",queue="fine"}', values: "600x60" }
      - { series: 'raft_queue_oldest_job_age_seconds{cluster="c",node="b",queue="fine"}', values: "601x60" }
      - { series: 'raft_is_leader{cluster="c",node="b"}', values: "0x60" }
      - { series: 'raft_is_leader{cluster="c",node="a"}', values: "1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQueueStalled
        exp_alerts:
          - exp_labels: { cluster: c, queue: mail, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "A job of queue mail has waited for more than 10 minutes"
              next: "Check that its workers run, and that no dead letter holds it up, with raft queue show"
  - name: RaftQueueFailing fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_queue_failures_total{cluster="c",node="a",queue="mail"}', values: "0+3x60" }
      - { series: 'raft_queue_failures_total{cluster="c",node="a",queue="fine"}', values: "0+1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQueueFailing
        exp_alerts:
          - exp_labels: { cluster: c, queue: mail, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "Jobs of queue mail keep failing"
              next: "raft queue list NAME --state delayed shows the errors of those that will be retried"
  - name: RaftQueueDeadLetters fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_queue_jobs{cluster="c",node="a",queue="mail",state="dead"}', values: "1x60" }
      - { series: 'raft_queue_jobs{cluster="c",node="a",queue="fine",state="dead"}', values: "0x60" }
      - { series: 'raft_queue_jobs{cluster="c",node="b",queue="fine",state="dead"}', values: "1x60" }
      - { series: 'raft_is_leader{cluster="c",node="b"}', values: "0x60" }
      - { series: 'raft_is_leader{cluster="c",node="a"}', values: "1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQueueDeadLetters
        exp_alerts:
          - exp_labels: { cluster: c, queue: mail, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "Queue mail has jobs that have used up their attempts"
              next: "See raft queue list NAME --state dead, then retry or remove them"
  - name: RaftQueueGroupsHeld fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_queue_held_jobs{cluster="c",node="a",queue="mail"}', values: "12x60" }
      - { series: 'raft_queue_held_jobs{cluster="c",node="a",queue="fine"}', values: "0x60" }
      - { series: 'raft_queue_held_jobs{cluster="c",node="b",queue="fine"}', values: "1x60" }
      - { series: 'raft_is_leader{cluster="c",node="b"}', values: "0x60" }
      - { series: 'raft_is_leader{cluster="c",node="a"}', values: "1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQueueGroupsHeld
        exp_alerts:
          - exp_labels: { cluster: c, queue: mail, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "Jobs of queue mail that wait behind a dead letter of their group: 12"
              next: "See raft queue list NAME --state dead -o wide, then retry or remove those that hold up jobs"
  - name: RaftQueueRetentionShort fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_queue_evictions_total{cluster="c",node="a",queue="mail",part="ids"}', values: "0+1x60" }
      - { series: 'raft_queue_evictions_total{cluster="c",node="a",queue="fine",part="ids"}', values: "7x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftQueueRetentionShort
        exp_alerts:
          - exp_labels: { cluster: c, queue: mail, part: ids, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "The map is full, so queue mail loses ids before the end of their retention"
              next: "Raise the quota, or shorten the retention"
  - name: RaftCronOverdue fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_cron_overdue_seconds{cluster="c",node="a",schedule="mail"}', values: "301x60" }
      - { series: 'raft_cron_overdue_seconds{cluster="c",node="a",schedule="fine"}', values: "300x60" }
      - { series: 'raft_cron_overdue_seconds{cluster="c",node="b",schedule="fine"}', values: "301x60" }
      - { series: 'raft_is_leader{cluster="c",node="b"}', values: "0x60" }
      - { series: 'raft_is_leader{cluster="c",node="a"}', values: "1x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftCronOverdue
        exp_alerts:
          - exp_labels: { cluster: c, schedule: mail, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "A tick of schedule mail is more than 5 minutes overdue"
              next: "Check that an instance runs it, and that no run hangs. If it is no longer used, run raft cron remove"
  - name: RaftCronMissedTicks fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_cron_missed_ticks_total{cluster="c",node="a",schedule="mail"}', values: "0x30 1x30" }
      - { series: 'raft_cron_missed_ticks_total{cluster="c",node="a",schedule="fine"}', values: "4x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftCronMissedTicks
        exp_alerts:
          - exp_labels: { cluster: c, schedule: mail, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "Schedule mail has left out ticks"
              next: "No instance was running, or a run took longer than the interval. raft cron run makes up for one"
  - name: RaftCronFailing fires, and only for its case
    interval: 15s
    input_series:
      - { series: 'raft_cron_failures_total{cluster="c",node="a",schedule="mail"}', values: "0x30 1x30" }
      - { series: 'raft_cron_failures_total{cluster="c",node="a",schedule="fine"}', values: "4x60" }
    alert_rule_test:
      - eval_time: 14m
        alertname: RaftCronFailing
        exp_alerts:
          - exp_labels: { cluster: c, schedule: mail, severity: warning }
            exp_annotations:
              runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
              summary: "A run of schedule mail has failed"
              next: "raft cron show has the error"
