# Two bridges lead beside a member of the origin's wire that is cut off. The store loses the lock: the leader
# sees it at its next look and steps down, although its lease is well.
include: bridge.inc.yaml
name: bridge-loses-lock
description: a bridge that does not hold the origin's lock does not lead
duration: 200s
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 60s, crash: n1}
  - {at: 130s, store: set, key: "astra:resilience:leader", value: n9}
expect:
  - {by: 110s, after: 61s, leader: {not: n1}}
  - {by: 133s, after: 130s, event: leader_lost, at_least: 1}
  - {during: [134s, 200s], leader: none}
always: [one_valid_lease, one_leader_per_epoch]
