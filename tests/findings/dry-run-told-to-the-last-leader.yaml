# n3 is told of a dry run as it loses the lead. It still writes the end of its action into the ledger, and the order
# with it, so the next leader is in dry run, too.
version: 2
name: dry-run-told-to-the-last-leader
description: dry_run_ends, the last leader hands on an order that it gets after its lease
seeds: 5..9
duration: 50s
cluster:
  nodes: 3
  config:
    lease_ttl: 4s
    heartbeat_every: 800ms
    poll_interval: 1s
    phases: {NOMINAL_OPS: {}, PAYLOAD_OPS: {}, ECLIPSE: {}}
    transitions: {NOMINAL_OPS: [PAYLOAD_OPS, ECLIPSE]}
    cooldowns: {safe_mode: 2}
health: {n3: [{at: 4s, failed_components: 2}]}
timeline:
  - {when: leader_lost, dry_run: true}
  - {at: 20s, stop: n2}
  - {at: 20s, dry_run: false}
  - {at: 21s, restart: n2}
  - {at: 26s, for: 12s, crash: leader}
  - {at: 30s, for: 10s, disk: error}
  - {at: 35s, crash: n2}
