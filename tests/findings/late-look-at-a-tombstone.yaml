# n3 is slow until 28.1 s, and hears 4 s late that n1 had given the leadership up. By then n2 has led, and named n1,
# which dies. n3 campaigns at once, as by what it has heard nobody leads and nobody is named. `handover_kept` took who
# is slow no more for one that hears in time.
version: 2
name: late-look-at-a-tombstone
description: what a slow member has still to hear is of before, also when it is slow no more
seeds: 4..7
duration: 36s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 667ms, poll_every: 1s, heartbeat_every: 2s}
network: {latency: 30ms..33ms}
timeline:
  - {at: 18s, switchover: n1}
  - {at: 23.9s, for: 4200ms, slow: n3, by: 4s}
  - {at: 27.85s, step_down: n1}
  - {after: 27s, when: leader_elected, of: n2, then: 3s, switchover: n1, on: n2, optional: true}
  - {after: 30s, when: leader_lost, of: n2, then: 20ms, crash: n1, optional: true}
