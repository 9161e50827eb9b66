# n1 is shut down while its promise is on the way to the disk. The process is gone, the machine is not: the next
# life reads the promise from the machine's memory. Then the power fails, and what was not synced is gone. So the
# next life syncs what it reads before it tells anybody, or counts it.
# Found by muster fuzz.
version: 2
name: promise-read-before-durable
description: R7, what a voter reads at its start is synced before it counts
tags: [voter, disk, crash]
seeds: 1..20
duration: 50s
cluster: {process: muster, nodes: 3, next: [n1, n2], config: {authority: voters}}
network: {latency: 1ms, links: {n1-store: {latency: 300ms}}}  # so that another campaigns first
disk: {sync: 2500ms}
timeline:
  - {when: acquired, then: 2s, for: 1s, stop: n1}
  - {at: 40s, crash: n1}
  - {at: 41s, restart: n1, electorate: next}
