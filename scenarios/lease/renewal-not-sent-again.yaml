# The leader is so slow that it loses its lease before it reads that the store does not know its script. It does
# not send that renewal again: n1, just restarted, would take the record that changes for a leader that lives.
# Found by muster fuzz.
include: ../lease.inc.yaml
name: renewal-not-sent-again
description: R11, who has lost the lease renews nothing
tags: [lease, slow, crash]
seeds: 1..50
duration: 20s
cluster:
  config:
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 3s
    poll_every: 200ms
    heartbeat_every: 800ms
timeline:
  - {at: 4.7s, for: 8s, slow: leader, by: 1.2s}
  - {at: 7s, for: 100ms, crash: any}
always: [decided_with_quorum]
