# n2 is told to stop while a local action of its own runs for long. Until the leader reads that it drains, it gives it
# the same item again and again, and each time that is handed back: with a quick disk all the numbers that an item has
# are used up before the next look.
version: 2
name: handed-back-again-and-again
description: Work, an item that a draining node hands back is run by another one
seeds: 1..20
duration: 60s
network: {latency: 100us..300us}
disk: {sync: 100us..200us}
cluster: {nodes: 3, config: {work_items: 16}}
targets: {things: {runs: cache_purge, takes: 20s}, work: {runs: safe_mode, takes: 100ms}}
timeline:
  - {at: 28s, trigger: cache_purge, on: n2}
  - {at: 30s, stop: n2}
  - {at: 30s, work: {id: w, action: safe_mode}, on: n1, every: 1ms, count: 16}
expect:
  - {event: work_ended, of: n1, count: 16}
  - {target: work, count: 16}
