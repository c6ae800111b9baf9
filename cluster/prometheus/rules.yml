# Alerts for a Conclave cluster, with the thresholds of the governance team's charter:
#
#   critical  down for more than 5 minutes; more than 5 % of requests failing
#   warning   latency 50 % above the usual one; any resource more than 85 % used
#   info      a poll is closed too late
#
# Certificates and backups are not in the charter. For a certificate there is a warning 30 days before the expiry, and a critical alert 7
# days before. A gateway's warning comes at 12 days, because ACME renews a certificate of 45 days when 15 are left.
# A backup that cannot be restored is critical, and one that is missing or two days old is a warning.
#
# Nodes are scraped with the label job="conclave" (prometheus.yml here). If there are several clusters, the label `assembly` must tell them
# apart. docs/operating/OPERATIONS.md and docs/reference/OPERATING.md explain each alert.
# `promtool check rules` and `promtool test rules rules_*test.yml` check this file.
groups:
  - name: conclave-records
    rules:
      - record: conclave:requests_failed:ratio_rate5m
        expr: |
          sum by (job, assembly) (rate(conclave_requests_total{outcome=~"failed|unknown"}[5m]))
            / (sum by (job, assembly) (rate(conclave_requests_total[5m])) > 0)

      # The latency of commands now, and its usual value: the average of a day. This is the mean, not a
      # percentile, because every answer affects it.
      - record: conclave:command_seconds:mean5m
        expr: |
          sum by (job, assembly) (rate(conclave_request_duration_seconds_sum{kind="command"}[5m]))
            / (sum by (job, assembly) (rate(conclave_request_duration_seconds_count{kind="command"}[5m])) > 0)
      - record: conclave:command_seconds:usual
        expr: avg_over_time(conclave:command_seconds:mean5m[1d] offset 1h)

      # The used fraction of each limited resource.
      - record: conclave:resource:used_ratio
        labels: { resource: disk }
        expr: 1 - conclave_disk_free_bytes / (conclave_disk_size_bytes > 0)
      - record: conclave:resource:used_ratio
        labels: { resource: memory }
        expr: process_resident_memory_bytes{job="conclave"} / (conclave_memory_limit_bytes > 0)
      - record: conclave:resource:used_ratio
        labels: { resource: files }
        expr: process_open_fds{job="conclave"} / (process_max_fds{job="conclave"} > 0)
      - record: conclave:resource:used_ratio
        labels: { resource: cpu }
        expr: rate(process_cpu_seconds_total{job="conclave"}[5m]) / (conclave_cpus > 0)
      - record: conclave:resource:used_ratio
        labels: { resource: event_loop }
        expr: 1 - rate(conclave_loop_idle_seconds_total[5m])
      - record: conclave:resource:used_ratio
        labels: { resource: connections }
        expr: conclave_connections / conclave_connections_limit
      - record: conclave:resource:used_ratio
        labels: { resource: queue }
        expr: max without (queue) (conclave_queue_length / conclave_queue_limit)

  - name: conclave-alerts
    rules:
      - alert: ConclaveDown
        expr: count by (job, assembly) (up{job="conclave"}) unless (sum by (job, assembly) (conclave_ready) > 0)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No node of the cluster can serve
          description: For 5 minutes no node has had a majority behind it. Nothing can be voted or read, but stale reads.

      - alert: ConclaveNodeDown
        expr: up{job="conclave"} == 0 or conclave_ready == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} is down or not ready'
          description: For 5 minutes it could not be scraped, or said that it was not ready. /readyz?verbose says why.

      - alert: ConclaveHalted
        expr: conclave_halted_entry > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} cannot apply an entry of the log'
          description: It has met a bug. If most nodes are halted, nobody can vote until a chair runs the command that conclave status shows.

      - alert: ConclaveWebDown
        expr: up{job="conclave-web"} == 0 or conclave_web_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The web gateway {{ $labels.instance }} is down or reaches no node
          description: For 5 minutes people could not use the pages of this gateway. Its /readyz says why.

      - alert: ConclaveApiFailures
        expr: conclave:requests_failed:ratio_rate5m > 0.05
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $value | humanizePercentage }} of requests fail'
          description: Requests that the cluster should have served failed. conclave_refusals_total says with which code.

      - alert: ConclaveSlow
        expr: conclave:command_seconds:mean5m > 1.5 * conclave:command_seconds:usual
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Commands take {{ $value | humanizeDuration }}, half as long again as usual'
          description: conclave_request_stage_duration_seconds says which stage, conclave_log_write_duration_seconds whether it is a disk.

      - alert: ConclaveResource
        expr: conclave:resource:used_ratio > 0.85
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has used {{ $value | humanizePercentage }} of its {{ $labels.resource }}'
          description: More than 85 % of something that has an end is in use.

      - alert: ConclaveForgery
        expr: max by (job, assembly, peer) (conclave_peer_forgeries) > 0
        labels: { severity: critical }
        annotations:
          summary: 'Node {{ $labels.peer }} has sent forged commands'
          description: The other nodes have refused them. Stop that node, and check its program and its machine.

      - alert: ConclaveClockOff
        expr: abs(conclave_clock_offset_seconds) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off'
          description: The node does not lead while its clock is more than half a second from the cluster's time. Is NTP running there?

      - alert: ConclaveCertificateSoon
        expr: |
          conclave_certificate_expiry_timestamp_seconds{certificate!="web"} - time() < 30 * 86400
            or conclave_certificate_expiry_timestamp_seconds{certificate="web"} - time() < 12 * 86400
        for: 5m
        labels: { severity: warning }
        annotations: &certificate
          summary: 'The certificate "{{ $labels.certificate }}" of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}'
          description: When it has expired, nobody can connect. Renew it, and send SIGHUP to the program. A gateway logs why ACME fails.

      - alert: ConclaveCertificateUrgent
        expr: conclave_certificate_expiry_timestamp_seconds - time() < 7 * 86400
        for: 5m
        labels: { severity: critical }
        annotations: *certificate

      # These metrics come from `conclave backup verify --metrics`. A backup with the status 8 can be restored.
      - alert: ConclaveBackupBad
        expr: conclave_backup_verify_status != 0 != 8
        labels: { severity: critical }
        annotations:
          summary: 'The backup on {{ $labels.instance }} fails its verification with status {{ $value }}'
          description: '`conclave restore` would refuse it. `journalctl -u "conclave-backup*"` says why.'

      - alert: ConclaveBackupIncomplete
        expr: conclave_backup_copy_failed == 1 or conclave_backup_private_outdated == 1
        labels: { severity: warning }
        annotations:
          summary: 'The backup on {{ $labels.instance }} lacks its off-site copy or the mail addresses'
          description: '`conclave status --check` says which, and why.'

      - alert: ConclaveBackupOld
        expr: time() - (conclave_backup_saved_timestamp_seconds > 0) > 2 * 86400
        labels: { severity: warning }
        annotations:
          summary: 'The verified backup on {{ $labels.instance }} is {{ $value | humanizeDuration }} old'
          description: The nightly backup fails, or does not run. `journalctl -u "conclave-backup*"` says why.

      - alert: ConclaveBackupMissing
        expr: count by (job, assembly) (up{job="conclave"}) unless on (assembly) conclave_backup_verify_status
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: No backup is being verified
          description: Enable conclave-backup.timer, and let Prometheus scrape its metrics.

      - alert: ConclaveSeatTaken
        expr: max by (job, assembly) (increase(conclave_seats_taken_total[15m])) > 0
        labels: { severity: info }
        annotations:
          summary: A standby has replaced a failed voting node
          description: The cluster has one eligible standby less. `conclave log` shows both nodes, and `conclave cluster status` the present state.

      - alert: ConclavePollOverdue
        expr: max by (job, assembly) (conclave_polls_overdue_seconds) > 60
        for: 1m
        labels: { severity: info }
        annotations:
          summary: 'A poll should have closed {{ $value | humanizeDuration }} ago'
          description: The leader closes polls when their time is over. So the cluster has no leader, or the leader's clock is behind.

      - alert: ConclaveTrusteesLate
        expr: max by (job, assembly) (conclave_polls_awaiting_trustees_seconds) > 900
        labels: { severity: warning }
        annotations:
          summary: 'A sealed or secret poll has waited {{ $value | humanizeDuration }} for its trustees'
          description: '`conclave poll show POLL` names those that have not answered.'

      - alert: ConclavePollSlow
        expr: max by (job, assembly) (conclave_polls_slow) > 0
        for: 5m
        labels: { severity: info }
        annotations:
          summary: '{{ $value }} open polls have passed half of their time with less than half of their votes'
          description: '`conclave poll roll POLL` lists who has not voted.'
