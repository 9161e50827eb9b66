# Two bridges lead beside a voter of the origin's wire that is down. What the first one has done is on both disks
# before it is done, so the cooldown holds for the second one, too.
include: bridge.inc.yaml
name: bridge-hands-on
description: R16, what a bridge has done its successor knows
duration: 300s
targets: {safe: {runs: safe_mode}}
timeline:
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 60s, stop: n1}
  - {at: 100s, trigger: safe_mode}
  - {at: 110s, stop: leader, as: first}
  - {at: 112s, restart: first, config: bridge}
  - {at: 180s, trigger: safe_mode}
expect:
  - {at: 99s, leader: any}
  - {by: 110s, event: ledger_durable, at_least: 1}
  - {after: 111s, by: 179s, event: ledger_inherited, at_least: 1}
  - {at: 179s, leader: any}
  - {event: wire_settled, count: 0}
  - {target: safe, accepted: 1}
always: [history_held, one_valid_lease]
