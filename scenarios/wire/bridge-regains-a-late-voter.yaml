# One voter starts late, and is admitted just as the first leader is elected. It then learns a higher epoch from the clock of
# Redis, so it cannot back that leader. All voters speak the native protocol, so the leader can safely take a new epoch.
version: 2
name: bridge-regains-a-late-voter
description: R19, a bridge takes a new epoch for a voter that cannot back it
tags: [wire]
seeds: 1..10
duration: 90s
cluster: {nodes: 3, config: {coordinator: {wire: bridge}, lease_ttl: 6s}}
timeline:
  - {at: 0s, for: 1s, crash: n2}
always: [voters_back_leader]
