# Rules for Prometheus. tests/process/operations/test_monitoring_files.py fires each of them.
groups:
  - name: resalehub
    rules:
      - alert: NodeDown
        expr: up{job="resalehub"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Prometheus cannot reach the node.
          action: Start it, and read its log. See docs/operate/troubleshoot.md in the manual.
      - alert: NodeNotReady
        expr: resalehub_ready == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The node cannot serve requests.
          action: Request its /readyz, which says why and names the nodes that it cannot reach.
      - alert: PeerUnreachable
        expr: resalehub_peer_up == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The node cannot reach {{ $labels.peer }}."
          action: >-
            Start that node, or list its new address in the option join. If it is lost, run
            `ctl remove NODE --dead`. If the market is down, `/readyz` names the cause and the
            next step.
      - alert: NodeSick
        expr: resalehub_node_unwell{cause=~".*_disk|.*_link|stalling"} > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The node leads nothing, and its state is {{ $labels.cause }}."
          action: "`resalehub ctl health` names the cause. See docs/operate/health.md in the manual."
      - alert: SyncsSlow
        expr: >-
          rate(resalehub_log_sync_duration_seconds_sum[5m]) /
          rate(resalehub_log_sync_duration_seconds_count[5m]) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A sync of the disk takes over 100 ms. If most nodes say so, every change waits.
          action: Look for errors in dmesg, a throttled volume, or other programs that use the disk.
      - alert: RoundTripsSlow
        expr: >-
          rate(resalehub_peer_round_trip_seconds_sum[5m]) /
          rate(resalehub_peer_round_trip_seconds_count[5m]) > 0.4
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A round trip to {{ $labels.peer }} takes over 400 ms."
          action: Look for a full link or lost packets. `resalehub ctl health` shows all links.
      - alert: ReplicasMissing
        expr: resalehub_replicas_missing > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Partitions have too few replicas. One more failure may stop them.
          action: Undo a drain with `ctl keep NODE`, start the lost node, or add another one.
      - alert: ClockWrong
        expr: resalehub_clock_wrong > 0
        labels: { severity: critical }
        annotations:
          summary: The clock of the node is far from those of the others, so it leads nothing.
          action: Correct the clock, and run an NTP client. The node continues by itself.
      - alert: ClockJumped
        expr: resalehub_clock_jump_held > 0
        labels: { severity: critical }
        annotations:
          summary: The clock has jumped. Deadlines that move money keep the earlier time for now.
          action: Correct the clock before clock.jump_hold_ms ends. If it is right, restart a node.
      - alert: BackupTooOld
        expr: >-
          time() - max(max_over_time(resalehub_backup_last_success_timestamp_seconds[1d])) > 1800 +
          3 * (max(resalehub_backup_interval_seconds) > 0)
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: The scheduled backups fail or do not finish.
          action: Run `resalehub doctor`, and look for `backup_failed` in the logs.
      - alert: NoBackups
        expr: >-
          max(resalehub_backup_interval_seconds) == 0 and time() -
          max(max_over_time(resalehub_backup_last_success_timestamp_seconds[2d])) > 2 * 86400
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: No backup is scheduled, and none was made in two days.
          action: Set backup.location and backup.secret.
      - alert: MoneyPaused
        expr: max(resalehub_money_paused) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Money and deadlines wait, because a restore is not confirmed or not finished.
          action: >-
            If this replaces the original, run `ctl restore --confirm`. If that was done, a provider
            does not answer: check its key at /owner/services.
      - alert: RehearsalFailed
        expr: max(resalehub_backup_rehearsal_failed) > 0
        labels: { severity: critical }
        annotations:
          summary: The newest backup could not be restored and verified.
          action: "`resalehub doctor` has the reason. Remove it, then run `backup rehearse`."
      - alert: RehearsalSkipped
        expr: max(resalehub_backup_rehearsal_skipped) > 0
        labels: { severity: warning }
        annotations:
          summary: The disk is too small to rehearse a restore.
          action: Add space, or run `resalehub backup rehearse` daily on another machine.
      - alert: DataDamaged
        expr: resalehub_data_damaged > 0
        labels: { severity: critical }
        annotations:
          summary: The node has damaged data, and cannot rebuild it now.
          action: The log line `data_damaged` and `resalehub doctor` name the next step.
      - alert: NodeRebuilt
        expr: resalehub_node_rebuilt > 0
        labels: { severity: warning }
        annotations:
          summary: The node has replaced damaged data by that of the others.
          action: Check its disk and memory. The alert ends with its next restart.
      - alert: ReplicasDiffer
        expr: increase(resalehub_replica_differences_total[1h]) > 0
        labels: { severity: critical }
        annotations:
          summary: Replicas of a partition have different rows.
          action: A node in the minority rebuilds itself. Run `resalehub verify` afterwards.
      - alert: EntriesLost
        expr: resalehub_entry_losses_total > 0
        labels: { severity: warning }
        annotations:
          summary: The disk of the node has lost synced writes, or was rolled back.
          action: The leader has sent them again. Find the cause; a restart ends the alert.
      - alert: DataOlderThanBackup
        expr: resalehub_data_older_than_backup > 0
        labels: { severity: critical }
        annotations:
          summary: The market lacks changes that a backup has. Its disks were probably rolled back.
          action: Restore the backup that `resalehub doctor` names.
      - alert: DeadlinesExtended
        expr: time() - max(resalehub_outage_end_timestamp_seconds) < 3600
        labels: { severity: warning }
        annotations:
          summary: The market was out, so deadlines of people were extended.
          action: If it was not out, correct the clock at once. The log has `outage_recorded`.
      - alert: BooksDiffer
        expr: max(resalehub_books_differences) > 0
        labels: { severity: critical }
        annotations:
          summary: The ledger and the payment provider disagree.
          action: GET /admin/books lists each difference with its transactions.
      - alert: BooksNotCompared
        expr: time() - (max(resalehub_books_compared_timestamp_seconds) != 0) > 2 * 86400
        labels: { severity: warning }
        annotations:
          summary: The ledger has not been compared with the payment provider for two days.
          action: POST /admin/books/compare answers with the reason.
      - alert: PaymentsNeedAttention
        expr: max(resalehub_payments_needing_attention) > 0
        labels: { severity: warning }
        annotations:
          summary: A bank disputes or questions a payment, a refund is stuck, or an order is lost.
          action: GET /admin/payments, and the shop's page /staff/money, list them with their deadlines.
      - alert: PayoutsStuck
        expr: max(resalehub_payouts_stuck) > 0
        labels: { severity: warning }
        annotations:
          summary: A payout has failed, or has waited ten days for money at the provider.
          action: GET /admin/payouts/stuck lists each with its cause.
      - alert: ShipmentsStuck
        expr: max(resalehub_shipments_stuck) > 0
        labels: { severity: warning }
        annotations:
          summary: The carrier has refused a label or does not answer, has not voided one, or has lost a parcel.
          action: GET /admin/shipments/stuck lists each with its cause.
      - alert: LabelsRefused
        expr: >-
          sum(increase(resalehub_carrier_answers_total{call="label",outcome!="accepted"}[6h])) > 4 +
          sum(increase(resalehub_carrier_answers_total{call="label",outcome="accepted"}[6h])) / 4
        labels: { severity: warning }
        annotations:
          summary: The carrier refuses more than a fifth of the labels.
          action: The metric's `outcome` names the side, and the log lines `sendcloud_refused` the field.
      - alert: DiskAlmostFull
        expr: resalehub_disk_space_level > 0
        labels: { severity: critical }
        annotations:
          summary: The node gives up work because its disk is almost full.
          action: Free some space, or move the data to a larger disk.
      - alert: DiskFillsUp
        expr: predict_linear(resalehub_disk_free_bytes[6h], 86400) < 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: At this rate the disk is full within a day.
          action: Enlarge the disk, or add a node.
      - alert: ReplicaUnreachable
        expr: resalehub_members_unreachable > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Another node does not respond. One more failure may stop partitions.
          action: The alert PeerUnreachable names the node, and says what to do.
      - alert: ReplicaBehind
        expr: resalehub_members_behind > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A replica does not catch up.
          action: >-
            Wait if snapshots_received_total increases on its node. Otherwise check its disk,
            network and log.
      - alert: LeadersKeepChanging
        expr: increase(resalehub_elections_won_total[5m]) > 0
        for: 20m
        labels: { severity: warning }
        annotations:
          summary: Leaders fail although the nodes run.
          action: Look for a slow disk (`doctor`), lost packets, or too little processor time.
      - alert: ForeignConnections
        expr: >-
          increase(resalehub_link_faults_total{fault=~"foreign_authority|wrong_name|no_certificate"}[5m])
          > 0
        labels: { severity: warning }
        annotations:
          summary: Something that is not a node connects to links.port.
          action: The log contains its address. Block it.
      - alert: CertificateExpires
        expr: resalehub_certificate_days_left < 21
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.file }} expires in {{ $value }} days."
          action: Renew it. The new file is loaded without a restart.
      - alert: CertificateInvalid
        expr: >-
          increase(resalehub_link_faults_total{fault="expired"}[5m]) > 0 or
          increase(resalehub_link_certificate_reloads_failed_total[5m]) > 0
        labels: { severity: critical }
        annotations:
          summary: A certificate has expired, or its new file is invalid.
          action: Create a new one with `resalehub cert node`. It is loaded without a restart.
      - alert: ServerErrors
        expr: >-
          sum by (instance) (rate(resalehub_http_requests_total{status=~"5.."}[5m])) > 0.01 * sum by
          (instance) (rate(resalehub_http_requests_total[5m]))
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: More than 1 % of the requests fail.
          action: The log lines `request` show which routes fail.
      - alert: PartitionOverloaded
        expr: resalehub_entity_requests_queued_max > 2000
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: A partition gets more requests than it can process.
          action: >-
            Run `ctl top`. If only one node is busy, one entity gets too many requests. Otherwise
            add a node.
      - alert: RequestsRefused
        expr: rate(resalehub_admission_refused_total{cause!="background"}[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A node keeps asking people to try again.
          action: The label `cause` says what is short; see docs/operate/troubleshoot.md.
      - alert: RequestsExpire
        expr: increase(resalehub_entity_requests_expired_total[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Responses take longer than limits.request_deadline_ms.
          action: Check the disk with `doctor`, and the load with `ctl top`.
      - alert: DeliveriesFail
        expr: rate(resalehub_delivery_retries_total[5m]) > rate(resalehub_deliveries_total[5m])
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Entities cannot reach other entities or an external service.
          action: Look for partitions without a leader (`ctl partitions`), and check the providers.
      - alert: DeliveryStuck
        expr: resalehub_oldest_delivery_age_seconds > 900
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A command, an event or a call of a provider has waited for over 15 minutes.
          action: >-
            Look for partitions without a leader (`ctl partitions`). Otherwise `resalehub verify`
            names the sender and the receiver.
      - alert: MessagesFail
        expr: >-
          sum by (channel) (increase(resalehub_message_attempts_total{outcome="failed"}[15m])) > 2 +
          sum by (channel) (increase(resalehub_message_attempts_total{outcome="accepted"}[15m]))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Most attempts on the channel {{ $labels.channel }} fail."
          action: >-
            The log lines `message_not_sent` have the provider's reason. `resalehub doctor
            --providers` sends a test mail.
      - alert: EntityMemoryTooSmall
        expr: rate(resalehub_entity_evictions_total[5m]) > rate(resalehub_reads_total[5m])
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The entities in use do not fit into memory.
          action: Increase entities.memory_bytes, or add a node.
      - alert: EntityFailed
        expr: increase(resalehub_entity_failures_total[5m]) > 0
        labels: { severity: warning }
        annotations:
          summary: The code of an entity threw an exception. The request changed nothing.
          action: Report this bug with the log line `entity_failed` and `ctl inspect ID --history`.
      - alert: VersionsIncompatible
        expr: increase(resalehub_peer_messages_malformed_total[5m]) > 0
        labels: { severity: critical }
        annotations:
          summary: The node cannot decode messages of another one.
          action: Run the same version on all nodes.
