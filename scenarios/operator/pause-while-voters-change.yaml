# A pause is acknowledged by the old voters; then n4 takes n3's vote, every member is restarted into the
# next electorate, and the store forgets. The pause goes over into the slots of the new one.
include: ../lease.inc.yaml
name: pause-while-voters-change
description: R16 with R8, a pause goes over into the next electorate
tags: [operator, pause, electorate, store]
duration: 200s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n4], config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 24s, pause_recovery: true}
  - {at: 29s, stop: n4}
  - {at: 31s, restart: n4, electorate: next}
  - {at: 32s, voter_init: n4, floor: 100}
  - {at: 59s, stop: n2}
  - {at: 61s, restart: n2, electorate: next}
  - {at: 63s, stop: n3}
  - {at: 65s, restart: n3, electorate: next}
  - {at: 67s, stop: n1}
  - {at: 69s, restart: n1, electorate: next}
  - {at: 110s, for: 2s, crash: all}
  - {at: 111s, store: flushall}
  - {at: 160s, pause_recovery: false}
expect:
  - {by: 29s, after: 24s, event: pause_durable}
  - {event: electorate_settled, at_least: 1}
  - {by: 159s, after: 120s, leader: any}
  - {at: 159s, state: {recovery: paused}}
  - {at: 159s, target: modes, accepted: 0}
  - {target: modes, at_least: 1}
always: [pause_kept]
eventually: [leader_returns, faults_answered]
