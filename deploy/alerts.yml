# What an operator of a Juno cluster is woken for. Each node is scraped at /metrics of its gateway
# (juno server DIR --gateway ADDRESS). The gateways of the cluster are in the same job, with the
# label part="gateway".
# A primary and its standby count as nodes. The series of juno gateway --books have the label book.
# docs/operate/METRICS.md says what to do about each.
groups:
  - name: juno
    rules:
      - alert: JunoNoQuorum
        expr: max by (job, book) (juno_has_quorum) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: No node of {{ $labels.job }} hears from a quorum; nothing is committed.
      # Whatever the cause: no scraped node completes writes, or more voters fail to than the
      # cluster tolerates, or nothing answers. A halt is JunoHalted.
      - alert: JunoNotWritable
        expr: |
          (
            max by (job, book) (juno_writable) == 0
            or count by (job, book) (juno_is_voter == 1 and (juno_writable == 0 or juno_voting == 0))
              > max by (job, book) (juno_failures_tolerated)
            or max by (job, book) (up{job=~"juno.*"}) == 0
          ) unless max by (job, book) (juno_halted) == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: No write to {{ $labels.job }} can commit; juno status says why.
      - alert: JunoNotVoting
        expr: juno_voting == 0 and juno_is_voter == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} is a voter and does not vote."
      - alert: JunoNodeStalled
        expr: |
          juno_writable == 0 and on (job, book) max by (job, book) (juno_writable) == 1
          unless juno_standby_unfit
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} does not complete writes; its /readyz says why."
      - alert: JunoNodeDown
        expr: up{job=~"juno.*", part!="gateway"} == 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} does not answer; the cluster bears one failure less."
      - alert: JunoGatewayDown
        expr: up{job=~"juno.*", part="gateway"} == 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The gateway {{ $labels.instance }} does not answer."
      # Service discovery drops the target of a deleted pod, so the rule looks back.
      - alert: JunoNoGateway
        expr: |
          max by (job) (juno_writable) == 1
          and count by (job) (count_over_time(up{job=~"juno.*", part="gateway"}[1h]))
          unless max by (job) (juno_writable{part="gateway"}) == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: The nodes of {{ $labels.job }} work, but no gateway completes writes.
      - alert: JunoNodeBehind
        expr: |
          max by (job, book) (juno_commit_index)
          - on (job, book) group_right () juno_applied_index > 100000
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind and does not catch up."
      - alert: JunoQuarantined
        expr: juno_quarantined == 1
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} has another state than the others and is quarantined."
      - alert: JunoEvidence
        expr: increase(juno_evidence_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} has proof that a node contradicts itself."
      - alert: JunoHalted
        expr: max by (job, book) (juno_halted) == 1
        labels: { severity: ticket }
        annotations:
          summary: Administrators have halted {{ $labels.job }}.
      - alert: JunoDeadlinesHeld
        expr: max by (job, book) (juno_deadlines_held) == 1
        labels: { severity: page }
        annotations:
          summary: Scheduled payments of {{ $labels.job }} are not made until juno resume.
      - alert: JunoDiskLow
        expr: juno_disk_free_bytes >= 0 and juno_disk_free_bytes < 5e9
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B left; it stops at 128 MiB."
      - alert: JunoInodesLow
        expr: juno_disk_inodes_low == 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: The disk of {{ $labels.instance }} has few inodes left; it stops at 64.
      - alert: JunoDiskSlow
        expr: juno_disk_wait_seconds > 1
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} waits {{ $value }} s for its disk."
      - alert: JunoDamaged
        expr: juno_damaged == 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} has damage that it cannot repair; see juno status."
      # Damage that is repaired at a start is counted before the first scrape.
      - alert: JunoDamageRepaired
        expr: |
          juno_damage_repaired_total > 0
          unless juno_damage_repaired_total == juno_damage_repaired_total offset 1h
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} has repaired damaged files; check its disk."
      # Raise the threshold if scrub_period is longer than a day.
      - alert: JunoScrubOld
        expr: juno_scrub_age_seconds > 3 * 86400
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} has not completed a scrub for three days."
      # One measurement is reported for a minute, and may be of an entry that was delayed.
      - alert: JunoClockOffset
        expr: abs(juno_clock_offset_seconds) > 5
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value }} s off the ledger's time."
      - alert: JunoWitnessFailing
        expr: juno_witness_failing == 1
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "A witness refuses {{ $labels.instance }} or does not answer."
      # An idle ledger needs no new cosignature.
      - alert: JunoCosignatureOld
        expr: |
          (juno_cosignature_age_seconds > 3600 or juno_cosignature_age_seconds < 0)
          and juno_cosigned_index < juno_applied_index
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "No witness has cosigned the newest entries of {{ $labels.instance }}."
      # Raise the threshold if the rounds run less often than hourly.
      - alert: JunoArchiveOld
        expr: juno_archive_age_seconds > 3600
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} has not been archived for over an hour."
      # One archiver serves a whole cluster, so this fires only if no node has ever had a round.
      # Raise the delay if the first round of a large ledger takes longer.
      - alert: JunoNeverArchived
        expr: max by (job, book) (juno_archive_configured) unless on (job, book) juno_archive_age_seconds
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.job }} has an archive, but no round has ever succeeded."
      - alert: JunoArchiveDown
        expr: juno_archive_down == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot commit in its archive, so writes have stopped."
      # Raise the threshold if the bucket is far away.
      - alert: JunoArchiveSlow
        expr: |
          rate(juno_archive_upload_seconds_total[10m]) / rate(juno_archive_uploads_total[10m]) > 0.5
          or rate(juno_archive_upload_failures_total[10m]) / rate(juno_archive_uploads_total[10m]) > 0.05
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The uploads of {{ $labels.instance }} are slow or fail often, which delays every write."
      - alert: JunoStandbyUnfit
        expr: juno_standby_unfit == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The standby {{ $labels.instance }} could not take over; its log says why."
      - alert: JunoStandbyBehind
        expr: juno_standby_lag_seconds > 600
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The standby {{ $labels.instance }} is over ten minutes behind the archive."
      # Raise the threshold if reports take longer than two minutes.
      - alert: JunoQueryLong
        expr: juno_query_oldest_seconds > 120
        labels: { severity: ticket }
        annotations:
          summary: "A statement at {{ $labels.instance }} has run for over two minutes."
      - alert: JunoQueriesWaiting
        expr: juno_query_waiting > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Statements at {{ $labels.instance }} keep waiting for a {{ $labels.reason }}."
      # Lower the threshold if tokens are valid for less than a week.
      - alert: JunoTokenExpires
        expr: juno_token_expiry_seconds < 7 * 86400
        labels: { severity: ticket }
        annotations:
          summary: "A token of {{ $labels.instance }} expires within a week."
      - alert: JunoTokenFileInvalid
        expr: juno_token_file_invalid == 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot read a token file or one of its lines, and refuses those tokens."
      - alert: JunoBookUnavailable
        expr: juno_book_open == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot open the book {{ $labels.book }}."
