# The disks are replaced between a sync and its answer. `state_kept` believed the answer, and asked the new disk for the promise. Found by muster
# fuzz.
version: 2
name: disk-lost-as-it-answers
description: of a new disk nothing is expected
seeds: 1..100
duration: 30s
cluster: {nodes: 3, config: {lease_ttl: 9s, renew_every: 1800ms, renew_deadline: 6s, poll_every: 900ms, heartbeat_every: 3s}}
disk: {sync: 20ms}
assumptions: {durable_voters: false}
timeline:
  - {when: promised, then: 5ms, disk: lost}
  - {at: 15s, for: 1s, crash: all}
