# Alert rules for Prometheus.
groups:
  - name: kinfolio
    rules:
      - alert: KinfolioDown
        expr: up{job="kinfolio"} == 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: >-
            Prometheus cannot reach this device. Check that `kinfolio serve` runs and that the token is valid.
      - alert: KinfolioOriginalsLost
        expr: kinfolio_originals_lost > 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: >-
            No device and no backup holds {{ $value }} originals. Import them again, or connect the device that had them.
      - alert: KinfolioOriginalsDamaged
        expr: kinfolio_scrub_missing > 0
        for: 1h
        labels: { severity: critical }
        annotations:
          summary: >-
            {{ $value }} originals are damaged here, and no other copy was found. Switch the other devices on.
      - alert: KinfolioDeviceDoesNotVote
        expr: kinfolio_standing_good == 0
        for: 1h
        labels: { severity: critical }
        annotations:
          summary: >-
            This device does not vote. `kinfolio status` says why.
      - alert: KinfolioDiskFull
        expr: kinfolio_device_disk_full == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: >-
            The disk of {{ $labels.name }} is full. Free some space.
      - alert: KinfolioDiskLow
        expr: kinfolio_device_disk_free_bytes < 2e9
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: >-
            The disk of {{ $labels.name }} has less than 2 GB left. Free some space.
      - alert: KinfolioEditsWait
        expr: kinfolio_edits_pending > 0 and kinfolio_quorum == 0
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: >-
            Changes have waited for a majority for a day. Switch another device on.
      - alert: KinfolioClockWrong
        expr: abs(kinfolio_device_clock_ahead_seconds) > 300
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: >-
            The clock of {{ $labels.name }} is wrong by {{ $value | humanizeDuration }}. Set it.
      - alert: KinfolioScrubOverdue
        expr: time() - kinfolio_scrub_finished_timestamp_seconds > 60 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: >-
            The originals were not checked for 60 days. Leave this device on for longer.
      - alert: KinfolioBackupFails
        expr: min without (trouble) (kinfolio_bucket_up) == 0
        for: 6h
        labels: { severity: warning }
        annotations:
          summary: >-
            The backup does not work. `kinfolio status` says why.
      - alert: KinfolioBackupBehind
        expr: kinfolio_bucket_originals_waiting > 0 or kinfolio_bucket_blocks_behind > 0
        for: 2d
        labels: { severity: warning }
        annotations:
          summary: >-
            The backup has been incomplete for two days. See `kinfolio status`.
      - alert: KinfolioServerErrors
        expr: rate(kinfolio_http_server_errors_total[10m]) / rate(kinfolio_http_requests_total[10m]) > 0.05
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: >-
            More than 5 % of the requests fail. See the log.
      - alert: KinfolioWrongCredentials
        expr: increase(kinfolio_credentials_refused_total[1h]) > 50
        labels: { severity: warning }
        annotations:
          summary: >-
            Many wrong tokens or passwords were tried. The log names the addresses.
      - alert: KinfolioWebhookFails
        expr: kinfolio_webhooks_failing > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: >-
            A webhook fails. `kinfolio webhooks` says why.
      - alert: KinfolioCertificateExpires
        expr: kinfolio_certificate_expiry_timestamp_seconds - time() < 7 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: >-
            The certificate in --tls-cert expires within a week. Renew it.
