# promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 5m
tests:
  - name: a missing majority is no problem until changes wait for a day
    interval: 5m
    input_series:
      - { series: 'kinfolio_quorum{instance="nas"}', values: 0x700 }
      - { series: 'kinfolio_edits_pending{instance="nas"}', values: 0x350 3x350 }
    alert_rule_test:
      - { eval_time: 40h, alertname: KinfolioEditsWait, exp_alerts: [] }
      - eval_time: 55h
        alertname: KinfolioEditsWait
        exp_alerts:
          - exp_labels: { instance: nas, severity: warning }
            exp_annotations:
              summary: Changes have waited for a majority for a day. Switch another device on.
  - name: a backup that fails is reported although its message changes
    interval: 5m
    input_series:
      - { series: 'kinfolio_bucket_up{trouble="one"}', values: 0x40 stale }
      - { series: 'kinfolio_bucket_up{trouble="another"}', values: _x40 0x60 }
    alert_rule_test:
      - eval_time: 7h
        alertname: KinfolioBackupFails
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The backup does not work. `kinfolio status` says why.
