# The leader's clock runs two per cent slow, the voters' two per cent fast: the most that the
# config allows. The leader stands still before it could notice the end of its lease, and the
# record is gone. The margin makes up for the clocks: the lease is over before the others promise
# anew.
version: 2
name: clocks-drift-apart
description: R6, the margin covers what two clocks can drift apart within a lease
tags: [clock, pause]
seeds: 1..20
duration: 90s
cluster: {nodes: 3, config: {max_clock_drift_ppm: 20000, poll_every: 300ms, jitter: 50ms}}
timeline:
  - {at: 20s, clock: leader, drift: -20000ppm}
  - {at: 20s, clock: followers, drift: 20000ppm}
  - {at: 40s, pause: leader, as: old, for: 25s}
  - {at: 41s, store: evict, key: leader}
expect: [{by: 60s, leader: {not: old}}]
always: [one_valid_lease]
