# The clocks of the followers jump, so they elect another leader beside n2, and hold its ledger; n2 hears only then that
# they had held its own, and acts.
version: 2
name: held-by-a-late-answer
description: where clocks jump, two may lead and hold a ledger each
seeds: 9..12
duration: 40s
assumptions: {drift: false}
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 1500ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 2s, jitter: 100ms, recovery_policies: {}}
timeline:
  - {at: 20s, link: n2-store, latency: 500ms}
  - {at: 22s, trigger: safe_mode, on: n2}
  - {at: 22.540s, clock: [n1, n3], step: +20s}
  - {after: 22.5s, when: leader_elected, then: 5ms, dry_run: false, on: leader, optional: true}
