# A leader hands on the dry run that it was told of before it led, is cut off, and told that it is over: the next leader
# cannot know.
version: 2
name: end-that-nobody-heard
description: an end that was told to a leader who could not hand it on does not count
seeds: 1..8
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, recovery_policies: {}}
timeline:
  - {at: 14s, dry_run: false, on: leader}
  - {at: 16s, dry_run: false, on: leader}
  - {at: 18s, dry_run: true, on: any, as: old}
  - {at: 20s, switchover: old}
  - {after: 20s, when: ledger_inherited, of: old, then: 14ms, for: 15s, partition: [[old], [store]], optional: true}
  - {after: 20s, when: ledger_inherited, of: old, then: 50ms, dry_run: false, on: old, optional: true}
  - {at: 50s, trigger: safe_mode, on: leader}
