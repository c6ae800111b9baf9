# promtool test rules: each threshold of rules.yml from both sides. Times and numbers are those of the charter, written out by hand.
rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - name: a node that stops answering is critical after 5 minutes, and the cluster is not down
    interval: 1m
    input_series:
      - { series: 'up{job="conclave",instance="n1"}', values: '1x20' }
      - { series: 'up{job="conclave",instance="n2"}', values: '1x20' }
      - { series: 'up{job="conclave",instance="n3"}', values: '1 1 1 0x17' }
      - { series: 'conclave_ready{job="conclave",instance="n1"}', values: '1x20' }
      - { series: 'conclave_ready{job="conclave",instance="n2"}', values: '1x20' }
      - { series: 'conclave_ready{job="conclave",instance="n3"}', values: '1 1 1 _x17' }
    alert_rule_test:
      - { eval_time: 7m, alertname: ConclaveNodeDown, exp_alerts: [] } # down since 3m
      - eval_time: 8m
        alertname: ConclaveNodeDown
        exp_alerts:
          - exp_labels: { severity: critical, job: conclave, instance: n3 }
            exp_annotations:
              summary: n3 is down or not ready
              description: For 5 minutes it could not be scraped, or said that it was not ready. /readyz?verbose says why.
      - { eval_time: 20m, alertname: ConclaveDown, exp_alerts: [] }

  - name: a node that answers and is not ready, too
    interval: 1m
    input_series:
      - { series: 'up{job="conclave",instance="n1"}', values: '1x10' }
      - { series: 'conclave_ready{job="conclave",instance="n1"}', values: '0x10' }
    alert_rule_test:
      - { eval_time: 4m, alertname: ConclaveNodeDown, exp_alerts: [] }
      - eval_time: 5m
        alertname: ConclaveNodeDown
        exp_alerts:
          - exp_labels: { severity: critical, job: conclave, instance: n1 }
            exp_annotations:
              summary: n1 is down or not ready
              description: For 5 minutes it could not be scraped, or said that it was not ready. /readyz?verbose says why.

  - name: nobody ready - one alive without a quorum, two gone - is down
    interval: 1m
    input_series:
      - { series: 'up{job="conclave",instance="n1"}', values: '1x20' }
      - { series: 'up{job="conclave",instance="n2"}', values: '1 1 0x18' }
      - { series: 'up{job="conclave",instance="n3"}', values: '1 1 0x18' }
      - { series: 'conclave_ready{job="conclave",instance="n1"}', values: '1 1 0x18' }
      - { series: 'conclave_ready{job="conclave",instance="n2"}', values: '1 1 stale' }
      - { series: 'conclave_ready{job="conclave",instance="n3"}', values: '1 1 stale' }
    alert_rule_test:
      - { eval_time: 6m, alertname: ConclaveDown, exp_alerts: [] }
      - eval_time: 7m
        alertname: ConclaveDown
        exp_alerts:
          - exp_labels: { severity: critical, job: conclave }
            exp_annotations:
              summary: No node of the cluster can serve
              description: For 5 minutes no node has had a majority behind it. Nothing can be voted or read, but stale reads.

  - name: 4 of 100 requests failing are none of our business, 6 are; refused ones are the clients'
    interval: 1m
    input_series:
      - { series: 'conclave_requests_total{job="conclave",instance="n1",outcome="answered"}', values: '0+90x40' }
      - { series: 'conclave_requests_total{job="conclave",instance="n1",outcome="refused"}', values: '0+6x20 124+4x20' }
      - { series: 'conclave_requests_total{job="conclave",instance="n1",outcome="failed"}', values: '0+2x20 43+3x20' }
      - { series: 'conclave_requests_total{job="conclave",instance="n2",outcome="unknown"}', values: '0+2x20 43+3x20' }
    alert_rule_test:
      - { eval_time: 20m, alertname: ConclaveApiFailures, exp_alerts: [] }
      - eval_time: 30m
        alertname: ConclaveApiFailures
        exp_alerts:
          - exp_labels: { severity: critical, job: conclave }
            exp_annotations:
              summary: 6% of requests fail
              description: Requests that the cluster should have served failed. conclave_refusals_total says with which code.

  - name: no requests are no failures
    interval: 1m
    input_series:
      - { series: 'conclave_requests_total{job="conclave",instance="n1",outcome="failed"}', values: '7x20' }
    alert_rule_test:
      - { eval_time: 15m, alertname: ConclaveApiFailures, exp_alerts: [] }

  - name: 86 % of a disk, of memory and of a queue is told, 84 % of descriptors, of processors and of connections is not
    interval: 1m
    input_series:
      - { series: 'conclave_disk_free_bytes{job="conclave",instance="n1"}', values: '14x10' }
      - { series: 'conclave_disk_size_bytes{job="conclave",instance="n1"}', values: '100x10' }
      - { series: 'process_resident_memory_bytes{job="conclave",instance="n1"}', values: '860x10' }
      - { series: 'conclave_memory_limit_bytes{job="conclave",instance="n1"}', values: '1000x10' }
      - { series: 'process_open_fds{job="conclave",instance="n1"}', values: '84x10' }
      - { series: 'process_max_fds{job="conclave",instance="n1"}', values: '100x10' }
      - { series: 'process_cpu_seconds_total{job="conclave",instance="n1"}', values: '0+100.8x10' } # 1.68 of 2
      - { series: 'conclave_cpus{job="conclave",instance="n1"}', values: '2x10' }
      - { series: 'conclave_loop_idle_seconds_total{job="conclave",instance="n1"}', values: '0+9.6x10' } # busy for 84 %
      - { series: 'conclave_connections{job="conclave",instance="n1"}', values: '3440x10' }
      - { series: 'conclave_connections_limit{job="conclave",instance="n1"}', values: '4096x10' }
      - { series: 'conclave_queue_length{job="conclave",instance="n1",queue="commands"}', values: '10x10' }
      - { series: 'conclave_queue_length{job="conclave",instance="n1",queue="reads"}', values: '7046x10' }
      - { series: 'conclave_queue_limit{job="conclave",instance="n1",queue="commands"}', values: '8192x10' }
      - { series: 'conclave_queue_limit{job="conclave",instance="n1",queue="reads"}', values: '8192x10' }
    alert_rule_test:
      - { eval_time: 4m, alertname: ConclaveResource, exp_alerts: [] }
      - eval_time: 10m
        alertname: ConclaveResource
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave, instance: n1, resource: disk }
            exp_annotations:
              summary: n1 has used 86% of its disk
              description: More than 85 % of something that has an end is in use.
          - exp_labels: { severity: warning, job: conclave, instance: n1, resource: memory }
            exp_annotations:
              summary: n1 has used 86% of its memory
              description: More than 85 % of something that has an end is in use.
          - exp_labels: { severity: warning, job: conclave, instance: n1, resource: queue }
            exp_annotations:
              summary: n1 has used 86.01% of its queue
              description: More than 85 % of something that has an end is in use.

  - name: a standby replaces a voting node, and all running nodes count it
    interval: 1m
    input_series:
      - { series: 'conclave_seats_taken_total{job="conclave",instance="n1"}', values: '3 3 3 4x30' }
      - { series: 'conclave_seats_taken_total{job="conclave",instance="n2"}', values: '3 3 3 4x30' }
      - { series: 'conclave_seats_taken_total{job="conclave",instance="n3"}', values: '_x25 4x10' } # it was down
    alert_rule_test:
      - { eval_time: 2m, alertname: ConclaveSeatTaken, exp_alerts: [] }
      - eval_time: 4m
        alertname: ConclaveSeatTaken
        exp_alerts:
          - exp_labels: { severity: info, job: conclave }
            exp_annotations:
              summary: A standby has replaced a failed voting node
              description: The cluster has one eligible standby less. `conclave log` shows both nodes, and `conclave cluster status` the present state.
      - { eval_time: 28m, alertname: ConclaveSeatTaken, exp_alerts: [] }

  - name: a clock that is off, on either side, and one that is within the bound
    interval: 1m
    input_series:
      - { series: 'conclave_clock_offset_seconds{job="conclave",instance="n1"}', values: '0 0 -0.6x20' }
      - { series: 'conclave_clock_offset_seconds{job="conclave",instance="n2"}', values: '0.4x20' }
      - { series: 'conclave_clock_offset_seconds{job="conclave",instance="n3"}', values: '0x9 7200x12' }
    alert_rule_test:
      - { eval_time: 6m, alertname: ConclaveClockOff, exp_alerts: [] }
      - eval_time: 7m
        alertname: ConclaveClockOff
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave, instance: n1 }
            exp_annotations: &half
              summary: The clock of n1 is 600ms off
              description: The node does not lead while its clock is more than half a second from the cluster's time. Is NTP running there?
      - eval_time: 15m
        alertname: ConclaveClockOff
        exp_alerts:
          - { exp_labels: { severity: warning, job: conclave, instance: n1 }, exp_annotations: *half }
          - exp_labels: { severity: warning, job: conclave, instance: n3 }
            exp_annotations:
              summary: The clock of n3 is 2h 0m 0s off
              description: The node does not lead while its clock is more than half a second from the cluster's time. Is NTP running there?

  # Time begins at 0: 2592000 is 30 days, 604800 is 7.
  - name: a certificate with 30 days and an hour left, and one with 7 days and an hour; a CA with more, and a node without TLS
    interval: 1m
    input_series:
      - { series: 'conclave_certificate_expiry_timestamp_seconds{job="conclave",instance="n1",certificate="node"}', values: '2595600x130' }
      - { series: 'conclave_certificate_expiry_timestamp_seconds{job="conclave",instance="n1",certificate="ca"}', values: '315360000x130' }
      - { series: 'conclave_certificate_expiry_timestamp_seconds{job="conclave",instance="n2",certificate="node"}', values: '608400x130' }
      - { series: 'conclave_ready{job="conclave",instance="n3"}', values: '1x130' }
    alert_rule_test:
      - eval_time: 1h
        alertname: ConclaveCertificateSoon
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave, instance: n2, certificate: node }
            exp_annotations:
              summary: 'The certificate "node" of n2 expires in 7d 0h 0m 0s'
              description: &renew When it has expired, nobody can connect. Renew it, and send SIGHUP to the program. A gateway logs why ACME fails.
      - { eval_time: 1h, alertname: ConclaveCertificateUrgent, exp_alerts: [] }
      - eval_time: 2h
        alertname: ConclaveCertificateSoon
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave, instance: n1, certificate: node }
            exp_annotations: { summary: 'The certificate "node" of n1 expires in 29d 23h 0m 0s', description: *renew }
          - exp_labels: { severity: warning, job: conclave, instance: n2, certificate: node }
            exp_annotations: { summary: 'The certificate "node" of n2 expires in 6d 23h 0m 0s', description: *renew }
      - eval_time: 2h
        alertname: ConclaveCertificateUrgent
        exp_alerts:
          - exp_labels: { severity: critical, job: conclave, instance: n2, certificate: node }
            exp_annotations: { summary: 'The certificate "node" of n2 expires in 6d 23h 0m 0s', description: *renew }

  - name: certificates of gateways for 90, 64 and 45 days, a day after their renewal is due at a third, and one that is not renewed
    interval: 1m
    input_series:
      - { series: 'conclave_certificate_expiry_timestamp_seconds{job="conclave-web",instance="w90",certificate="web"}', values: '2505600x130' }
      - { series: 'conclave_certificate_expiry_timestamp_seconds{job="conclave-web",instance="w64",certificate="web"}', values: '1756800x130' }
      - { series: 'conclave_certificate_expiry_timestamp_seconds{job="conclave-web",instance="w45",certificate="web"}', values: '1209600x130' }
      - { series: 'conclave_certificate_expiry_timestamp_seconds{job="conclave-web",instance="late",certificate="web"}', values: '954000x130' }
    alert_rule_test:
      - eval_time: 1h
        alertname: ConclaveCertificateSoon
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave-web, instance: late, certificate: web }
            exp_annotations: { summary: 'The certificate "web" of late expires in 11d 0h 0m 0s', description: *renew }

  - name: a web gateway that does not run, and one that reaches no node
    interval: 1m
    input_series:
      - { series: 'up{job="conclave-web",instance="w1"}', values: '1 0x10' }
      - { series: 'up{job="conclave-web",instance="w2"}', values: '1x10' }
      - { series: 'conclave_web_ready{job="conclave-web",instance="w2"}', values: '1 1 0x10' }
    alert_rule_test:
      - { eval_time: 5m, alertname: ConclaveWebDown, exp_alerts: [] }
      - eval_time: 6m
        alertname: ConclaveWebDown
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave-web, instance: w1 }
            exp_annotations:
              summary: The web gateway w1 is down or reaches no node
              description: &pages For 5 minutes people could not use the pages of this gateway. Its /readyz says why.
      - eval_time: 7m
        alertname: ConclaveWebDown
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave-web, instance: w1 }
            exp_annotations: { summary: The web gateway w1 is down or reaches no node, description: *pages }
          - exp_labels: { severity: warning, job: conclave-web, instance: w2 }
            exp_annotations: { summary: The web gateway w2 is down or reaches no node, description: *pages }

  - name: a poll that is not closed, and one that few vote in
    interval: 1m
    input_series:
      - { series: 'conclave_polls_overdue_seconds{job="conclave",instance="n1"}', values: '0x5 60 61 120 180 240 300' }
      - { series: 'conclave_polls_overdue_seconds{job="conclave",instance="n2"}', values: '0x10' } # it cannot know
      - { series: 'conclave_polls_slow{job="conclave",instance="n1"}', values: '0 0 2x10' }
    alert_rule_test:
      - { eval_time: 7m, alertname: ConclavePollOverdue, exp_alerts: [] }
      - eval_time: 8m
        alertname: ConclavePollOverdue
        exp_alerts:
          - exp_labels: { severity: info, job: conclave }
            exp_annotations:
              summary: A poll should have closed 2m 0s ago
              description: The leader closes polls when their time is over. So the cluster has no leader, or the leader's clock is behind.
      - { eval_time: 6m, alertname: ConclavePollSlow, exp_alerts: [] }
      - eval_time: 7m
        alertname: ConclavePollSlow
        exp_alerts:
          - exp_labels: { severity: info, job: conclave }
            exp_annotations:
              summary: 2 open polls have passed half of their time with less than half of their votes
              description: '`conclave poll roll POLL` lists who has not voted.'

  - name: a poll that waits for its trustees
    interval: 1m
    input_series:
      - { series: 'conclave_polls_awaiting_trustees_seconds{job="conclave",instance="n1"}', values: '840 900 960 0' }
    alert_rule_test:
      - { eval_time: 1m, alertname: ConclaveTrusteesLate, exp_alerts: [] }
      - eval_time: 2m
        alertname: ConclaveTrusteesLate
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave }
            exp_annotations:
              summary: A sealed or secret poll has waited 16m 0s for its trustees
              description: '`conclave poll show POLL` names those that have not answered.'
      - { eval_time: 3m, alertname: ConclaveTrusteesLate, exp_alerts: [] }

  - name: a node that sends forged commands
    interval: 1m
    input_series:
      - { series: 'conclave_peer_forgeries{job="conclave",instance="n1",peer="3"}', values: '0 0 1 1' }
      - { series: 'conclave_peer_forgeries{job="conclave",instance="n2",peer="3"}', values: '0 0 1 1' }
      - { series: 'conclave_peer_forgeries{job="conclave",instance="n1",peer="2"}', values: '0x3' }
    alert_rule_test:
      - { eval_time: 1m, alertname: ConclaveForgery, exp_alerts: [] }
      - eval_time: 2m
        alertname: ConclaveForgery
        exp_alerts:
          - exp_labels: { severity: critical, job: conclave, peer: '3' }
            exp_annotations:
              summary: Node 3 has sent forged commands
              description: The other nodes have refused them. Stop that node, and check its program and its machine.

  - name: a node that is halted for a minute is critical, until it goes on
    interval: 1m
    input_series:
      - { series: 'conclave_halted_entry{job="conclave",instance="n1"}', values: '0 0 57 57 57 0' }
    alert_rule_test:
      - { eval_time: 2m, alertname: ConclaveHalted, exp_alerts: [] }
      - eval_time: 3m
        alertname: ConclaveHalted
        exp_alerts:
          - exp_labels: { severity: critical, job: conclave, instance: n1 }
            exp_annotations:
              summary: n1 cannot apply an entry of the log
              description: It has met a bug. If most nodes are halted, nobody can vote until a chair runs the command that conclave status shows.
      - { eval_time: 5m, alertname: ConclaveHalted, exp_alerts: [] }
