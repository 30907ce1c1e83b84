# Alert rules for Prometheus. The job that reads /metrics of the nodes must be named "synod".
# docs/monitoring.md, and for hosts docs/host-repair.md, say what each alert means and what to do.
groups:
  - name: synod
    rules:
      # One series for each process, with the id of its cluster, so that no cluster hides the fault of another.
      # A process that is down keeps its id. One that has never told it has only the labels of its target.
      - record: synod:member
        expr: synod_cluster_member
          or ignoring (cluster_id) (synod:member{cluster_id!=""} and on (job, cluster, namespace, instance) up == 0)
          or ignoring (cluster_id) group without () (synod_leader_known)
      # The first part also finds a cluster whose targets have vanished, and the second one that was never seen.
      - alert: SynodClusterDown
        expr: group by (job, cluster, namespace, cluster_id) (last_over_time(synod:member{cluster_id!=""}[15m]))
            unless group by (job, cluster, namespace, cluster_id) (synod_cluster_member)
          or on (job, cluster, namespace) max by (job, cluster, namespace) (up{job="synod"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "no node or host of the cluster {{ or $labels.cluster $labels.cluster_id }} answers"
      # The errors of one failover have left the window before the alert fires.
      - alert: SynodClientsFailing
        expr: sum without (kind) (rate(synod_request_errors_total{kind=~"unavailable|overloaded|unknown"}[3m]))
          / rate(synod_requests_total[3m]) > 0.05
        for: 4m
        labels: {severity: critical}
        annotations:
          summary: "clients are failing: {{ $value | humanizePercentage }} of the requests at {{ $labels.instance }}"
      - alert: SynodNodeDown
        expr: up{job="synod"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      # The survivors report it, because a pod without an address is no target. Only a leader hears all members.
      - alert: SynodMemberMissing
        expr: max by (job, cluster, namespace, cluster_id) (((synod_members_silent and synod_leading == 1) or synod_hosts{state="down"})
          * ignoring (cluster_id, state) group_right () synod:member) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} members or hosts do not answer the others: see 'synod status'"
      - alert: SynodNoLeader
        expr: max by (job, cluster, namespace, cluster_id) (synod_leader_known
          * ignoring (cluster_id) group_right () synod:member) == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "no node knows a leader: commands are not executed"
      - alert: SynodProblem
        expr: synod_problem == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reports a problem: see /ready"
      - alert: SynodWarning
        expr: synod_warning == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has a warning: see /status"
      # Every host reports on all groups. With min and max, one host that is cut off raises no alert.
      - alert: SynodGroupsUnavailable
        expr: min by (job, cluster, namespace, cluster_id) (synod_groups{health="unavailable"}
          * ignoring (cluster_id, health) group_right () synod:member) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} groups cannot execute commands: see 'synod groups list'"
      - alert: SynodGroupsDegraded
        expr: min by (job, cluster, namespace, cluster_id) (synod_groups{health="degraded"}
          * ignoring (cluster_id, health) group_right () synod:member) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} groups lack a replica: see 'synod groups list'"
      - alert: SynodNoMaster
        expr: max by (job, cluster, namespace, cluster_id) (synod_master_available
          * ignoring (cluster_id) group_right () synod:member) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "the placement service is unavailable: no group is changed or repaired"
      # A host adds up its replicas, and each of them may see three.
      - alert: SynodLeaderChanges
        expr: sum without (reason) (increase(synod_leader_changes_total{reason!="first"}[15m])) > 3 * (synod_host_copies > 0 or synod_leading * 0 + 1)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has seen {{ $value }} new leaders in 15 minutes"
      - alert: SynodMemberBehind
        expr: synod_peer_lag > 10000 and ignoring (peer) synod_leading == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is {{ $value }} log entries behind"
      - alert: SynodSlowDisk
        expr: histogram_quantile(0.99, rate(synod_journal_force_seconds_bucket[5m])) > 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} needs {{ $value | humanizeDuration }} for an fsync"
      # Writes are rejected at the reserve, and the margin above it grows with the data.
      # The second part is for servers that report no reserve.
      - alert: SynodDiskSpace
        expr: synod_disk_free_bytes < synod_disk_reserve_bytes + clamp(synod_disk_reserve_bytes + synod_data_bytes / 4, 250e6, 2e9)
          or (synod_disk_free_bytes < 2e9 unless synod_disk_reserve_bytes)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B left"
      - alert: SynodReplicasDiffer
        expr: synod_divergence > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has found replicas with different results or states"
      - alert: SynodSnapshotMissing
        expr: synod_snapshot_problem == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write a snapshot: its log grows"
      - alert: SynodCertificateEnds
        expr: synod_certificate_remaining_seconds < 14 * 86400
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the certificate of {{ $labels.instance }} has {{ $value | humanizeDuration }} left"
      - alert: SynodCertificateExpired
        expr: synod_certificate_remaining_seconds <= 0
        labels: {severity: critical}
        annotations:
          summary: "the certificate of {{ $labels.instance }} has expired: new connections fail"
      - alert: SynodHeap
        expr: jvm_gc_live_data_size_bytes{job="synod"} / jvm_gc_max_data_size_bytes{job="synod"} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the heap of {{ $labels.instance }} is {{ $value | humanizePercentage }} full"
