# Three nodes start on an empty store. Each looks for a twin, waits out the lease that its disk
# might have forgotten, and campaigns; whoever comes first gets epoch 1 and keeps it.
include: ../lease.inc.yaml
name: cold-start
description: R2, the first leader takes epoch 1 and nobody takes another
tags: [lease, start]
duration: 60s
expect:
  - {during: [0s, 14s], leader: none}
  - {by: 22s, leader: any}
  - {event: leader_elected, count: 1}
  - {event: bootstrapped, count: 3}
  - {at: 50s, of: leader, state: {epoch: 1, lease: leading}}
eventually: [leader_returns, members_listed, leadership_stable]
