# A follower's clock runs half as fast again as it should, and the scenario does not assume
# otherwise. What rests on honest clocks is then not judged; what does not, must hold: one leader
# per epoch, each with the promise of a majority.
version: 2
name: drift-not-assumed
description: R3, epochs and majorities do not rest on clocks
tags: [clock, drift]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3}
assumptions: {drift: false}
timeline:
  - {at: 30s, clock: followers, drift: +500000ppm}
  - {at: 40s, for: 20s, pause: leader}
  - {at: 80s, for: 20s, partition: [[leader], [followers, store]], optional: true}
always: [one_leader_per_epoch, lease_has_majority, promise_only_rises]
