# A process with n3's name and a blank disk appears while n3 is down. Its operator ends SAFE_MODE and calls the daily job.
# The cluster ignores both, and runs the job for its own caller.
version: 2
name: stranger-with-a-blank-disk
description: R24, a member that has not proved that it belongs gives no order and takes no job
tags: [identity, orders, work]
seeds: 1..20
duration: 120s
cluster: {nodes: 3, config: {orchestrator: enhanced, initial_phase: NOMINAL_OPS, work_items: 4}}
assumptions: {durable_voters: false}
timeline:
  - {at: 20s, phase: SAFE_MODE, on: n1}
  - {at: 30s, for: 5s, crash: n3, disk: lost}
  - {at: 35100ms, work: {id: bill, action: muster.claim, wait: 30s}, on: n3}
  - {at: 60s, phase: NOMINAL_OPS, on: n3}
  - {at: 61s, work: {id: bill, action: muster.claim, wait: 10s}, on: n3}
  - {at: 90s, work: {id: bill, action: muster.claim, wait: 10s}, on: n1}
expect:
  - {at: 119s, state: {phase: SAFE_MODE}, of: n1}
  - {event: orders_held, of: n3, count: 0}
  - {event: work_started, of: n3, count: 0}
  - {event: work_started, of: n1, count: 1}
always: [stranger_stays_out]
