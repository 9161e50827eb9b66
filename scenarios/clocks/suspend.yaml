# The leader's lease clock leaps ahead by 20 s, as CLOCK_BOOTTIME does over a suspend of the
# machine. To the leader its lease is over; it says that it stalled and steps down. Its clock is
# then off from the others', so what rests on honest clocks is not judged.
version: 2
name: suspend
description: R6 and R13, the lease clock counts while the machine sleeps
tags: [clock, pause]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 3}
assumptions: {drift: false}
timeline:
  - {at: 30s, clock: leader, step: +20s, as: old}
expect:
  - {by: 32s, event: stalled, of: old}
  - {by: 32s, event: leader_lost, of: old}
  - {by: 55s, after: 33s, leader: any}
always: [one_leader_per_epoch, lease_has_majority]
