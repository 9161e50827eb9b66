# For `promtool test rules`: each alert is silent while all is well, and fires once it is not.
rule_files: [../../../docs/monitoring/alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - series: 'muster_leader{job="muster", instance="n1"}'
        values: 1x9 0x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterNoLeader, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterNoLeader
        exp_alerts:
          - exp_labels: {job: muster, severity: critical}
            exp_annotations:
              summary: No member of muster leads
              runbook_url: docs/musterd/musterctl.md#musternoleader
  - interval: 1m
    input_series:
      - {series: 'muster_leader{job="muster", instance="n1"}', values: 1x40}
      - {series: 'muster_leader{job="muster", instance="n2"}', values: 0x9 1x30}
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterTwoLeaders, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterTwoLeaders
        exp_alerts:
          - exp_labels: {job: muster, severity: critical}
            exp_annotations:
              summary: Several members of muster lead
              runbook_url: docs/musterd/musterctl.md#mustertwoleaders
  - interval: 1m
    input_series:
      - series: 'up{job="muster", instance="n1"}'
        values: 1x9 0x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterMemberDown, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterMemberDown
        exp_alerts:
          - exp_labels: {job: muster, instance: n1, severity: warning}
            exp_annotations:
              summary: n1 cannot be scraped
              runbook_url: docs/musterd/musterctl.md#mustermemberdown
  - interval: 1m
    input_series:
      - series: 'muster_voters_live{job="muster", instance="n1"}'
        values: 3x9 2x30
      - series: 'muster_voters{job="muster", instance="n1"}'
        values: 3x40
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterNoVoterToSpare, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterNoVoterToSpare
        exp_alerts:
          - exp_labels: {job: muster, severity: warning}
            exp_annotations:
              summary: muster has lost voters, and one more loss leaves no majority
              runbook_url: docs/musterd/musterctl.md#musternovotertospare
  - interval: 1m
    input_series:
      - series: 'muster_voters_spare{job="muster", instance="n1"}'
        values: 1x9 0x30
      - series: 'muster_voters{job="muster", instance="n1"}'
        values: 3x40
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterNoVoterToSpare, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterNoVoterToSpare
        exp_alerts:
          - exp_labels: {job: muster, severity: warning}
            exp_annotations:
              summary: muster has lost voters, and one more loss leaves no majority
              runbook_url: docs/musterd/musterctl.md#musternovotertospare
  - interval: 1m
    input_series:
      - series: 'muster_ready{job="muster", instance="n1"}'
        values: 1x9 0x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterMemberNotReady, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterMemberNotReady
        exp_alerts:
          - exp_labels: {job: muster, instance: n1, severity: warning}
            exp_annotations:
              summary: n1 is not ready
              runbook_url: docs/musterd/musterctl.md#mustermembernotready
  - interval: 1m
    input_series:
      - series: 'muster_store_up{job="muster", instance="n1"}'
        values: 1x9 0x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterRedisLost, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterRedisLost
        exp_alerts:
          - exp_labels: {job: muster, instance: n1, severity: critical}
            exp_annotations:
              summary: n1 cannot reach Redis
              runbook_url: docs/musterd/musterctl.md#musterredislost
  - interval: 1m
    input_series:
      - series: 'muster_leader_changes_total{job="muster", instance="n1"}'
        values: 0x9 1+1x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterLeaderChangesOften, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterLeaderChangesOften
        exp_alerts:
          - exp_labels: {job: muster, severity: warning}
            exp_annotations:
              summary: The leader of muster keeps changing
              runbook_url: docs/musterd/musterctl.md#musterleaderchangesoften
  - interval: 1m
    input_series:
      - series: 'muster_renewal_delay_seconds_count{job="muster", instance="n1"}'
        values: 0+20x40
      - series: 'muster_renewal_delay_seconds_bucket{job="muster", instance="n1", le="0.25"}'
        values: 0+20x9 190+15x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterRenewalsLate, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterRenewalsLate
        exp_alerts:
          - exp_labels: {job: muster, instance: n1, severity: warning}
            exp_annotations:
              summary: n1 renews its lease late
              runbook_url: docs/musterd/musterctl.md#musterrenewalslate
  - interval: 1m
    input_series:
      - series: 'muster_program_running{job="muster", instance="n1"}'
        values: 1x9 0x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterProgramNotRunning, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterProgramNotRunning
        exp_alerts:
          - exp_labels: {job: muster, severity: critical}
            exp_annotations:
              summary: The program of muster is not running
              runbook_url: docs/musterd/musterctl.md#musterprogramnotrunning
  - interval: 1m
    input_series:
      - series: 'muster_events_total{job="muster", instance="n1", event="program_failed"}'
        values: 0x9 1+1x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterProgramFailing, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterProgramFailing
        exp_alerts:
          - exp_labels: {job: muster, severity: warning}
            exp_annotations:
              summary: The program of muster keeps exiting
              runbook_url: docs/musterd/musterctl.md#musterprogramfailing
  - interval: 1m
    input_series:
      - series: 'muster_events_total{job="muster", instance="n1", event="policy_fault"}'
        values: 0x9 1+1x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterPolicyFaulty, exp_alerts: []}
      - eval_time: 12m
        alertname: MusterPolicyFaulty
        exp_alerts:
          - exp_labels: {job: muster, severity: critical}
            exp_annotations:
              summary: The recovery policy of muster makes invalid decisions
              runbook_url: docs/musterd/musterctl.md#musterpolicyfaulty
  - interval: 1m
    input_series:
      - series: 'muster_disk_failures_total{job="muster", instance="n1"}'
        values: 0x9 1+1x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterDiskFailing, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterDiskFailing
        exp_alerts:
          - exp_labels: {job: muster, instance: n1, severity: warning}
            exp_annotations:
              summary: The disk of n1 is failing
              runbook_url: docs/musterd/musterctl.md#musterdiskfailing
  - interval: 1m
    input_series:
      - series: 'muster_action_results_total{job="muster", instance="n1", result="timed_out"}'
        values: 0x9 1+1x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterActionsFailing, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterActionsFailing
        exp_alerts:
          - exp_labels: {job: muster, severity: warning}
            exp_annotations:
              summary: Recovery actions of muster fail
              runbook_url: docs/musterd/musterctl.md#musteractionsfailing
  - interval: 1m
    input_series:
      - series: 'muster_storm{job="muster", instance="n1"}'
        values: 0x9 1x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterStorm, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterStorm
        exp_alerts:
          - exp_labels: {job: muster, severity: critical}
            exp_annotations:
              summary: A storm blocks the recovery of muster
              runbook_url: docs/musterd/musterctl.md#musterstorm
  - interval: 1m
    input_series:
      - series: 'muster_paused{job="muster", instance="n1"}'
        values: 0x9 1x300
      - series: 'muster_dry_run{job="muster", instance="n1"}'
        values: 0x310
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterRecoveryOff, exp_alerts: []}
      - eval_time: 5h
        alertname: MusterRecoveryOff
        exp_alerts:
          - exp_labels: {job: muster, severity: warning}
            exp_annotations:
              summary: Recovery of muster has been paused or in dry run for hours
              runbook_url: docs/musterd/musterctl.md#musterrecoveryoff
  - interval: 1m
    input_series:
      - series: 'muster_events_total{job="muster", instance="n1", event="work_alert"}'
        values: 0x9 1x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterWorkUnknown, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterWorkUnknown
        exp_alerts:
          - exp_labels: {job: muster, instance: n1, severity: warning, event: "work_alert"}
            exp_annotations:
              summary: n1 has a work item with an unknown outcome
              runbook_url: docs/musterd/musterctl.md#musterworkunknown
  - interval: 1m
    input_series:
      - series: 'muster_api_requests_total{job="muster", instance="n1", code="401"}'
        values: 0x9 5+5x30
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterWrongTokens, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterWrongTokens
        exp_alerts:
          - exp_labels: {job: muster, instance: n1, severity: warning, code: "401"}
            exp_annotations:
              summary: n1 is receiving unauthenticated requests
              runbook_url: docs/musterd/musterctl.md#musterwrongtokens
  - interval: 1m
    input_series:
      - {series: 'muster_health_score{job="muster", instance="n1"}', values: 1x9 0.3x30}
      - {series: 'muster_health_score{job="muster", instance="n2"}', values: 0.5x40}
      - {series: 'muster_program_running{job="muster", instance="n2"}', values: 0x40}
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterUnhealthy, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterUnhealthy
        exp_alerts:
          - exp_labels: {job: muster, instance: n1, severity: warning}
            exp_annotations:
              summary: n1 is unhealthy
              runbook_url: docs/musterd/musterctl.md#musterunhealthy
  - interval: 1m
    input_series:  # n2 is restarted halfway, and counts from 0 again
      - series: 'muster_policy_unfinished_seconds{job="muster", instance="n1", member="n3"}'
        values: 0+60x70
      - series: 'muster_policy_unfinished_seconds{job="muster", instance="n2", member="n3"}'
        values: 0+60x30 0+60x39
    alert_rule_test:
      - {eval_time: 59m, alertname: MusterPolicyStuck, exp_alerts: []}
      - eval_time: 65m
        alertname: MusterPolicyStuck
        exp_alerts:
          - exp_labels: {job: muster, member: n3, severity: warning}
            exp_annotations:
              summary: The recovery policy of muster does not finish its work
              runbook_url: docs/musterd/musterctl.md#musterpolicystuck
