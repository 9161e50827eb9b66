# n1 and n3 hold that safe mode was entered, n2 is away. n2 and n4 start with the next electorate, n1 dies, and n3 is restarted
# with it, too. Redis keeps losing the ledger. Whoever is elected then by both electorates has to ask both what they hold, or it enters safe mode again.
version: 2
name: ledger-of-both
description: R16, who is elected by both electorates asks both what they hold of the ledger
seeds: 1..20
duration: 450s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n4], config: {poll_interval: 5s, cooldowns: {safe_mode: 240s}}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 2s}}
timeline:
  - {at: 5s, stop: n4}
  - {at: 7s, restart: n4, electorate: next}
  - {at: 20s, voter_init: n4, floor: 100, optional: true}
  - {at: 60s, switchover: n1, optional: true}
  - {at: 70s, stop: n2}
  - {at: 75s, health: {n1: {failed_components: 2}, n2: {failed_components: 2}, n4: {failed_components: 2}}}
  - {at: 95s, restart: n2, electorate: next}
  - {at: 100s, crash: n1}
  - {at: 101s, for: 22s, partition: [[n2, n4], [store]]}
  - {at: 102s, stop: n3}
  - {at: 104s, restart: n3, electorate: next}
  - {at: 122900ms, store: flushall}
  - {at: 123s, every: 20ms, count: 300, store: evict, key: ledger}
expect:
  - {at: 100s, target: modes, accepted: 1}
  - {by: 150s, after: 127s, leader: any}
  - {at: 300s, target: modes, accepted: 1}
always: [history_held, cooldown_kept]
