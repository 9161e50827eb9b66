# The store is the authority, and n4 takes n3's place: all but n3, which is away, run with the next
# electorate when the pause is asked for. n3 has a say until it is restarted into it, and may lead
# before: so the pause is not acknowledged. The others die, and Redis loses the pause. n3 comes back,
# leads, and recovers, for it has never heard of it.
version: 2
name: store-pause-while-voters-change
description: R16 with R8, a pause that the electorate before does not hold is not acknowledged
tags: [operator, pause, electorate, authority]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 4, voters: 3, next: [n1, n2, n4], config: {authority: store, poll_interval: 5s}}
health: {n3: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 20s, for: 40s, crash: n3}
  - {at: 20s, stop: n4}
  - {at: 21s, restart: n4, electorate: next}
  - {at: 20s, stop: n1}
  - {at: 22s, restart: n1, electorate: next}
  - {at: 23s, stop: n2}
  - {at: 24s, restart: n2, electorate: next}
  - {at: 50s, pause_recovery: true}
  - {at: 59s, crash: [n1, n2, n4]}
  - {at: 59500ms, store: evict, key: "*:phase:*"}
expect:
  - {at: 49s, leader: {not: n3}}
  - {event: pause_asked, count: 1}
  - {event: pause_durable, count: 0}
  - {at: 120s, leader: n3}
  - {target: modes, at_least: 1}
