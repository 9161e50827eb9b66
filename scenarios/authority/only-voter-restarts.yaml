# Members without a vote never lead, so the only voter has no other lease to wait for.
version: 2
name: only-voter-restarts
description: R1, a record outlives its lease only if there are several voters
tags: [authority]
seeds: 1..5
duration: 70s
cluster: {nodes: 3, voters: 1, config: {authority: store, heartbeat_every: 1s}}
timeline:
  - {at: 20s, for: 20s, crash: n1}
expect: [{after: 40s, by: 45s, event: leader_elected}]   # joining takes two heartbeats
