# A renewal of n1 is on its way for half a minute. When it arrives another holds the lock: the script
# compares, and leaves it alone.
include: astra.inc.yaml
name: astra-late-renewal
description: a renewal extends the lock only while it is the own one
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 44s, link: n1-store, latency: 40s}
  - {at: 75s, link: n1-store, latency: 1ms}
expect:
  - {at: 43s, leader: n1}
  - {by: 75s, after: 60s, leader: {not: n1}}
  - {during: [76s, 120s], leader: {not: n1}}
  - {event: leader_lost, count: 1}
always: [one_valid_lease, one_leader_per_epoch]
