# A sole voter gets a second one. Then a process with its name, a blank disk and the first list of voters takes its place, as a
# staging machine would. Only a Redis that has kept its data can tell it from a real sole voter, so the faults are commands.
version: 2
name: stock-staging-voter
description: what muster fuzz starts from holds without faults
duration: 90s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  voters: 1
  next: [n1, n2]
  config:
    authority: voters
    orchestrator: enhanced
    work_items: 8
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
assumptions: {durable_voters: false}
timeline:
  - {at: 12s, crash: n2}
  - {at: 12001ms, restart: n2, electorate: next}
  - {at: 13s, voter_init: n2, floor: 100}
  - {at: 24s, crash: n1}
  - {at: 24001ms, restart: n1, electorate: next}
  - {at: 45s, crash: n1, disk: lost}
  - {at: 50s, restart: n1, electorate: first}
  - {at: 70s, dry_run: true, on: n1}
fuzz: {often: [dry_run, phase, work], without: [others]}
