# n1 is slow, crashes and is paused before it has heard of its own start; an operator's word comes in the instant it
# wakes up. The simulated world handed that in first, and the core rightly fell over it. Found by muster fuzz.
version: 2
name: nothing-overtakes-the-start
description: a process is told of its start before anything else
seeds: 1..20
duration: 10s
cluster: {nodes: 3}
timeline:
  - {at: 6s, for: 2s, slow: n1, by: 1s}
  - {at: 7s, for: 100ms, crash: n1}
  - {at: 7.199275s, for: 2.578725s, pause: followers}
  - {at: 9.778s, trigger: cache_purge, on: n1}
