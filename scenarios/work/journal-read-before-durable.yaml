# The submitter is killed while its disk syncs what it is to accept. Its machine goes on, so the next life reads the
# item there. It syncs the journal before it says that the item is accepted: what a power cut can still take is none.
version: 2
name: journal-read-before-durable
description: Work, an item that a start reads is on the disk before it is accepted
tags: [work, crash, disk]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {work_items: 8, work_timeout: 5s}}
network: {latency: 1ms..5ms}
disk: {sync: 1s}
targets: {cache: {runs: cache_purge, takes: 200ms}}
timeline:
  - {at: 40s, work: {id: a, action: cache_purge}, on: n2}
  - {at: 40.5s, for: 100ms, crash: n2, disk: cached}
  - {after: 40.6s, when: work_accepted, of: n2, then: 10ms, for: 1s, crash: n2}
eventually: [work_ends]
