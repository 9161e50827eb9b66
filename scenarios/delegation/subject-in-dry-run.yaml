include: subject.inc.yaml
name: subject-in-dry-run
description: R23, a member in dry run runs nothing for a leader that is not, until its dry run ends
duration: 2m
cluster:
  config:
    orchestrator: enhanced
    recovery_actions: {safe_mode: {cooldown: 40s, max_retries: 2}}
  configs: {dry: {dry_run_mode: true}}
timeline:
  - {at: 25500ms, crash: sick}
  - {at: 26s, restart: sick, config: dry}
  - {at: 60s, dry_run: false, on: sick}
expect:
  - {by: 60s, event: target_started, count: 0}
  - {event: delegation_declined, count: 1}
  - {result: cancelled, action: safe_mode, count: 1}
  - {after: 60s, event: target_started}
always: [dry_run_runs_nothing]
