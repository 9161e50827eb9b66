# The followers restart with a wider max_clock_drift_ppm, and their clocks run that fast, while the
# leader hears nothing. It cannot know of their clocks, so they stretch their own wait.
version: 2
name: wider-drift-after-a-restart
description: R5, a voter stretches its wait by the drift that it allows itself
tags: [settings, clock, partition, store]
seeds: 1..50
duration: 200s
cluster: {nodes: 3, config: {lease_ttl: 60s, renew_every: 3s, renew_deadline: 55s, max_clock_drift_ppm: 500}, configs: {wide: {lease_ttl: 60s, renew_every: 3s, renew_deadline: 40s, max_clock_drift_ppm: 100000}}}
timeline:
  - {at: 70s, switchover: n1, optional: true}
  - {at: 100s, crash: [n2, n3]}
  - {at: 100100ms, pause: n1, for: 58s}
  - {at: 100200ms, store: evict, key: leader}
  - {at: 100300ms, clock: [n2, n3], which: lease, drift: +100000ppm}
  - {at: 100400ms, restart: [n2, n3], config: wide}
expect:
  - {by: 69s, leader: any}
always: [one_valid_lease]
