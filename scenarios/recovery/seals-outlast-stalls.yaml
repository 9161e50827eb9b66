# On a busy host, starting the seal commands can itself stall the daemon. If each stall restarted
# the seals, the leader would keep its lease and never act.
include: ../lease.inc.yaml
name: seals-outlast-stalls
description: R14, a stall does not make a leader send its seals again
tags: [recovery, fencing]
duration: 60s
targets: {modes: {runs: safe_mode}}
timeline:
  - {when: target_sealed, pause: leader, for: 3s}
  - {at: 40s, trigger: safe_mode}
expect:
  - {event: leader_elected, count: 1}
  - {event: stalled, count: 1}
  - {event: target_sealed, count: 1}
  - {event: sealed, count: 1}
  - {event: unsealed, count: 0}
  - {result: success, action: safe_mode, count: 1}
always: [sealed_first]
