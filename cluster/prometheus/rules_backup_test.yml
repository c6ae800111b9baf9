# promtool test rules: the alerts about backups. They need days, so the rules are evaluated once an hour.
rule_files: [rules.yml]
evaluation_interval: 1h
tests:
  - name: a backup that restore would refuse is critical at once
    interval: 1h
    input_series:
      - { series: 'conclave_backup_verify_status{job="backup",instance="proven"}', values: '0' }
      - { series: 'conclave_backup_verify_status{job="backup",instance="unsigned"}', values: '8' }
      - { series: 'conclave_backup_verify_status{job="backup",instance="damaged"}', values: '1' }
      - { series: 'conclave_backup_verify_status{job="backup",instance="disputed"}', values: '9' }
    alert_rule_test:
      - eval_time: 0m
        alertname: ConclaveBackupBad
        exp_alerts:
          - exp_labels: { severity: critical, job: backup, instance: damaged }
            exp_annotations:
              summary: The backup on damaged fails its verification with status 1
              description: '`conclave restore` would refuse it. `journalctl -u "conclave-backup*"` says why.'
          - exp_labels: { severity: critical, job: backup, instance: disputed }
            exp_annotations:
              summary: The backup on disputed fails its verification with status 9
              description: '`conclave restore` would refuse it. `journalctl -u "conclave-backup*"` says why.'

  - name: a failed copy and missing addresses are warnings
    interval: 1h
    input_series:
      - { series: 'conclave_backup_copy_failed{instance="a"}', values: '0' }
      - { series: 'conclave_backup_copy_failed{instance="b"}', values: '1' }
      - { series: 'conclave_backup_copy_failed{instance="c"}', values: '0' }
      - { series: 'conclave_backup_private_outdated{instance="c"}', values: '1' }
    alert_rule_test:
      - eval_time: 0m
        alertname: ConclaveBackupIncomplete
        exp_alerts:
          - exp_labels: { severity: warning, instance: b }
            exp_annotations:
              summary: The backup on b lacks its off-site copy or the mail addresses
              description: '`conclave status --check` says which, and why.'
          - exp_labels: { severity: warning, instance: c }
            exp_annotations:
              summary: The backup on c lacks its off-site copy or the mail addresses
              description: '`conclave status --check` says which, and why.'

  - name: a cluster without a verified backup is a warning after an hour
    interval: 1h
    input_series:
      - { series: 'up{job="conclave",instance="n1"}', values: '1x3' }
      - { series: 'conclave_backup_verify_status{job="backup",instance="b"}', values: '_ _ 0' }
    alert_rule_test:
      - { eval_time: 0h, alertname: ConclaveBackupMissing, exp_alerts: [] }
      - eval_time: 1h
        alertname: ConclaveBackupMissing
        exp_alerts:
          - exp_labels: { severity: warning, job: conclave }
            exp_annotations:
              summary: No backup is being verified
              description: Enable conclave-backup.timer, and let Prometheus scrape its metrics.
      - { eval_time: 2h, alertname: ConclaveBackupMissing, exp_alerts: [] }

  - name: a backup is old after two days, unless it is not proven
    interval: 49h
    input_series:
      - { series: 'conclave_backup_saved_timestamp_seconds{job="backup",instance="49h"}', values: '1 1' }
      - { series: 'conclave_backup_saved_timestamp_seconds{job="backup",instance="47h"}', values: '7200 7200' }
      - { series: 'conclave_backup_saved_timestamp_seconds{job="backup",instance="damaged"}', values: '0 0' }
    alert_rule_test:
      - eval_time: 49h
        alertname: ConclaveBackupOld
        exp_alerts:
          - exp_labels: { severity: warning, job: backup, instance: 49h }
            exp_annotations:
              summary: The verified backup on 49h is 2d 0h 59m 59s old
              description: The nightly backup fails, or does not run. `journalctl -u "conclave-backup*"` says why.

  - name: a healthy assembly does not hide that another one is down and has no backup
    interval: 1h
    input_series:
      - { series: 'up{job="conclave",assembly="north",instance="a"}', values: '1 1' }
      - { series: 'up{job="conclave",assembly="south",instance="b"}', values: '0 0' }
      - { series: 'conclave_ready{job="conclave",assembly="north",instance="a"}', values: '1 1' }
      - { series: 'conclave_backup_verify_status{job="backup",assembly="north",instance="c"}', values: '0 0' }
    promql_expr_test:
      - expr: count by (alertname, assembly) (ALERTS{alertstate="firing",alertname=~"ConclaveDown|ConclaveBackupMissing"})
        eval_time: 1h
        exp_samples:
          - { labels: '{alertname="ConclaveDown",assembly="south"}', value: 1 }
          - { labels: '{alertname="ConclaveBackupMissing",assembly="south"}', value: 1 }
