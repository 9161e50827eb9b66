# Prometheus alert rules. They assume one job per cluster, with a name that starts with
# "muster". Prefix each runbook_url with the URL of your copy of the manual.
groups:
  - name: muster
    rules:
      - alert: MusterNoLeader
        expr: max by (job) (muster_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No member of {{ $labels.job }} leads"
          runbook_url: docs/musterd/musterctl.md#musternoleader
      - alert: MusterTwoLeaders
        expr: count by (job) (muster_leader == 1) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Several members of {{ $labels.job }} lead"
          runbook_url: docs/musterd/musterctl.md#mustertwoleaders
      - alert: MusterMemberDown
        expr: up{job=~"muster.*"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"
          runbook_url: docs/musterd/musterctl.md#mustermemberdown
      - alert: MusterNoVoterToSpare
        expr: >-
          max by (job) (muster_voters_live) < max by (job) (muster_voters)
          and max by (job) (muster_voters_live) - 1 <= max by (job) (muster_voters) / 2
          or max by (job) (muster_voters_spare) == 0 and max by (job) (muster_voters) > 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has lost voters, and one more loss leaves no majority"
          runbook_url: docs/musterd/musterctl.md#musternovotertospare
      - alert: MusterMemberNotReady
        expr: muster_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          runbook_url: docs/musterd/musterctl.md#mustermembernotready
      - alert: MusterRedisLost
        expr: muster_store_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot reach Redis"
          runbook_url: docs/musterd/musterctl.md#musterredislost
      - alert: MusterLeaderChangesOften
        expr: max by (job) (increase(muster_leader_changes_total[30m])) > 4
        labels: {severity: warning}
        annotations:
          summary: "The leader of {{ $labels.job }} keeps changing"
          runbook_url: docs/musterd/musterctl.md#musterleaderchangesoften
      - alert: MusterRenewalsLate
        expr: >-
          increase(muster_renewal_delay_seconds_count[15m])
          - ignoring (le) increase(muster_renewal_delay_seconds_bucket{le="0.25"}[15m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} renews its lease late"
          runbook_url: docs/musterd/musterctl.md#musterrenewalslate
      - alert: MusterProgramNotRunning
        expr: max by (job) (muster_program_running) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The program of {{ $labels.job }} is not running"
          runbook_url: docs/musterd/musterctl.md#musterprogramnotrunning
      - alert: MusterProgramFailing
        expr: sum by (job) (increase(muster_events_total{event="program_failed"}[15m])) > 2
        labels: {severity: warning}
        annotations:
          summary: "The program of {{ $labels.job }} keeps exiting"
          runbook_url: docs/musterd/musterctl.md#musterprogramfailing
      - alert: MusterPolicyFaulty
        expr: sum by (job) (increase(muster_events_total{event="policy_fault"}[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "The recovery policy of {{ $labels.job }} makes invalid decisions"
          runbook_url: docs/musterd/musterctl.md#musterpolicyfaulty
      - alert: MusterPolicyStuck
        expr: max by (job, member) (muster_policy_unfinished_seconds) > 3600
        labels: {severity: warning}
        annotations:
          summary: "The recovery policy of {{ $labels.job }} does not finish its work"
          runbook_url: docs/musterd/musterctl.md#musterpolicystuck
      - alert: MusterUnhealthy
        expr: >-
          muster_health_score <= 0.6
          unless (muster_health_score == 0.5 and muster_program_running == 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is unhealthy"
          runbook_url: docs/musterd/musterctl.md#musterunhealthy
      - alert: MusterDiskFailing
        expr: increase(muster_disk_failures_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is failing"
          runbook_url: docs/musterd/musterctl.md#musterdiskfailing
      - alert: MusterActionsFailing
        expr: >-
          sum by (job) (increase(
            muster_action_results_total{result=~"failed|timed_out|unverified|unknown"}[1h])) > 2
        labels: {severity: warning}
        annotations:
          summary: "Recovery actions of {{ $labels.job }} fail"
          runbook_url: docs/musterd/musterctl.md#musteractionsfailing
      - alert: MusterStorm
        expr: max by (job) (muster_storm) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A storm blocks the recovery of {{ $labels.job }}"
          runbook_url: docs/musterd/musterctl.md#musterstorm
      - alert: MusterRecoveryOff
        expr: max by (job) (muster_paused + muster_dry_run) > 0
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: "Recovery of {{ $labels.job }} has been paused or in dry run for hours"
          runbook_url: docs/musterd/musterctl.md#musterrecoveryoff
      - alert: MusterWorkUnknown
        expr: increase(muster_events_total{event="work_alert"}[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has a work item with an unknown outcome"
          runbook_url: docs/musterd/musterctl.md#musterworkunknown
      - alert: MusterWrongTokens
        expr: increase(muster_api_requests_total{code="401"}[15m]) > 10
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is receiving unauthenticated requests"
          runbook_url: docs/musterd/musterctl.md#musterwrongtokens
