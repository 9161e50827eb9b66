# Two members, so the store says who leads. A pause is acknowledged when both have it on disk: either
# may lead next, and may have met nobody. Everybody crashes and the store forgets every key.
version: 2
name: pause-of-two
description: R16, where the store is the authority every voter holds a pause before it is acknowledged
tags: [operator, pause, crash, store, authority]
seeds: 1..20
duration: 150s
cluster: {nodes: 2, config: {authority: store, poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 24s, pause_recovery: true}
  - {at: 30s, for: 2s, crash: all}
  - {at: 31s, store: flushall}
  - {at: 100s, pause_recovery: false}
expect:
  - {event: authority_store, at_least: 1}
  - {by: 29s, after: 24s, event: pause_durable}
  - {by: 99s, after: 40s, leader: any}
  - {at: 99s, state: {recovery: paused}}
  - {at: 99s, target: modes, accepted: 0}
  - {target: modes, at_least: 1}
always: [pause_kept]
eventually: [leader_returns, faults_answered]
