# Alerts for the metrics of @raft/observability, with the prefix raft_.
#
# Two clusters can have the same name, so `cluster` alone does not identify one. Most rules keep every label apart from
# instance, pod and node. They use max, because several processes can report the same member.
#
# Give each cluster its own cluster_id. If two clusters share one, the healthy cluster can hide the other's outage:
# - RaftClusterUnreachable is missed if both clusters have the same namespace and job.
# - RaftNoLeader is missed if both have the same namespace, and a label other than instance and pod differs between the
#   members, as with a job per member.
# With a label that differs between the members, an alert about the whole cluster can also fire once for each member.
groups:
  - name: raft
    rules:
      # Members with the same labels count as a cluster if they are a majority of its voters. Otherwise, as with a job per
      # member, one that is cut off would fire the alert, so all of that name and namespace must be without a leader.
      # The labels must have been in use a minute ago: a rollback revives the old ones, at first with a single member.
      - alert: RaftNoLeader
        expr: |-
          (
            max without (instance, pod, node) (raft_has_quorum or raft_is_leader) == 0
            and count without (node) (group without (instance, pod) (last_over_time(raft_is_leader[1d])))
              > max without (instance, pod, node) (max_over_time(raft_cluster_size[1d])) / 2
            and group without (instance, pod, node) (raft_is_leader offset 1m)
          )
          or on (cluster, namespace) max by (cluster, namespace) (raft_has_quorum or raft_is_leader) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#no-leader"
          summary: "Cluster {{ $labels.cluster }} has no leader: nothing can be written"
          next: "Run raft why on any node. Check that a majority of the voters are up and can reach each other"
      # Members that are down have no series, so this compares with the last day. A job counts as a cluster if it had a
      # majority of the voters. Other labels are left out, because a deploy can change them.
      - alert: RaftClusterUnreachable
        expr: |-
          (
            count by (cluster, namespace, job) (group by (cluster, namespace, job, node) (last_over_time(raft_is_leader[1d])))
              > max by (cluster, namespace, job) (max_over_time(raft_cluster_size[1d])) / 2
            unless on (cluster, namespace, job) raft_is_leader
          )
          or on (cluster, namespace) (
            group by (cluster, namespace) (last_over_time(raft_is_leader[1d])) unless on (cluster, namespace) raft_is_leader
          )
        for: 2m
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#no-member-reports"
          summary: "No member of cluster {{ $labels.cluster }} reports metrics"
          next: "Check that the members run. If they do, the page Targets of Prometheus says why its scrapes fail"
      # A deploy can move the leader once for each member, and its rollback again. So the first part counts only the changes
      # that one process has seen. The second counts across restarts, for leaders that crash in turn.
      # So the alert needs more than five elections in 10 minutes, and more elections than there are voters. If members restart
      # meanwhile, it needs more than 5 + 2 × voters: 12 elections for three members.
      - alert: RaftFrequentElections
        expr: |-
          max without (instance, pod, node) (
            (
              raft_leader_changes_total - min_over_time(raft_leader_changes_total[10m]) > 5
              unless raft_leader_changes_total - min_over_time(raft_leader_changes_total[10m]) <= raft_cluster_size
            )
            or increase(max without (instance, pod) (raft_leader_changes_total)[10m:15s])
              > 5 + 2 * max without (instance, pod) (raft_cluster_size)
          )
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#frequent-elections"
          summary: "Cluster {{ $labels.cluster }} changes its leader frequently"
          next: "Look at event_loop_delay_seconds, storage_sync_seconds and the network between the nodes"
      # During a deploy, some member is missing nearly all the time. The label peer, which needs detailed metrics, starts the
      # wait again for each.
      - alert: RaftQuorumAtRisk
        expr: |-
          max without (instance, pod, node) (
            (raft_last_contact_seconds > 2 or ignoring (peer) raft_cluster_healthy_nodes)
            and ignoring (peer) (raft_cluster_healthy_nodes <= floor(raft_cluster_size / 2) + 1 and raft_cluster_size > 2)
          )
        for: 90s
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#a-member-is-down-or-lags"
          summary: "Cluster {{ $labels.cluster }} stops when it loses one more node"
          next: "Start the members that are down. Before you restart or replace one, run raft backup FILE --stale, and copy the file to another machine"
      # Only the leader has this check. The wait is longer than a vote needs to move back to a zone that has returned.
      # A cluster without zones has no raft_zone_voters, so a program's own check of that name raises no alert there.
      - alert: RaftZoneHoldsQuorum
        expr: max without (instance, pod, node, zone, check) (raft_health_status{check="zones"} and ignoring (check, member_zone) raft_zone_voters) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#one-zone-has-too-many-voters"
          summary: "Cluster {{ $labels.cluster }} stops when it loses one zone"
          next: "raft status names the zone and its voters. Run voters in three zones, with fewer than half of them in each"
      - alert: RaftReplicationLag
        expr: raft_replication_lag_entries > 10000
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#a-member-is-down-or-lags"
          summary: "{{ $labels.peer }} is {{ $value }} entries behind its leader"
          next: "Is its disk or its network slower than the others'?"
      - alert: RaftSlowSync
        expr: histogram_quantile(0.99, max without (instance, pod) (rate(raft_storage_sync_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#slow-disk"
          summary: "The disk of {{ $labels.node }} takes {{ $value }} s to make a write durable"
          next: "Check for other writers on that disk. Each write waits for the disks of a majority"
      # The window is shorter than the wait, so that one election or one slow sync has left it before the alert can fire.
      - alert: RaftSlowWrites
        expr: histogram_quantile(0.9, max without (instance, pod) (rate(raft_operation_duration_seconds_bucket[2m]))) > 0.25
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#writes-are-slow"
          summary: "More than one write in ten through {{ $labels.node }} takes over 250 ms"
          next: "Run raft health and raft check network: they name the member and the cause"
      # Under load some entries always wait, so this looks for those that were committed a minute ago.
      - alert: RaftEntriesNotApplied
        expr: |-
          max without (instance, pod) (raft_last_applied) < max without (instance, pod) (raft_commit_index offset 1m)
          and max without (instance, pod) (raft_last_applied) < max without (instance, pod) (raft_commit_index)
        for: 1m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#writes-are-slow"
          summary: "{{ $labels.node }} has not applied entries that were committed more than a minute ago"
          next: "Run raft health: it names the call of the state machine that is slow or has not returned"
      - alert: RaftSnapshotFailing
        expr: increase(raft_snapshots_failed_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#snapshots-fail"
          summary: "{{ $labels.node }} cannot take snapshots: its log grows"
          next: "The node's log says why"
      # Each member counts its own rejections, but applies all writes. The second part adds up members whose labels differ.
      # Clients report the writes that fail before they are sent, unless they are of 0.11.0 or older, or never connect again.
      - alert: RaftHighErrorRate
        expr: |-
          19 * sum without (node, reason) (max without (instance, pod) (rate(raft_proposals_rejected_total[5m])))
            > max without (instance, pod, node) (rate(raft_operations_total[5m]))
          or on (cluster, namespace)
          19 * sum by (cluster, namespace) (max by (cluster, namespace, node, reason) (rate(raft_proposals_rejected_total[5m])))
            > max by (cluster, namespace) (rate(raft_operations_total[5m]))
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#writes-are-rejected"
          summary: "More than one write in twenty fails in cluster {{ $labels.cluster }}"
          next: "The label reason of raft_proposals_rejected_total says why"
      - alert: RaftMembersDiffer
        expr: max without (instance, pod, node, check) (raft_health_status{check="state-hashes"}) > 0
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
        expr: max without (instance, pod, node) (raft_state_bytes / raft_quota_bytes) >= 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#the-map-is-full"
          summary: "The map of cluster {{ $labels.cluster }} takes {{ $value | humanizePercentage }} of its quota"
          next: "Make a backup and delete keys, or give the members more heap. raft kv limits shows the size and the quota"
      # Writes are rejected before they exceed the quota, so a full map stays just below it.
      - alert: RaftQuotaFull
        expr: max without (instance, pod, node) (raft_state_bytes / raft_quota_bytes) >= 0.98
        for: 1m
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#the-map-is-full"
          summary: "The map of cluster {{ $labels.cluster }} is full: writes that grow it are rejected"
          next: "Make a backup and delete keys, or give the members more heap. Reads and deletes go on"
      - alert: RaftCertificateExpiring
        expr: raft_health_status{check="certificates"} > 0
        # A renewal may write the key some seconds before the certificate.
        for: 1m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#a-certificate-expires"
          summary: "A certificate of {{ $labels.node }} expires soon"
          next: "raft health names it. Renew it; the node loads the new one without a restart"
      - alert: RaftChangeRejected
        expr: raft_health_status{check="config-reload"} > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/operations.md#a-change-is-rejected"
          summary: "{{ $labels.node }} has rejected a changed configuration or secret, so a removed token may still be valid"
          next: "Correct the problem that its log names, then run raft config reload"
      - alert: RaftSyncWritesOff
        expr: raft_sync_writes == 0
        labels: { severity: critical }
        annotations:
          runbook_url: "docs/guides/operations.md#writes-are-not-synced"
          summary: "{{ $labels.node }} acknowledges writes that a power cut can lose"
          next: "Set storage.sync_writes to true"
  # Every member reports these. A member that is cut off has old figures, so gauges are taken from the leader.
  # The counters are stored in the map. A member that restarts counts up again from its snapshot, as in 7, 4, 7, which
  # increase() would take for 7 new failures. So the rules follow the highest value of the last 10 minutes.
  # That has two limits. If all members were down for more than 10 minutes, their restart can fire these alerts again for old
  # failures. And the rules miss the failures of the first 10 minutes after a count has fallen, as after a restore.
  - name: raft-jobs
    rules:
      - alert: RaftQueueBacklog
        expr: max without (instance, pod, node, state) (raft_queue_jobs{state="waiting"} and ignoring (queue, state) raft_is_leader == 1) > 10000
        for: 10m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Queue {{ $labels.queue }} has more than 10,000 waiting jobs"
          next: "Add workers, or raise the limits that raft queue show prints"
      - alert: RaftQueueStalled
        expr: max without (instance, pod, node) (raft_queue_oldest_job_age_seconds and ignoring (queue) raft_is_leader == 1) > 600
        for: 1m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "A job of queue {{ $labels.queue }} has waited for more than 10 minutes"
          next: "Check that its workers run, and that no dead letter holds it up, with raft queue show"
      - alert: RaftQueueFailing
        expr: rate(max without (instance, pod, node) (max_over_time(raft_queue_failures_total[10m]))[5m:30s]) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Jobs of queue {{ $labels.queue }} keep failing"
          next: "raft queue list NAME --state delayed shows the errors of those that will be retried"
      - alert: RaftQueueDeadLetters
        expr: max without (instance, pod, node, state) (raft_queue_jobs{state="dead"} and ignoring (queue, state) raft_is_leader == 1) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Queue {{ $labels.queue }} has jobs that have used up their attempts"
          next: "See raft queue list NAME --state dead, then retry or remove them"
      - alert: RaftQueueGroupsHeld
        expr: max without (instance, pod, node) (raft_queue_held_jobs and ignoring (queue) raft_is_leader == 1) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Jobs of queue {{ $labels.queue }} that wait behind a dead letter of their group: {{ $value }}"
          next: "See raft queue list NAME --state dead -o wide, then retry or remove those that hold up jobs"
      - alert: RaftQueueRetentionShort
        expr: increase(max without (instance, pod, node) (max_over_time(raft_queue_evictions_total[10m]))[1h:30s]) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "The map is full, so queue {{ $labels.queue }} loses {{ $labels.part }} before the end of their retention"
          next: "Raise the quota, or shorten the retention"
      - alert: RaftCronOverdue
        expr: max without (instance, pod, node) (raft_cron_overdue_seconds and ignoring (schedule) raft_is_leader == 1) > 300
        for: 1m
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "A tick of schedule {{ $labels.schedule }} is more than 5 minutes overdue"
          next: "Check that an instance runs it, and that no run hangs. If it is no longer used, run raft cron remove"
      - alert: RaftCronMissedTicks
        expr: increase(max without (instance, pod, node) (max_over_time(raft_cron_missed_ticks_total[10m]))[1h:30s]) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "Schedule {{ $labels.schedule }} has left out ticks"
          next: "No instance was running, or a run took longer than the interval. raft cron run makes up for one"
      # A run that a shutdown aborts counts as failed, so a deploy during a run can fire this alert.
      - alert: RaftCronFailing
        expr: increase(max without (instance, pod, node) (max_over_time(raft_cron_failures_total[10m]))[1h:30s]) > 0
        labels: { severity: warning }
        annotations:
          runbook_url: "docs/guides/jobs.md#metrics-and-alerts"
          summary: "A run of schedule {{ $labels.schedule }} has failed"
          next: "raft cron show has the error"
