# promtool test rules deploy/alerts_test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="juno",instance="n1"}', values: '1x20' }
      - { series: 'up{job="juno",instance="n2"}', values: '1x3 0x17' }
      - { series: 'juno_has_quorum{job="juno",instance="n1"}', values: '1x20' }
      - { series: 'juno_has_quorum{job="juno",instance="n2"}', values: '1x3 _x17' }
      - { series: 'juno_commit_index{job="juno",instance="n1"}', values: '0+1000x20' }
      - { series: 'juno_applied_index{job="juno",instance="n1"}', values: '0+1000x20' }
      - { series: 'juno_evidence_total{job="juno",instance="n1"}', values: '0x20' }
      - { series: 'juno_disk_free_bytes{job="juno",instance="n1"}', values: '9e9x20' }
    alert_rule_test:
      # One of the nodes was killed: that it is down, and nothing else.
      - eval_time: 15m
        alertname: JunoNodeDown
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: n2 }
            exp_annotations:
              summary: n2 does not answer; the cluster bears one failure less.
      - { eval_time: 15m, alertname: JunoNoQuorum, exp_alerts: [] }
      - { eval_time: 15m, alertname: JunoNodeBehind, exp_alerts: [] }
      - { eval_time: 15m, alertname: JunoEvidence, exp_alerts: [] }
      - { eval_time: 15m, alertname: JunoDiskLow, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'juno_has_quorum{job="juno",instance="n1"}', values: '1x3 0x17' }
      - { series: 'juno_has_quorum{job="juno",instance="n2"}', values: '1x3 0x17' }
      - { series: 'juno_commit_index{job="juno",instance="n1"}', values: '900000x20' }
      - { series: 'juno_applied_index{job="juno",instance="n1"}', values: '900000x20' }
      - { series: 'juno_applied_index{job="juno",instance="n2"}', values: '100x20' }
      - { series: 'juno_disk_free_bytes{job="juno",instance="n1"}', values: '1e9x20' }
      - { series: 'juno_disk_inodes_low{job="juno",instance="n1"}', values: '1x20' }
      - { series: 'juno_clock_offset_seconds{job="juno",instance="n1"}', values: '-60x20' }
      - { series: 'juno_clock_offset_seconds{job="juno",instance="n2"}', values: '0x8 -60 -60 0x9' }
    alert_rule_test:
      - eval_time: 10m
        alertname: JunoClockOffset
        exp_alerts:
          - exp_labels: { severity: page, job: juno, instance: n1 }
            exp_annotations:
              summary: The clock of n1 is 60 s off the ledger's time.
      - eval_time: 10m
        alertname: JunoInodesLow
        exp_alerts:
          - exp_labels: { severity: page, job: juno, instance: n1 }
            exp_annotations:
              summary: The disk of n1 has few inodes left; it stops at 64.
      - eval_time: 10m
        alertname: JunoNoQuorum
        exp_alerts:
          - exp_labels: { severity: page, job: juno }
            exp_annotations:
              summary: No node of juno hears from a quorum; nothing is committed.
      - eval_time: 15m
        alertname: JunoNodeBehind
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: n2 }
            exp_annotations:
              summary: n2 is 899900 entries behind and does not catch up.
  # One voter stalls, then a second. The others have no work, and notice nothing.
  - interval: 1m
    input_series:
      - { series: 'juno_writable{job="juno",instance="n1"}', values: '1x30' }
      - { series: 'juno_is_voter{job="juno",instance="n1"}', values: '1x30' }
      - { series: 'juno_writable{job="juno",instance="n2"}', values: '1x14 0x15' }
      - { series: 'juno_is_voter{job="juno",instance="n2"}', values: '1x30' }
      - { series: 'juno_writable{job="juno",instance="n3"}', values: '0x30' }
      - { series: 'juno_is_voter{job="juno",instance="n3"}', values: '1x30' }
      - { series: 'juno_failures_tolerated{job="juno",instance="n1"}', values: '1x30' }
    alert_rule_test:
      - { eval_time: 12m, alertname: JunoNotWritable, exp_alerts: [] }
      - eval_time: 12m
        alertname: JunoNodeStalled
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: n3 }
            exp_annotations:
              summary: n3 does not complete writes; its /readyz says why.
      - eval_time: 18m
        alertname: JunoNotWritable
        exp_alerts:
          - exp_labels: { severity: page, job: juno }
            exp_annotations:
              summary: No write to juno can commit; juno status says why.
  # An embedded ledger has stopped, and its process with it.
  - interval: 1m
    input_series:
      - { series: 'up{job="juno",instance="n1"}', values: '1x3 0x7' }
    alert_rule_test:
      - { eval_time: 3m, alertname: JunoNotWritable, exp_alerts: [] }
      - eval_time: 7m
        alertname: JunoNotWritable
        exp_alerts:
          - exp_labels: { severity: page, job: juno }
            exp_annotations:
              summary: No write to juno can commit; juno status says why.
  # n1 is idle and cosigned. The witness refuses n2, whose archiver has stopped too.
  - interval: 1m
    input_series:
      - { series: 'juno_cosignature_age_seconds{job="juno",instance="n1"}', values: '9000+60x20' }
      - { series: 'juno_cosigned_index{job="juno",instance="n1"}', values: '9x20' }
      - { series: 'juno_applied_index{job="juno",instance="n1"}', values: '9x20' }
      - { series: 'juno_witness_failing{job="juno",instance="n1"}', values: '0x20' }
      - { series: 'juno_archive_age_seconds{job="juno",instance="n1"}', values: '30x20' }
      - { series: 'juno_cosignature_age_seconds{job="juno",instance="n2"}', values: '9000+60x20' }
      - { series: 'juno_cosigned_index{job="juno",instance="n2"}', values: '5x20' }
      - { series: 'juno_applied_index{job="juno",instance="n2"}', values: '9x20' }
      - { series: 'juno_witness_failing{job="juno",instance="n2"}', values: '1x20' }
      - { series: 'juno_archive_age_seconds{job="juno",instance="n2"}', values: '3700+60x20' }
    alert_rule_test:
      - eval_time: 18m
        alertname: JunoWitnessFailing
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: n2 }
            exp_annotations:
              summary: A witness refuses n2 or does not answer.
      - eval_time: 18m
        alertname: JunoCosignatureOld
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: n2 }
            exp_annotations:
              summary: No witness has cosigned the newest entries of n2.
      - eval_time: 18m
        alertname: JunoArchiveOld
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: n2 }
            exp_annotations:
              summary: n2 has not been archived for over an hour.
  # One node archives for the cluster juno. Nobody has ever archived the single node of shop.
  - interval: 1m
    input_series:
      - { series: 'juno_archive_age_seconds{job="juno",instance="n1"}', values: '30x20' }
      - { series: 'juno_archive_configured{job="juno",instance="n2"}', values: '1x20' }
      - { series: 'juno_archive_configured{job="shop",instance="s1"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 10m, alertname: JunoNeverArchived, exp_alerts: [] }
      - eval_time: 18m
        alertname: JunoNeverArchived
        exp_alerts:
          - exp_labels: { severity: ticket, job: shop }
            exp_annotations:
              summary: shop has an archive, but no round has ever succeeded.
  - interval: 1m
    input_series:
      - { series: 'juno_damaged{job="juno",instance="n1"}', values: '1x120' }
      - { series: 'juno_damaged{job="juno",instance="n2"}', values: '0x7 1 1 0x111' }
      - { series: 'juno_damage_repaired_total{job="juno",instance="n1"}', values: '0x120' }
      - { series: 'juno_damage_repaired_total{job="juno",instance="n2"}', values: '0x9 1x110' }
      - { series: 'juno_scrub_age_seconds{job="juno",instance="n1"}', values: '300000+60x120' }
      - { series: 'juno_scrub_age_seconds{job="juno",instance="n2"}', values: '-1x120' }
    alert_rule_test:
      - eval_time: 12m
        alertname: JunoDamaged
        exp_alerts:
          - exp_labels: { severity: page, job: juno, instance: n1 }
            exp_annotations:
              summary: n1 has damage that it cannot repair; see juno status.
      - eval_time: 12m
        alertname: JunoDamageRepaired
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: n2 }
            exp_annotations:
              summary: n2 has repaired damaged files; check its disk.
      - { eval_time: 90m, alertname: JunoDamageRepaired, exp_alerts: [] }
      - eval_time: 90m
        alertname: JunoScrubOld
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: n1 }
            exp_annotations:
              summary: n1 has not completed a scrub for three days.

  # One gateway dies, and the other loses its signer. Then both targets vanish, and the node fails.
  - interval: 1m
    input_series:
      - { series: 'juno_writable{job="juno",instance="n1"}', values: '1x39 0x10' }
      - { series: 'up{job="juno",instance="g1",part="gateway"}', values: '1 0x18 stale' }
      - { series: 'up{job="juno",instance="g2",part="gateway"}', values: '1x19 stale' }
      - series: 'juno_writable{job="juno",instance="g2",part="gateway"}'
        values: '1x9 0x9 stale'
    alert_rule_test:
      - eval_time: 8m
        alertname: JunoGatewayDown
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: g1, part: gateway }
            exp_annotations:
              summary: The gateway g1 does not answer.
      - { eval_time: 8m, alertname: JunoNodeDown, exp_alerts: [] }
      - { eval_time: 8m, alertname: JunoNoGateway, exp_alerts: [] }
      - eval_time: 12m
        alertname: JunoNoGateway
        exp_alerts: &noGateway
          - exp_labels: { severity: page, job: juno }
            exp_annotations:
              summary: The nodes of juno work, but no gateway completes writes.
      - { eval_time: 35m, alertname: JunoNoGateway, exp_alerts: *noGateway }
      - { eval_time: 45m, alertname: JunoNoGateway, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'juno_query_oldest_seconds{job="juno",instance="g1"}', values: '0+60x9' }
      - { series: 'juno_query_waiting{job="juno",instance="g1",reason="lock"}', values: '1 0 2x7' }
    alert_rule_test:
      - { eval_time: 2m, alertname: JunoQueryLong, exp_alerts: [] }
      - eval_time: 3m
        alertname: JunoQueryLong
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: g1 }
            exp_annotations:
              summary: A statement at g1 has run for over two minutes.
      - { eval_time: 6m, alertname: JunoQueriesWaiting, exp_alerts: [] }
      - eval_time: 8m
        alertname: JunoQueriesWaiting
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: g1, reason: lock }
            exp_annotations:
              summary: Statements at g1 keep waiting for a lock.
  # The books of one gateway are separate ledgers.
  - interval: 1m
    input_series:
      - { series: 'juno_commit_index{job="juno",instance="g",book="a"}', values: '900000x20' }
      - { series: 'juno_applied_index{job="juno",instance="g",book="b"}', values: '5x20' }
      - { series: 'juno_book_open{job="juno",instance="g",book="c"}', values: '0x20' }
      - series: 'juno_token_expiry_seconds{job="juno",instance="g",book="a"}'
        values: '605100-60x20'
    alert_rule_test:
      - { eval_time: 15m, alertname: JunoNodeBehind, exp_alerts: [] }
      - { eval_time: 4m, alertname: JunoTokenExpires, exp_alerts: [] }
      - eval_time: 6m
        alertname: JunoTokenExpires
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: g, book: a }
            exp_annotations:
              summary: A token of g expires within a week.
      - eval_time: 6m
        alertname: JunoBookUnavailable
        exp_alerts:
          - exp_labels: { severity: page, job: juno, instance: g, book: c }
            exp_annotations:
              summary: g cannot open the book c.
  # The standby s1 keeps up, and s2 cannot follow its archive.
  - interval: 1m
    input_series:
      - { series: 'juno_standby_lag_seconds{job="juno",instance="s1"}', values: '59x20' }
      - { series: 'juno_standby_lag_seconds{job="juno",instance="s2"}', values: '1+60x20' }
    alert_rule_test:
      - { eval_time: 14m, alertname: JunoStandbyBehind, exp_alerts: [] }
      - eval_time: 16m
        alertname: JunoStandbyBehind
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: s2 }
            exp_annotations:
              summary: The standby s2 is over ten minutes behind the archive.
  # The primary p1 is healthy, p2 uploads slowly, and p3 not at all. The standby s2 lacks a key.
  - interval: 1m
    input_series:
      - { series: 'juno_archive_uploads_total{job="juno",instance="p1"}', values: '0+12x30' }
      - { series: 'juno_archive_upload_seconds_total{job="juno",instance="p1"}', values: '0+1x30' }
      - { series: 'juno_archive_uploads_total{job="juno",instance="p2"}', values: '0+12x30' }
      - { series: 'juno_archive_upload_seconds_total{job="juno",instance="p2"}', values: '0+12x30' }
      - { series: 'juno_archive_down{job="juno",instance="p3"}', values: '1x30' }
      - { series: 'juno_writable{job="juno",instance="p1"}', values: '1x30' }
      - { series: 'juno_writable{job="juno",instance="s1"}', values: '0x30' }
      - { series: 'juno_standby_unfit{job="juno",instance="s1"}', values: '0x30' }
      - { series: 'juno_standby_unfit{job="juno",instance="s2"}', values: '1x30' }
    alert_rule_test:
      - { eval_time: 20m, alertname: JunoNodeStalled, exp_alerts: [] }
      - eval_time: 20m
        alertname: JunoArchiveSlow
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: p2 }
            exp_annotations:
              summary: The uploads of p2 are slow or fail often, which delays every write.
      - eval_time: 2m
        alertname: JunoArchiveDown
        exp_alerts:
          - exp_labels: { severity: page, job: juno, instance: p3 }
            exp_annotations:
              summary: p3 cannot commit in its archive, so writes have stopped.
      - eval_time: 6m
        alertname: JunoStandbyUnfit
        exp_alerts:
          - exp_labels: { severity: ticket, job: juno, instance: s2 }
            exp_annotations:
              summary: The standby s2 could not take over; its log says why.
