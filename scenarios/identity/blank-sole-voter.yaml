# The cluster has grown to two voters. A process with n1's name, a blank disk and a config in which it is the only voter
# appears while n1 is down. It would found a cluster by itself, spread a dry run and take the daily job.
version: 2
name: blank-sole-voter
description: R24, a blank member whose config has other voters than the cluster in Redis takes no part
tags: [identity, orders, work]
seeds: 1..10
duration: 220s
cluster:
  nodes: 2
  voters: 1
  next: [n1, n2]
  config: {authority: voters, orchestrator: enhanced, initial_phase: NOMINAL_OPS, work_items: 4}
assumptions: {durable_voters: false}
timeline:
  - {at: 30s, crash: n2}
  - {at: 32s, restart: n2, electorate: next}
  - {at: 33s, voter_init: n2, floor: 100}
  - {at: 70s, crash: n1}
  - {at: 72s, restart: n1, electorate: next}
  - {at: 120s, phase: SAFE_MODE, on: n2}
  - {at: 130s, crash: n1, disk: lost}
  - {at: 165s, restart: n1, electorate: first}
  - {at: 200s, dry_run: true, on: n1}
  - {at: 201s, work: {id: bill, action: muster.claim, wait: 10s}, on: n1}
expect:
  - {at: 125s, leader: any}
  - {after: 165s, event: wrong_cluster, of: n1}
  - {at: 219s, state: {phase: SAFE_MODE, dry_run: "off"}, of: n2}
  - {event: work_started, count: 0}
always: [stranger_stays_out]
