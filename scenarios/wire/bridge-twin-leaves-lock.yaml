# A bridge leads, and a second process with its name starts. The newcomer reads its own name in the lock. It leaves the
# lock alone until it knows that nobody else works under that name; here somebody does, and it refuses.
include: bridge.inc.yaml
name: bridge-twin-leaves-lock
description: R9, a second process with the leader's name does not take the lock from it
duration: 150s
assumptions: {unique_ids: false}
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 60s, crash: n1}
  - {at: 120s, twin: leader}
expect:
  - {at: 119s, leader: any}
  - {by: 140s, after: 120s, event: duplicate_id, count: 1}
  - {after: 119s, by: 150s, event: leader_lost, count: 0}
always: [twin_refuses]
