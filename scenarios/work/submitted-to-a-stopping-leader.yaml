# An item is submitted to the leader just after that was told to stop. The leader stays for a few seconds in any case, so it
# takes the item, has another member run it, and sees its end. An item that comes later is refused, and runs nowhere.
version: 2
name: submitted-to-a-stopping-leader
description: Work, a member that stops takes what it can still see end
tags: [work, shutdown]
seeds: 1..20
duration: 90s
cluster: {nodes: 3, config: {work_items: 8}}
network: {latency: 1ms..5ms}
targets: {cache: {runs: cache_purge, takes: 200ms}}
timeline:
  - {at: 40s, stop: leader, as: old}
  - {at: 40.05s, work: {id: soon, action: cache_purge}, on: old}
expect:
  - {event: work_accepted, of: old, count: 1}
  - {event: work_ended, of: old, count: 1}
  - {target: cache, accepted: 1}
  - {by: 52s, event: stopped, of: old, count: 1}
always: [work_once]
eventually: [work_ends]
