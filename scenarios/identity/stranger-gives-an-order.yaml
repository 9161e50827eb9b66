# A process with n3's name and a blank disk appears while n3 is down. Its operator changes the phase and begins a dry run.
# Both apply only to that process.
version: 2
name: stranger-gives-an-order
description: R24, the commands of a member that has not proved that it belongs reach nobody
tags: [identity, orders]
seeds: 1..10
duration: 100s
cluster: {nodes: 3, config: {orchestrator: enhanced, initial_phase: NOMINAL_OPS}}
assumptions: {durable_voters: false}
timeline:
  - {at: 30s, for: 5s, crash: n3, disk: lost}
  - {at: 60s, phase: PAYLOAD_OPS, on: n3}
  - {at: 70s, dry_run: true, on: n3}
expect:
  - {at: 99s, state: {phase: PAYLOAD_OPS, dry_run: "on"}, of: n3}
  - {at: 99s, state: {phase: NOMINAL_OPS, dry_run: "off"}, of: n1}
  - {event: orders_held, count: 0}
