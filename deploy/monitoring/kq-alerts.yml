# Prometheus alerting rules, each with the first step to take. docs/reference/health.md explains them.
# One Prometheus job is assumed to be one cluster, and `instance` must stay the same when a node restarts.
# kq-alerts-test.yml tests the rules; check.sh runs it.
groups:
  - name: kq
    rules:
      - alert: KqOfflinePartitions
        expr: max by (job) (kq_replication_offline_partitions) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} have no leader and can be neither read nor written"
          runbook: "Start the nodes that kq doctor names: they hold the replicas that can lead, or whose logs must be compared first. Use an unclean election only if their disks are lost; it can lose records."
          command: "kq doctor"
          docs: "docs/reference/health.md#partition_offline"

      - alert: KqUnderMinIsr
        expr: sum by (job) (kq_replication_under_min_isr_partitions) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} are below min.insync.replicas and reject writes"
          runbook: "All writes are rejected, except those of Kafka clients with acks 0 or 1; reads continue. Bring the missing nodes back. Do not lower min.insync.replicas."
          command: "kq topics --describe --under-min-isr-partitions"
          docs: "docs/reference/health.md#under_min_isr"

      - alert: KqUnderReplicated
        expr: sum by (job) (kq_replication_under_replicated_partitions) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} are under-replicated"
          runbook: "A node is down or cannot keep up. Find the node that is missing from every ISR, then check its disk and its log."
          command: "kq topics --describe --under-replicated-partitions"
          docs: "docs/reference/health.md#under_replicated"

      - alert: KqNoMetadataLeader
        expr: count by (job) (kq_metadata_leader_known == 0) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} nodes of {{ $labels.job }} have no active controller: partition leaders cannot fail over"
          runbook: "If all nodes report this, a majority of the voters is down: start them. If only some do, they are cut off from the others."
          command: "kq cluster quorum"
          docs: "docs/reference/health.md#no_controller"

      - alert: KqMetadataVoterDown
        expr: max by (job) (kq_metadata_voters_down) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} metadata voters of {{ $labels.job }} are down"
          runbook: "Do not stop another voter. Start the node; if it runs with a new disk, use kq cluster replace-voter."
          command: "kq cluster quorum"
          docs: "docs/reference/health.md#voter_down"

      - alert: KqNodeIsolated
        expr: max by (job, instance) (kq_health_findings{finding=~"no_controller|node_isolated"}) > 0 unless on (job, instance) kq_metadata_leader_known == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has no contact with the active controller and serves stale metadata"
          runbook: "Check that the voters are up and that this node can reach their node.listener."
          command: "kq doctor"
          docs: "docs/reference/health.md#node_isolated"

      - alert: KqShardUnavailable
        expr: max by (job) (kq_health_findings{finding=~"shard_no_leader|shard_no_majority"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} coordination shards of {{ $labels.job }} have no leader: their consumer groups cannot join or commit"
          runbook: "A shard is a Raft group of its own and can fail while the metadata quorum is healthy. Start the voters that kq doctor names. Replace no disk meanwhile."
          command: "kq doctor"
          docs: "docs/reference/health.md#shard_no_majority"

      - alert: KqShardDegraded
        expr: max by (job) (kq_health_findings{finding=~"shard_voter_down|shard_voters_differ"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Coordination shards of {{ $labels.job }} have a voter down or have not completed a voter change"
          runbook: "Do not stop another voter or replace a disk until this clears: committed offsets could be lost."
          command: "kq doctor"
          docs: "docs/reference/health.md#shard_voter_down"

      - alert: KqReplicaHalted
        expr: max by (job, instance) (kq_health_findings{finding="replica_halted"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} stopped replicating: their leader lacks committed records"
          runbook: "These replicas may hold the only copy of acknowledged records. Copy their directories to a safe place, then follow kq doctor."
          command: "kq doctor"
          docs: "docs/reference/health.md#replica_halted"

      - alert: KqCodecUnavailable
        expr: max by (job, instance) (kq_health_findings{finding="codec_unavailable"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot load {{ $value }} compression codecs"
          runbook: "The log names the cause. Native libraries must be able to load: check java.io.tmpdir for noexec, then restart the node."
          command: "kq doctor"
          docs: "docs/reference/health.md#codec_unavailable"

      - alert: KqDirectoryStalled
        expr: max by (job) (kq_health_findings{finding="directory_stalled"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A disk in {{ $labels.job }} completes no writes"
          runbook: "Health names the node and the directory. Check that volume; the node returns by itself."
          command: "kq cluster health"
          docs: "docs/reference/health.md#directory_stalled"

      - alert: KqDirectorySlow
        expr: max by (job) (kq_health_findings{finding="directory_slow"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A disk in {{ $labels.job }} is much slower than the others"
          runbook: "Health names the node and the directory. Check that volume's limits and burst credits."
          command: "kq cluster health"
          docs: "docs/reference/health.md#directory_slow"

      - alert: KqIndexUnavailable
        expr: max by (job, instance) (kq_health_findings{finding="index_unavailable"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} runs without its RocksDB index: reads scan the segments"
          runbook: "The log names the cause. Native libraries must be able to load: check java.io.tmpdir for noexec, then restart the node."
          command: "kq doctor"
          docs: "docs/reference/health.md#index_unavailable"

      - alert: KqInternalError
        expr: max by (job, instance) (kq_health_findings{finding=~"internal_error|replica_stopped"}) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has met a bug in kq"
          runbook: "Search the node's log for KQ_BUG and report it. Restart the node if a replica is out of service."
          command: "kq cluster health"
          docs: "docs/reference/health.md#internal_error"

      - alert: KqReplicaDamaged
        expr: max by (job, instance) (kq_health_findings{finding=~"replica_damaged|replica_unrepaired"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} are damaged"
          runbook: "Run kq inspect --verify on the data directory, and check the disk."
          command: "kq doctor"
          docs: "docs/reference/health.md#replica_damaged"

      - alert: KqRemoteStorageFailing
        expr: max by (job, instance) (kq_health_findings{finding=~"remote_storage_failing|remote_storage_blocked"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use its remote storage: records stay on its disk"
          runbook: "kq doctor names the cause, and how long the disk will last."
          command: "kq doctor"
          docs: "docs/reference/health.md#remote_storage_failing"

      - alert: KqRemoteBackupStale
        expr: max by (job) (kq_remote_backup_age_seconds) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The newest metadata backup in remote storage is over 15 minutes old"
          runbook: "Backups wait for the store, every group coordinator and the schema registry. The active controller logs the cause."
          command: "kq doctor"
          docs: "docs/reference/health.md#kqremotebackupstale"

      - alert: KqRestorePointStale
        expr: min by (job) (kq_remote_restore_point_age_seconds) > 1200
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The newest restore point is over 20 minutes old"
          runbook: "A point waits for every partition's upload and for open transactions. Compaction waits for the point."
          command: "kq cluster health"
          docs: "docs/reference/health.md#restore_point_stale"

      - alert: KqRemoteUploadLagging
        expr: max by (job) (kq_remote_upload_lag_seconds) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A record of a tiered topic has waited over 15 minutes for its upload"
          runbook: "A restore from the bucket would lose it. Uploads wait for the store and for open transactions."
          command: "kq topics --describe"
          docs: "docs/reference/health.md#kqremoteuploadlagging"

      - alert: KqRemoteObjectDamaged
        expr: max by (job, instance) (kq_health_findings{finding=~"remote_object_damaged"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Consumers of {{ $labels.instance }} cannot read {{ $value }} missing or damaged parts of remote storage"
          runbook: "kq doctor names the partitions. Restore the objects from the bucket's versions or a backup."
          command: "kq doctor"
          docs: "docs/reference/health.md#remote_object_damaged"

      - alert: KqMoveStalled
        expr: max by (job) (kq_health_findings{finding="move_stalled"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} balancing moves of {{ $labels.job }} have stalled"
          runbook: "kq doctor names the partitions and the brokers that they wait for. Check those brokers, or raise balancer.rate."
          command: "kq doctor"
          docs: "docs/reference/health.md#move_stalled"

      - alert: KqLogsOpening
        expr: max by (job, instance) (kq_health_findings{finding="logs_opening"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is still opening {{ $value }} logs"
          runbook: "Recovery after an unclean shutdown takes time. If the number does not shrink, check the disk. Do not stop another node meanwhile."
          command: "kq doctor"
          docs: "docs/reference/health.md#logs_opening"

      - alert: KqStoreNearlyFull
        expr: max by (job, store) (kq_store_used / kq_store_limit) >= 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The store {{ $labels.store }} of {{ $labels.job }} is at {{ $value | humanizePercentage }} of its limit"
          runbook: "kq doctor names the nodes, what happens at the limit, and how to make room. Most limits follow the heap size."
          command: "kq doctor"
          docs: "docs/reference/health.md#store_nearly_full"

      - alert: KqStoreFull
        expr: max by (job) (kq_health_findings{finding="store_full"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} stores of {{ $labels.job }} are full and reject new entries"
          runbook: "kq doctor names the stores and how to make room. Existing groups, topics and connections keep working."
          command: "kq doctor"
          docs: "docs/reference/health.md#store_full"

      - alert: KqDiskNearlyFull
        expr: kq_log_directory_free_bytes / kq_log_directory_size_bytes < 0.15
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free"
          runbook: "Writes are rejected once only disk.reserve is left. Shorten the retention of the largest topics, or move replicas to other nodes."
          command: "kq cluster brokers -o wide"
          docs: "docs/reference/health.md#kqdisknearlyfull"

      - alert: KqDirectoryNotWritable
        expr: kq_log_directory_writable == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} is not writable"
          runbook: "A full disk accepts writes again once space is freed. After an I/O error, repair or replace the disk and restart the node."
          command: "kq cluster brokers -o wide"
          docs: "docs/reference/health.md#directory_full"

      - alert: KqGroupLagGrowing
        expr: |
          sum by (job, group, topic) (kq_group_lag_records) > 1000
            and sum by (job, group, topic) (deriv(kq_group_lag_records[10m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Consumer lag of {{ $labels.group }} in {{ $labels.topic }} is {{ $value }} records and growing"
          runbook: "Replace GROUP with the group in the summary. Check that it has members, and which partitions lag. If all do, add members, up to one per partition. If one does, its member is stuck or one key is hot."
          command: "kq groups --describe --group GROUP -o wide"
          docs: "docs/reference/health.md#kqgrouplaggrowing"

      - alert: KqDeadLetters
        expr: sum by (job, group, topic) (increase(kq_share_dead_letter_records_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Share group {{ $labels.group }} has given up records of {{ $labels.topic }}"
          runbook: "Replace GROUP with the group in the summary. Look at the dead letters, fix the worker or the producer, and send them back with kq dead-letters --redrive."
          command: "kq dead-letters --list --group GROUP"
          docs: "docs/reference/health.md#kqdeadletters"

      - alert: KqDeadLettersStuck
        expr: kq_share_dead_letter_failing_partitions > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot write the dead letters of a share group"
          runbook: "The records are kept, and count against the partition's limit of unfinished records. Check that the dead-letter topic exists, has errors.deadletterqueue.group.enable=true and accepts writes."
          command: "kq cluster health"
          docs: "docs/reference/health.md#dead_letters_failing"

      - alert: KqQueueBehind
        expr: max by (job, group, topic) (kq_share_oldest_record_age_seconds) > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The oldest job of share group {{ $labels.group }} in {{ $labels.topic }} is {{ $value | humanizeDuration }} old"
          runbook: "Replace GROUP with the group in the summary. Check that it has members, and add some if the backlog grows. Raise the threshold for a group whose jobs run or wait longer on purpose."
          command: "kq groups --describe --group GROUP -o wide"
          docs: "docs/reference/health.md#kqqueuebehind"

      - alert: KqMirrorBehind
        expr: max by (job, mirror) (kq_mirror_lag_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Mirror {{ $labels.mirror }} is more than 5 minutes behind its source"
          runbook: "It has a backlog, is paused, or does not reach its source."
          command: "kq mirror describe MIRROR"
          docs: "docs/reference/health.md#kqmirrorbehind"

      - alert: KqMirrorFailing
        expr: kq_health_findings{finding=~"mirror_stopped|mirror_failing|mirror_late_writes|mirror_access"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A mirror does not copy everything ({{ $labels.finding }})"
          runbook: "The mirror's description names each partition and problem."
          command: "kq mirror describe MIRROR"
          docs: "docs/reference/health.md#mirror_failing"

      - alert: KqQueueStalled
        expr: kq_health_findings{finding="queue_stalled"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A share group gets no new records from a partition on {{ $labels.instance }}"
          runbook: "The finding names the group and the limit that it has reached."
          command: "kq cluster health"
          docs: "docs/reference/health.md#queue_stalled"

      - alert: KqJobsArchived
        expr: sum by (job, group, topic) (increase(kq_share_archived_records_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Share group {{ $labels.group }} has archived records of {{ $labels.topic }} without a dead letter"
          runbook: "Replace GROUP with the group in the summary. Its workers rejected them or kept failing. Set errors.deadletterqueue.topic.name for the group to keep such records."
          command: "kq groups --describe --group GROUP -o wide"
          docs: "docs/reference/health.md#kqjobsarchived"

      - alert: KqJobsDeleted
        expr: sum by (job, group, topic) (increase(kq_share_deleted_records_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Records of {{ $labels.topic }} were deleted before share group {{ $labels.group }} finished them"
          runbook: "Replace GROUP with the group in the summary. Raise the topic's retention, or add members."
          command: "kq groups --describe --group GROUP -o wide"
          docs: "docs/reference/health.md#kqjobsdeleted"

      - alert: KqProduceSlow
        expr: |
          histogram_quantile(0.99,
            sum by (job, instance, le) (rate(kq_produce_ack_duration_seconds_bucket[5m]))) > 0.01
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Produce p99 latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          runbook: "Compare the nodes. If one is slow, check its disk, GC pauses and CPU. If all are, a shared follower is slow or the load has grown."
          command: "kq cluster status"
          docs: "docs/reference/health.md#kqproduceslow"

      - alert: KqCertificateEnds
        expr: kq_certificate_left_seconds < 7 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          runbook: "Once it expires, clients and other nodes reject it. Replace the certificate files; the node reloads them without a restart."
          command: "kq doctor"
          docs: "docs/reference/health.md#kqcertificateends"

      - alert: KqCertificateUnusable
        expr: kq_certificate_unusable == 1 or kq_token_keys_unusable == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use its updated certificate or token keys and keeps the previous ones"
          runbook: "Its log says what is wrong with tls.cert, tls.key, tls.ca or the JWKS. Fix this before the previous certificate expires or the node restarts: it would not start."
          command: "kq server check-config /etc/kq/kq.properties"
          docs: "docs/reference/health.md#kqcertificateunusable"

      - alert: KqRestartLoop
        expr: changes(process_start_time_seconds[15m]) > 2 and on (job, instance) kq_build_info
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} restarted {{ $value }} times in 15 minutes"
          runbook: "The end of the node's log says why it exited. If it ran out of memory or a probe killed it, give it more memory or time first."
          command: "kq node status"
          docs: "docs/reference/health.md#kqrestartloop"

      - alert: KqNodeDown
        expr: up == 0 and on (job, instance) last_over_time(kq_build_info[1d])
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is down"
          runbook: "It is stopped, cut off, or fails during startup: check its log. The other nodes continue as long as enough replicas and voters are left."
          command: "kq cluster health"
          docs: "docs/reference/health.md#broker_down"

  # The default of one minute would delay this alert by more than the work is overdue.
  - name: kq-progress
    interval: 5s
    rules:
      - alert: KqWorkOverdue
        expr: max by (job, instance, work) (kq_work_oldest_age_seconds) >= 15
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has had {{ $labels.work }} work unfinished for {{ $value | humanizeDuration }}"
          runbook: "kq doctor says what the node waits for. Resolve its other findings first; without any, check the node's log, disk and network."
          command: "kq doctor"
          docs: "docs/reference/health.md#work_overdue"
